/** The server's access to the key of line identities. */
import { StoreError } from "../../../graph/store-error.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { IDENTITY_KEY, type IdentityKey, type SecretBox } from "../../../runtime/secrets/secrets.ts";

export async function readIdentityKey({ sealedDocuments }: GraphStore, box: SecretBox): Promise<IdentityKey> {
  const stored = await sealedDocuments.get(IDENTITY_KEY).catch((error: unknown) => {
    if (error instanceof StoreError && error.code === "document-missing") return undefined;
    throw error;
  });
  return box.identityKey(stored);
}

/** Call it before the oldest secrets key is retired. */
export async function keepIdentityKey(store: GraphStore, box: SecretBox): Promise<void> {
  const key = await readIdentityKey(store, box);
  await store.sealedDocuments.put({ ...IDENTITY_KEY, kind: "sealed", type: "string" }, key.encrypted());
}
