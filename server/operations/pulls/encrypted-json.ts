/** Stores what a pull gets and gives. Files may hold secrets. */
import type { GraphStore } from "../../../graph/store.ts";
import type { SealedValue } from "../../../model/value.ts";

export async function putEncrypted({ documents }: GraphStore, format: string, value: object): Promise<string> {
  return documents.put(JSON.stringify({ format, content: await documents.encrypt(JSON.stringify(value)) }));
}

/** Undefined if the store has no such document of this format. */
export async function decrypted({ documents }: GraphStore, format: string, digest: string): Promise<unknown> {
  const isStored = /^[0-9a-f]{64}$/u.test(digest) && (await documents.has(digest));
  const text = isStored ? await documents.getText(digest) : "";
  if (!text.startsWith(`{"format":"${format}"`)) return undefined;
  const { content } = JSON.parse(text) as { readonly content: SealedValue };
  return JSON.parse(await documents.decrypt(content));
}
