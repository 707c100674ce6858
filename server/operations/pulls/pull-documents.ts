/** Stores what a pull gets and gives. Files may hold secrets. */
import type { GraphStore } from "../../../graph/store.ts";
import type { SealedValue } from "../../../model/value.ts";
import { decryptJson, encryptJson } from "../../base/stored/encrypted-json.ts";
import { findDocument } from "../../base/stored/find-document.ts";

export async function putEncrypted(store: GraphStore, format: string, value: object): Promise<string> {
  return store.documents.put(JSON.stringify({ format, content: await encryptJson(store, value) }));
}

/** Undefined if the store has no such document of this format. */
export async function decrypted(store: GraphStore, format: string, digest: string): Promise<unknown> {
  const found = (await findDocument(store, format, digest)) as { readonly content: SealedValue } | undefined;
  return found && decryptJson(store, found.content);
}
