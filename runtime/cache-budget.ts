/**
 * The memory of the caches that grow with a fleet. Each has a fixed share: a pass over the fleet fills one cache, and must
 * not evict what the next pass needs from another.
 */
import { getHeapStatistics } from "node:v8";
import { workerData } from "node:worker_threads";

/** Percent of the budget. */
const SHARES = {
  desiredDevices: 28,
  entryRuns: 20,
  compressedRuns: 9,
  deviceTrees: 10,
  serverTrees: 3,
  replies: 10,
  serverResults: 20,
} as const;

const SHARE_OF_HEAP = 0.35;

/** The threads of a pool divide a share among them. */
const { threads = 1, heapLimit } = (workerData ?? {}) as { readonly threads?: number; readonly heapLimit?: number };

/** Of this thread, in bytes. */
export const HEAP_LIMIT: number = heapLimit ?? getHeapStatistics().heap_size_limit;

export function cacheBytes(cache: keyof typeof SHARES): number {
  return Math.floor((HEAP_LIMIT * SHARE_OF_HEAP * SHARES[cache]) / 100 / threads);
}
