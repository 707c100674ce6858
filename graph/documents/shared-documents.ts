/** Documents that describe a whole fleet and that each of its devices needs: parsed once, and indexed by device. */
import { LRUCache } from "lru-cache";
import type { ReadDocument } from "./typed-documents.ts";
import { grouped } from "../../model/grouped.ts";
import { cacheBytes, countedBytes, expiresAfter } from "../../runtime/cache-budget.ts";

/** Smaller documents are read and verified each time. */
const MIN_CHARACTERS = 8 * 1024;
const MAX_DOCUMENTS = 16;

const parsed = new LRUCache<string, object>({
  max: MAX_DOCUMENTS,
  maxSize: cacheBytes("sharedDocuments"),
  ...expiresAfter(60_000),
});
const reading = new Map<string, Promise<object>>();

/** The parsed JSON document. All callers get the same object, so all must give the same `parse` for it. */
export async function sharedDocument<T extends object>(
  read: ReadDocument,
  digest: string,
  parse: (text: string) => T = JSON.parse,
): Promise<T> {
  const known = parsed.get(digest);
  if (known !== undefined) return known as T;
  const loading = reading.get(digest) ?? load(read, digest, parse).finally(() => reading.delete(digest));
  reading.set(digest, loading);
  return (await loading) as T;
}

async function load(read: ReadDocument, digest: string, parse: (text: string) => object): Promise<object> {
  const text = await read(digest);
  const value = parse(text);
  // A plan needs a few documents at once, however large they are.
  if (text.length >= MIN_CHARACTERS)
    parsed.set(digest, value, { size: countedBytes("sharedDocuments", text.length, 4) });
  return value;
}

interface OfDevice {
  readonly device: string;
}

const indexes = new WeakMap<readonly OfDevice[], ReadonlyMap<string, readonly OfDevice[]>>();

/** The entries about these devices. Only the first call for a list reads all of it. */
export function entriesFor<T extends OfDevice>(list: readonly T[], devices: readonly string[]): readonly T[] {
  const index = indexes.get(list) ?? grouped(list, ({ device }) => device);
  indexes.set(list, index);
  return devices.flatMap((device) => index.get(device) ?? []) as T[];
}
