/**
 * Heartbeats while an activity works: a worker that dies is noticed within the heartbeat time-out, and a long piece of
 * work is not taken for a dead one.
 */
import { Context } from "@temporalio/activity";

const HEARTBEAT_MS = 2_000;

/** Attempts that heartbeat already: a nested call must not overwrite their details. */
const beatingNow = new WeakSet<Context>();

/** `details` is sent as it is at each heartbeat. */
export async function withHeartbeat<T>(work: () => Promise<T>, details?: object): Promise<T> {
  const context = Context.current();
  if (beatingNow.has(context)) return work();
  beatingNow.add(context);
  const timeoutMs = context.info.heartbeatTimeoutMs ?? 0;
  const timer = setInterval(
    () => {
      context.heartbeat(details);
    },
    Math.min(HEARTBEAT_MS, timeoutMs > 0 ? timeoutMs / 4 : HEARTBEAT_MS),
  );
  try {
    return await work();
  } finally {
    clearInterval(timer);
    beatingNow.delete(context);
  }
}

/** Every activity of an interface, with heartbeats. */
export function beating<T extends object>(activities: T): T {
  return Object.fromEntries(
    Object.entries(activities).map(([name, activity]: [string, (...args: unknown[]) => Promise<unknown>]) => [
      name,
      (...args: unknown[]): Promise<unknown> => withHeartbeat(() => activity(...args)),
    ]),
  ) as T;
}
