/**
 * Speed limits on the inputs of tests. Only `npm run bench -- limits` measures and checks them; a test run does the
 * work once, for the assertions in it, and reads no clock. It takes the small input, or the large one with `--long`.
 */
import { expect } from "vitest";

const MEASURING = process.env["TENURE_BENCH_LIMITS"] !== undefined;

export interface Growth {
  /** Makes an input of this size, and gives the work on it. Only the work is measured. */
  readonly work: (size: number) => () => void;
  readonly sizes: readonly [small: number, large: number];
  /** More than growth in proportion would be, for noise, and less than the next worse kind of growth would show. */
  readonly below: number;
}

const ROUNDS = 8;
/** Of the small input before anything is compared: a pause in its first run would hide much. */
const SMALL_RUNS = 4;

/**
 * The least time for the large input is less than `below` times the least for the small one. Garbage of earlier work, a
 * compiler at work or a busy machine only add to a measurement, so both are taken again, on fresh inputs, until it holds.
 */
export function expectGrowth({ work, sizes: [small, large], below }: Growth): void {
  if (!MEASURING) return work(process.env["TENURE_TEST_LONG"] === undefined ? small : large)();
  let least = Math.min(...Array.from({ length: SMALL_RUNS }, () => cpuTimeMs(work(small))));
  let most = Number.POSITIVE_INFINITY;
  for (let round = 0; round < ROUNDS; round += 1) {
    most = Math.min(most, cpuTimeMs(work(large)));
    if (most / Math.max(least, 1) < below) return;
    least = Math.min(least, cpuTimeMs(work(small)));
  }
  expect(most / Math.max(least, 1), `${String(most)} ms against ${String(least)} ms`).toBeLessThan(below);
}

/** Processor time that this work takes, in milliseconds. */
function cpuTimeMs(work: () => void): number {
  const start = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1000;
}

/** Starts a stopwatch. The result checks that less than `limitMs` has passed. */
export function benchLimit(limitMs: number): () => void {
  if (!MEASURING) return () => undefined;
  const start = performance.now();
  return () => expect(performance.now() - start).toBeLessThan(limitMs);
}
