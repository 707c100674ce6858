/** Reads the `--at` and `--until` of a request or an approval. */
import { DateTime } from "luxon";
import { MAX_DURATION_MS } from "../../../model/duration.ts";
import { LATEST_TIME, OLDEST_START_DAYS, isOldStart, windowRefusal } from "../../../plan/approval/approval-window.ts";
import { DEFAULT_WINDOW_MS, type RequestedWindow, timesOf } from "../../../plan/approval/requested-window.ts";
import { timestampText } from "../../../plan/text/time-text.ts";
import { readTime } from "../../base/read-instant.ts";
import { badRequest } from "../../base/request-error.ts";

export interface TypedWindow {
  readonly at?: string | undefined;
  readonly until?: string | undefined;
}

type Times = Readonly<Record<"at" | "until", number | undefined>>;

const WEEK_MS = 7 * 86_400_000;

/** Epoch milliseconds. A start without a date, such as `23:00`, is the first from `start` on. Such an end follows the start. */
export function readTimes(typed: TypedWindow, zone: string, start?: number): Times {
  const now = Date.now();
  const read = (text: string | undefined, after: number): number | undefined => {
    if (text === undefined) return undefined;
    const time = readTime(text, { zone, now, near: { after } });
    if (time < now - MAX_DURATION_MS) throw badRequest(`${text} is in the past`);
    if (time >= LATEST_TIME) throw badRequest(`${text} is too far in the future`);
    return time;
  };
  const at = read(typed.at, Math.max(now, (start ?? 0) - 1));
  if (at !== undefined && isOldStart(at, now)) {
    const age = `more than ${String(OLDEST_START_DAYS)} days`;
    throw badRequest(`--at ${timestampText(at, zone)} is in the past by ${age}; correct it, or omit it to start now`);
  }
  return { at, until: read(typed.until, Math.max(at ?? start ?? now, now)) };
}

/** The window of a request. A refresh passes the window that it keeps: a new start moves it, and a new end resizes it. */
export function readWindow(typed: TypedWindow, zone: string, kept?: RequestedWindow): RequestedWindow | undefined {
  if ((typed.at ?? typed.until) === undefined) return kept;
  const before = kept && timesOf(kept);
  const now = Date.now();
  const times = readTimes(typed, zone, typed.at === undefined ? before?.at : undefined);
  const at = times.at ?? before?.at;
  const problem = windowRefusal({ hold: "start", ...times, at }, { now, zone, earlier: [], expiresAfterMs: undefined });
  if (problem !== undefined) throw badRequest(problem);
  const length = before?.at === undefined ? DEFAULT_WINDOW_MS : before.until - before.at;
  return storedWindow(at, times.until ?? (at ?? now) + length);
}

/** A window that has ended moves to the same local time in the next week that has it. */
export function nextOccurrence(window: RequestedWindow, zone: string): RequestedWindow {
  const { at, until } = timesOf(window);
  const now = Date.now();
  if (until > now) return window;
  const later = (time: number, weeks: number): number => DateTime.fromMillis(time, { zone }).plus({ weeks }).toMillis();
  let weeks = Math.floor((now - until) / WEEK_MS);
  while (later(until, weeks) <= now) weeks += 1;
  return storedWindow(at === undefined ? undefined : later(at, weeks), later(until, weeks));
}

function storedWindow(at: number | undefined, until: number): RequestedWindow {
  return { ...(at !== undefined && { at: new Date(at).toISOString() }), until: new Date(until).toISOString() };
}
