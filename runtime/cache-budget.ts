/**
 * The memory of the caches that can hold megabytes. Each has a fixed share: a pass over the fleet fills one cache, and must
 * not evict what the next pass needs from another.
 */
import { getHeapStatistics } from "node:v8";
import { workerData } from "node:worker_threads";

/** Percent of the heap limit. The threads of a pool divide these, as they divide the devices. */
const DIVIDED = {
  entryRuns: 7,
  compressedRuns: 3.15,
  deviceTrees: 3.5,
  replies: 3.5,
  lastReads: 1.2,
} as const;

const SHARES = {
  ...DIVIDED,
  // Every thread that uses one of these needs all of it.
  schemas: 12,
  knowledge: 3,
  sharedDocuments: 0.8,
  loadedSections: 6,
  // Only one thread has these.
  desiredDevices: 9.8,
  decodedBlocks: 1.2,
  serverTrees: 3.5,
  serverResults: 7,
  currentGoals: 1.2,
  durableDigests: 0.25,
  verifiedFiles: 0.25,
  columns: 0.8,
  columnPaths: 0.8,
  checkedSections: 1.6,
  queryPages: 3.1,
  moduleDownloads: 3.1,
} as const;

type Cache = keyof typeof SHARES;

const { threads = 1, heapLimit } = (workerData ?? {}) as { readonly threads?: number; readonly heapLimit?: number };

/** Of this thread, in bytes. */
export const HEAP_LIMIT: number = heapLimit ?? getHeapStatistics().heap_size_limit;

export function cacheBytes(cache: Cache): number {
  const parts = cache in DIVIDED ? threads : 1;
  return Math.floor((HEAP_LIMIT * SHARES[cache]) / 100 / parts);
}

/** For a cache whose entries are about equally large. */
export function cacheEntries(cache: Cache, entryBytes: number): number {
  return Math.ceil(cacheBytes(cache) / entryBytes);
}

/** The size to count for an entry, so that the cache keeps `leastEntries` however large they are. */
export function countedBytes(cache: Cache, bytes: number, leastEntries: number): number {
  return Math.floor(Math.min(bytes, cacheBytes(cache) / leastEntries));
}

/** The options of an LRU cache whose entries expire. With the default resolution, most reads would start a timer. */
export function expiresAfter(ms: number): {
  readonly ttl: number;
  readonly ttlAutopurge: true;
  readonly ttlResolution: 0;
} {
  return { ttl: ms, ttlAutopurge: true, ttlResolution: 0 };
}
