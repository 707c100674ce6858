import { setTimeout } from "node:timers/promises";

const FIRST_PAUSE_MS = 40;
const LONGEST_PAUSE_MS = 200;
/** Each test wakes the process, so a long wait may end late by this share of its length. */
const LATE_SHARE = 0.02;

interface Polling<T> {
  readonly done: (result: T) => boolean;
  readonly waitSeconds: number;
  readonly signal: AbortSignal;
  /** A cheap test that is repeated during a pause, and ends it. */
  readonly isDue?: () => Promise<boolean>;
}

/** Polls until the result is `done`, the time is up or the signal fires. Returns the latest result. */
export async function askUntil<T>(ask: () => Promise<T>, options: Polling<T>): Promise<T> {
  const start = performance.now();
  for (let pause = FIRST_PAUSE_MS; ; pause = Math.min(pause * 1.5, LONGEST_PAUSE_MS)) {
    const result = await ask();
    const waited = performance.now() - start;
    const left = options.waitSeconds * 1000 - waited;
    if (options.done(result) || left <= 0 || options.signal.aborted) return result;
    await rest(Math.min(pause, left), waited, options);
  }
}

async function rest<T>(ms: number, waited: number, { signal, isDue }: Polling<T>): Promise<void> {
  const step = isDue === undefined ? ms : Math.max(FIRST_PAUSE_MS, LATE_SHARE * waited);
  for (let left = ms; ; left -= step) {
    await setTimeout(Math.min(step, left), undefined, { signal }).catch(() => undefined);
    if (left <= step || signal.aborted || (await isDue?.()) === true) return;
  }
}
