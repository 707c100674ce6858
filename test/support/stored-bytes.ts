import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";

/** A file of a data directory or backup, decompressed, so that a search for a secret can find it. Empty if it is gone. */
export function storedBytes(path: string): Buffer {
  try {
    const bytes = readFileSync(path);
    const isDocument = /[/\\](?:[0-9a-f]{62}|running[/\\][^/\\]+)$/u.test(path);
    return isDocument && bytes[0] === 0x1f && bytes[1] === 0x8b ? gunzipSync(bytes) : bytes;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return Buffer.alloc(0);
    throw error;
  }
}
