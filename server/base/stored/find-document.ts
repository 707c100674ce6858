import type { GraphStore } from "../../../graph/store.ts";

/**
 * For a digest that a request may have given. Undefined if the store has no such document of this format, which must be
 * the document's first member.
 */
export async function findDocument({ documents }: GraphStore, format: string, digest: string): Promise<unknown> {
  const isStored = /^[0-9a-f]{64}$/u.test(digest) && (await documents.has(digest));
  const text = isStored ? await documents.getText(digest) : "";
  return text.startsWith(`{"format":"${format}"`) ? JSON.parse(text) : undefined;
}
