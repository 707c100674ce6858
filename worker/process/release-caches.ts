/** The limits of the tree caches count text, and know nothing of the rest of the heap. This is their limit in memory. */
import { PerformanceObserver, constants } from "node:perf_hooks";
import { type HeapInfo, getHeapStatistics } from "node:v8";
import { forgetTrees } from "../../graph/documents/content-trees.ts";
import { forgetReplies, compressRuns } from "../../providers/transport/reply-cache.ts";
import { HEAP_LIMIT } from "../../runtime/cache-budget.ts";

/** The heap grows between collections, and the process needs about 1 GB outside it. */
const MAX_LIVE_SHARE = 1 / 3;

export function releaseCachesIfFull(heap: Pick<HeapInfo, "used_heap_size" | "heap_size_limit">, part = 1): void {
  if (heap.used_heap_size <= heap.heap_size_limit * MAX_LIVE_SHARE * part) return;
  forgetReplies();
  compressRuns();
  forgetTrees();
}

/** Looks after each full garbage collection, when the used heap is the live one. A thread gets a `part` of the limit. */
export function releaseCachesWhenFull(part = 1): void {
  new PerformanceObserver((list) => {
    const kinds = list.getEntries().map((entry) => (entry as { detail?: { kind: number } }).detail?.kind);
    if (kinds.includes(constants.NODE_PERFORMANCE_GC_MAJOR))
      releaseCachesIfFull({ ...getHeapStatistics(), heap_size_limit: HEAP_LIMIT }, part);
  }).observe({ entryTypes: ["gc"] });
}
