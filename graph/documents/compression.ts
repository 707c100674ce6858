/** The stored form of a document: gzip if it is large. Its digest is always that of the plain bytes. */
import { promisify } from "node:util";
import { gunzip, gunzipSync, gzip, gzipSync } from "node:zlib";
import { type Digest, digestOf } from "../canonical-json.ts";
import { readEnvelope } from "./envelope.ts";

/** A smaller document takes one disk block either way. */
const MIN_BYTES = 4096;
/** Larger documents go to the thread pool. */
const INLINE_BYTES = { plain: 128 * 1024, compressed: 64 * 1024 } as const;
/** Configurations are so repetitive that the fastest level saves nine tenths. Each chunk is one trip through the pool. */
const POOLED = { level: 1, chunkSize: 1024 * 1024 } as const;

export async function storedForm(plain: Uint8Array): Promise<Uint8Array> {
  if (plain.byteLength <= MIN_BYTES) return plain;
  const compressed =
    plain.byteLength <= INLINE_BYTES.plain ? gzipSync(plain, { level: 1 }) : await promisify(gzip)(plain, POOLED);
  return compressed.byteLength < plain.byteLength ? compressed : plain;
}

/** Undefined if `stored` is neither the document of this digest nor its envelope. */
export async function plainForm(stored: Uint8Array, digest: Digest): Promise<Uint8Array | undefined> {
  const plain = stored[0] === 0x1f && stored[1] === 0x8b ? await decompressed(stored) : undefined;
  return [plain, stored].find(
    (each) => each && (digestOf(each) === digest || readEnvelope(digest, each) !== undefined),
  );
}

async function decompressed(stored: Uint8Array): Promise<Uint8Array | undefined> {
  try {
    return stored.byteLength <= INLINE_BYTES.compressed
      ? gunzipSync(stored, { chunkSize: chunkSizeOf(stored) })
      : await promisify(gunzip)(stored, POOLED);
  } catch (error) {
    if (error instanceof Error && "code" in error && /^Z_(?:DATA|BUF)_ERROR$/u.test(String(error.code)))
      return undefined;
    throw error;
  }
}

/** One chunk needs no copy. A gzip stream ends with its plain size, which may be damaged. */
function chunkSizeOf({ buffer, byteOffset, byteLength }: Uint8Array): number {
  const size = byteLength < 4 ? 0 : new DataView(buffer, byteOffset).getUint32(byteLength - 4, true);
  return Math.min(Math.max(size + 1, MIN_BYTES), POOLED.chunkSize);
}
