import { deflateRawSync, inflateRawSync } from "node:zlib";
import { type Digest, digestOf } from "../canonical-json.ts";
import type { DocumentStore } from "./document-store.ts";

/** Documents as they would be: what is put stays in memory, compressed, over the stored ones, and nothing is removed. */
export function overlayDocuments(stored: DocumentStore): DocumentStore {
  const added = new Map<Digest, Uint8Array>();
  async function put(content: string | Uint8Array): Promise<Digest> {
    const bytes = typeof content === "string" ? Buffer.from(content, "utf8") : content;
    const digest = digestOf(bytes);
    if (!(await stored.has(digest))) added.set(digest, Uint8Array.from(deflateRawSync(bytes, { level: 1 })));
    return digest;
  }
  async function get(digest: Digest): Promise<Uint8Array> {
    const packed = added.get(digest);
    return packed === undefined ? stored.get(digest) : inflateRawSync(packed);
  }
  return {
    put,
    async putAll(contents) {
      const digests: Digest[] = [];
      for (const content of contents) digests.push(await put(content));
      return digests;
    },
    get,
    getText: async (digest) =>
      added.has(digest) ? Buffer.from(await get(digest)).toString("utf8") : stored.getText(digest),
    has: async (digest) => added.has(digest) || (await stored.has(digest)),
    list: (prefix) => stored.list(prefix),
    removeIfOlder: () => Promise.resolve("kept"),
  };
}
