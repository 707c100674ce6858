import { setFlagsFromString } from "node:v8";

/**
 * A change runs much code briefly, so V8's optimising compiler took a quarter of the CPU time of a first plan. With less
 * inlining it takes a third less, and the code is about as fast. The settings hold for all threads.
 */
export function tuneCompiler(): void {
  setFlagsFromString("--max-inlined-bytecode-size=100");
  setFlagsFromString("--max-inlined-bytecode-size-cumulative=150");
}
