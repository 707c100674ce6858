/**
 * Keeps a thread away from V8's heap limit. If one allocation or garbage collection passes that limit by more than 16 MB,
 * Node aborts the whole process.
 */
import { setFlagsFromString } from "node:v8";
import type { Worker } from "node:worker_threads";
import { HEAP_LIMIT } from "../cache-budget.ts";

/** For the allocations between two measurements. It costs nothing while unused. */
const HEADROOM_BYTES = 4 * 2 ** 30;

const starting = new Set<Worker>();

/** `resourceLimits` cannot do this, because `--max-old-space-size` overrides it. V8 reads that flag as it creates a heap. */
export function startWithHeadroom(start: () => Worker): Worker {
  limitNewHeaps(HEAP_LIMIT + HEADROOM_BYTES);
  const worker = start();
  starting.add(worker);
  const restore = (): void => {
    starting.delete(worker);
    if (starting.size === 0) limitNewHeaps(HEAP_LIMIT);
  };
  return worker.once("online", restore).once("exit", restore);
}

function limitNewHeaps(bytes: number): void {
  setFlagsFromString(`--max-old-space-size=${String(Math.ceil(bytes / 2 ** 20))}`);
}
