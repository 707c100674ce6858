/** V8 settings for the processes of tests, which run much code briefly and keep every core busy. */

/** Less compiling, and no helper threads that wait for each other in a garbage collection. */
export const CPU_TUNING: readonly string[] = [
  "--single-threaded-gc",
  "--max-inlined-bytecode-size=100",
  "--max-inlined-bytecode-size-cumulative=150",
  "--invocation-count-for-maglev=2000",
  "--invocation-count-for-turbofan=30000",
];
