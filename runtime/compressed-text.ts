import { deflateRawSync, inflateRawSync } from "node:zlib";

/** For caches: fast, and with little set-up for a short text. */
const DEFLATE = { level: 1, windowBits: 13, memLevel: 6, chunkSize: 4096 } as const;

/** Needs well-formed Unicode, as `JSON.stringify` writes it. A string holds the bytes, because a small Buffer keeps a larger one alive. */
export function compressedText(text: string): { readonly bytes: number; readonly read: () => string } {
  const packed = deflateRawSync(text, DEFLATE).toString("latin1");
  return { bytes: packed.length, read: () => inflateRawSync(Buffer.from(packed, "latin1")).toString() };
}
