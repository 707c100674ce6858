import { setTimeout } from "node:timers/promises";

const FIRST_PAUSE_MS = 40;
const LONGEST_PAUSE_MS = 200;

/** Polls until the result is `done`, the time is up or the signal fires. Returns the latest result. */
export async function askUntil<T>(
  ask: () => Promise<T>,
  options: { readonly done: (result: T) => boolean; readonly waitSeconds: number; readonly signal: AbortSignal },
): Promise<T> {
  const end = performance.now() + options.waitSeconds * 1000;
  for (let pause = FIRST_PAUSE_MS; ; pause = Math.min(pause * 1.5, LONGEST_PAUSE_MS)) {
    const result = await ask();
    const left = end - performance.now();
    if (options.done(result) || left <= 0 || options.signal.aborted) return result;
    await setTimeout(Math.min(pause, left), undefined, { signal: options.signal }).catch(() => undefined);
  }
}
