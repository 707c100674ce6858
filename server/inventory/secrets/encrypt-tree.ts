/** Secrets leave a device session encrypted: each value becomes a fingerprint, and its ciphertext a document. */
import { formatInstancePath } from "../../../model/path.ts";
import type { DataSchemaNode } from "../../../model/schema.ts";
import type { DataTree } from "../../../model/tree.ts";
import { sealSecrets } from "../../../plan/device/secrets/seal-secrets.ts";
import type { ServerClient } from "../../../runtime/api/server-client.ts";
import type { SecretBox } from "../../../runtime/secrets/secrets.ts";
import { KEY_REMEDY, NO_KEY } from "../../../runtime/secrets/secret-keys.ts";
import { RefusedError } from "../../base/refused-error.ts";

export interface SealOptions {
  readonly device: string;
  readonly isSecret: (node: DataSchemaNode, text?: string) => boolean;
  readonly box: SecretBox;
  readonly owner: Pick<ServerClient, "putCiphertext">;
}

/** A route reflector may have thousands of passwords. */
const PARALLEL_WRITES = 16;

/** The ciphertexts are durable on the server when this returns. */
export async function sealTree(tree: DataTree, options: SealOptions): Promise<DataTree> {
  const pending: Parameters<Keep>[] = [];
  const sealed = sealedTree(tree, options, (...secret) => pending.push(secret));
  if (pending.length > 0 && options.box.keyId === NO_KEY)
    throw new RefusedError(
      `cannot compare or store the device's secrets: the secrets key is missing. ${KEY_REMEDY}`,
      [],
    );
  for (let at = 0; at < pending.length; at += PARALLEL_WRITES) {
    await Promise.all(pending.slice(at, at + PARALLEL_WRITES).map((secret) => options.owner.putCiphertext(...secret)));
  }
  return sealed;
}

/** The same without storing ciphertexts: for comparing only. */
export function fingerprintTree(tree: DataTree, options: Omit<SealOptions, "owner">): DataTree {
  return sealedTree(tree, options, () => undefined);
}

type Keep = (
  name: { readonly keyId: string; readonly hmac: string; readonly type: string },
  ciphertext: Uint8Array,
) => void;

function sealedTree(tree: DataTree, { device, isSecret, box }: Omit<SealOptions, "owner">, keep: Keep): DataTree {
  return sealSecrets(tree, {
    isSecret,
    seal: ({ type, text }, path) => {
      const { sealed, ciphertext } = box.seal({ device, path: formatInstancePath(path), type, text });
      keep(sealed, ciphertext);
      return sealed;
    },
  });
}
