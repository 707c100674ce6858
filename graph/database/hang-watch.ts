import { channel } from "node:diagnostics_channel";

/**
 * Reports native calls that hang. Only ending the process frees their threads and locks. That is safe: every
 * acknowledged write is in the journal.
 */
export interface HangWatch {
  /** Milliseconds. */
  readonly limit: number;
  /** Called once for each call that exceeds the limit. */
  readonly report: (call: string) => void;
}

const TICKS = 10;

/** Lets a tracer or the test runner observe every native call. */
const calls = channel("tenure:database-call");

export async function watched<T>(watch: HangWatch | undefined, call: string, work: Promise<T>): Promise<T> {
  calls.publish({ call, work });
  if (watch === undefined) return work;
  let ticks = 0;
  // Counts ticks instead of time, so that a suspended or busy process handles pending replies first.
  const timer = setInterval(() => {
    ticks += 1;
    if (ticks === TICKS) watch.report(call);
  }, watch.limit / TICKS);
  timer.unref();
  try {
    return await work;
  } finally {
    clearInterval(timer);
  }
}
