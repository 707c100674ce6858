import { setFlagsFromString } from "node:v8";

/** On a machine with much memory, V8 lets the heap grow to four times its live size before it collects. */
export function tuneHeap(): void {
  setFlagsFromString("--heap-growing-percent=60");
}
