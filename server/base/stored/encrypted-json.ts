/** The members of stored documents that may hold secrets. */
import type { GraphStore } from "../../../graph/store.ts";
import type { SealedValue } from "../../../model/value.ts";

export function encryptJson({ documents }: GraphStore, value: object): Promise<SealedValue> {
  return documents.encrypt(JSON.stringify(value));
}

export async function decryptJson({ documents }: GraphStore, sealed: SealedValue): Promise<unknown> {
  return JSON.parse(await documents.decrypt(sealed));
}
