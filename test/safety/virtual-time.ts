/** A fake clock for code that also uses loopback sockets: time jumps to the next timer whenever nothing else happens. */
import { createHook } from "node:async_hooks";
import { syncBuiltinESMExports } from "node:module";
import timers from "node:timers/promises";
import { vi } from "vitest";

const { setTimeout: realPause, setImmediate: nextTurn } = timers;

/** Polls of a millisecond without any event, after which an open request counts as unanswered. */
const QUIET_POLLS = 25;
const NOT_EVENTS = new Set(["PROMISE", "Immediate", "Timeout"]);

export interface Load {
  /** Work that ends by itself, such as a database query. The clock stands still. */
  readonly isBusy: () => boolean;
  /** Work that may be waiting for a device. */
  readonly isWaiting: () => boolean;
}

/** `setTimeout` of `node:timers/promises`, on the global timers. */
export function pause<T = void>(
  ms?: number,
  value?: T,
  { signal }: { signal?: AbortSignal | undefined } = {},
): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = (): void => {
      clearTimeout(timer);
      reject(new DOMException("The operation was aborted", "AbortError"));
    };
    const timer = setTimeout(() => {
      signal?.removeEventListener("abort", abort);
      resolve(value as T);
    }, ms);
    if (signal?.aborted === true) abort();
    else signal?.addEventListener("abort", abort, { once: true });
  });
}

export async function inVirtualTime<T>(load: Load, work: () => Promise<T>): Promise<T> {
  const seen = { events: 0, ended: false };
  const hook = createHook({
    init(_id, type) {
      if (!NOT_EVENTS.has(type)) seen.events += 1;
    },
  }).enable();
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date", "performance"] });
  timers.setTimeout = pause;
  syncBuiltinESMExports();
  try {
    const result = work();
    const end = (): void => void (seen.ended = true);
    result.then(end, end);
    for (let quiet = 0; !seen.ended;) {
      const { events } = seen;
      const isPatient = load.isBusy() || (load.isWaiting() && quiet < QUIET_POLLS) || vi.getTimerCount() === 0;
      if (isPatient) await realPause(1);
      else {
        await nextTurn();
        await nextTurn();
      }
      if (seen.events !== events || load.isBusy()) quiet = 0;
      else if (isPatient) quiet += 1;
      else if (!load.isWaiting() || quiet >= QUIET_POLLS) vi.advanceTimersToNextTimer();
      if (seen.events !== events) quiet = 0;
    }
    return await result;
  } finally {
    hook.disable();
    vi.useRealTimers();
    timers.setTimeout = realPause;
    syncBuiltinESMExports();
  }
}
