import { availableParallelism } from "node:os";
import { getHeapStatistics, setFlagsFromString } from "node:v8";

const CHECK_MS = 1000;

/**
 * On a machine with much memory, V8 lets a heap grow to four times its live size before it collects. That is cheap while
 * the process is small, and takes gigabytes when it is large. The setting holds for all threads.
 */
export function tuneHeap(): void {
  // Its helper threads would only take turns with the main thread and the device thread.
  if (availableParallelism() <= 2) setFlagsFromString("--no-parallel-scavenge");
  const limit = getHeapStatistics().heap_size_limit;
  let current = 0;
  const adjust = (): void => {
    const share = process.memoryUsage.rss() / limit;
    const percent = share < 0.3 ? 200 : share < 0.5 ? 60 : 30;
    if (percent !== current) setFlagsFromString(`--heap-growing-percent=${(current = percent)}`);
  };
  adjust();
  setInterval(adjust, CHECK_MS).unref();
}
