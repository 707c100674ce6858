import { channel } from "node:diagnostics_channel";

/**
 * A native call that never returns holds its thread, its locks and everybody who waits for it, and nothing inside the
 * process can free them. The end of the process can: whatever was acknowledged is in the journal, and the next start
 * brings the graph back. So whoever owns a process may have such calls told.
 */
export interface StandstillWatch {
  /** Milliseconds; longer than any call takes that still works. */
  readonly limit: number;
  /** Told once of each call that did not return in time. */
  readonly report: (call: string) => void;
}

const LOOKS = 10;

/** Lets a tracer or the test runner observe every native call. */
const calls = channel("tenure:database-call");

/** Waits for `work`, and has `watch` told when that takes too long; `call` names it. */
export async function watched<T>(watch: StandstillWatch | undefined, call: string, work: Promise<T>): Promise<T> {
  calls.publish({ call, work });
  if (watch === undefined) return work;
  let looks = 0;
  // Each look is a turn of its own: a process that was suspended, or busy, takes up its answers before it counts on.
  const timer = setInterval(() => {
    looks += 1;
    if (looks === LOOKS) watch.report(call);
  }, watch.limit / LOOKS);
  timer.unref();
  try {
    return await work;
  } finally {
    clearInterval(timer);
  }
}
