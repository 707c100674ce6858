import type { Reason } from "../../plan/review/reason.ts";
import { RequestError } from "./request-error.ts";
import { type TimeContext, readTypedTime } from "../../analysis/calendars/typed-time.ts";
import { parseSpan } from "../../model/duration.ts";

const INSTANT =
  /^(\d{4})-(\d{2})-(\d{2})[Tt ](\d{2}):(\d{2})(?::(\d{2})(?:\.(\d{1,9}))?)?\s?([Zz]|[+-]\d{2}(?::?\d{2})?)$/;

/** RFC 3339. Also accepts a space for the T, no seconds, and an offset without colon or minutes. The offset is required. */
export function readInstant(text: string): Date {
  const [, year, month, day, hour, minute, second = "00", fraction = "0", zone = ""] = INSTANT.exec(text.trim()) ?? [];
  const local = `${year}-${month}-${day}T${hour}:${minute}:${second}.${fraction.slice(0, 3).padEnd(3, "0")}`;
  const asUtc = new Date(`${local}Z`);
  // `Date` would turn 30 February into a day in March.
  const isReal = !Number.isNaN(asUtc.getTime()) && asUtc.toISOString().slice(0, 23) === local;
  const offset = /^[Zz]$/.test(zone) ? "Z" : `${zone.slice(0, 3)}:${zone.replace(":", "").slice(3, 5).padEnd(2, "0")}`;
  const time = isReal ? new Date(local + offset) : asUtc;
  if (year !== undefined && isReal && !Number.isNaN(time.getTime())) return time;
  throw invalidTime(
    text,
    `${text} is not a time with an offset; write it like 2030-01-31T12:00:00Z or 2030-01-31 14:00+02:00`,
  );
}

/** Epoch milliseconds of a time with an offset, or of any other form that people type. */
export function readTime(text: string, context: TimeContext): number {
  if (INSTANT.test(text.trim())) return readInstant(text).getTime();
  const time = readTypedTime(text, context);
  if (typeof time === "string") throw invalidTime(text, time);
  return time;
}

/** For the limits of a search in the past. There, `7d` also means seven days ago. */
export function readPastTime(text: string, zone: string, now: number): number {
  const typed = parseSpan(text) === undefined ? text : `-${text}`;
  return readTime(typed, { zone, now, near: { before: now } });
}

function invalidTime(text: string, message: string): RequestError {
  const reason: Reason = { code: "invalid-time", subject: { kind: "value", name: text }, message };
  return new RequestError(400, { code: "bad-request", message, reasons: [reason] });
}
