/** Reads a time as an engineer types it. A time without an offset is in the team's zone. */
import { DateTime } from "luxon";
import { parseSpan } from "../../model/duration.ts";
import { exactInstants, readLocalTime, readingAt } from "../../services/documents/calendars/local-time.ts";
import { zoneName } from "../../plan/text/time-text.ts";

export interface TimeContext {
  readonly zone: string;
  /** Epoch milliseconds. `+2h`, `-7d`, `today` and `tomorrow` count from here. */
  readonly now: number;
  /** `sat 22:00` and `22:00` mean their first occurrence after this time, or their last one before it. */
  readonly near: { readonly after: number } | { readonly before: number };
}

const FORMS = "'sat 22:00', 22:00, '2030-01-31 22:00', 2030-01-31T22:00+01:00, +2h or -7d";
const WEEKDAYS = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];
const DAYS_FROM_NOW = new Map([
  ["yesterday", -1],
  ["today", 0],
  ["tomorrow", 1],
]);
const DAY_MS = 86_400_000;
const MAX_SPAN_YEARS = 50;

/** The time of day, and the name of a zone after it, as Tenure prints it: `22:00 cet`, `22:00 utc+5:45`, `22:00:00z`. */
const NAMED_ZONE = /^(.*:\d\d(?:\.\d{3})?) ?(z|[a-z]{3,5}|utc[+-][\d:]+)$/u;

/** Epoch milliseconds, or the problem as a string. A time with an offset is not read here. */
export function readTypedTime(typed: string, context: TimeContext): number | string {
  const text = typed
    .toLowerCase()
    .replace(/[\s,]+/gu, " ")
    .trim();
  if (text === "now") return context.now;
  if (/^[+-]/u.test(text)) return fromNow(typed.trim(), context.now);

  const [, local = text, name] = NAMED_ZONE.exec(text) ?? [];
  const isUtc = name === "utc" || name === "z";
  const zone = isUtc ? "UTC" : context.zone;
  const reading = datedReading(local) ?? printedReading(local) ?? relativeReading(local, { ...context, zone });
  if (reading === undefined) return `${typed} is not a time; write it like ${FORMS}`;
  const instants = exactInstants(reading, zone);
  const [first, second] = instants;
  if (first === undefined) return `${typed} does not exist in ${zone}, because the clocks go forward`;
  if (name === undefined || isUtc)
    return second === undefined ? first : `${typed} occurs twice in ${zone}; give its date and offset`;
  // Abbreviations are ambiguous, so only the team's own are known.
  const named = instants.find((time) => zoneName(time, zone).toLowerCase() === name);
  return (
    named ??
    `${typed}: the team's zone ${zone} has ${zoneName(first, zone)} then; omit the zone, or give a date and an offset`
  );
}

/** `-6M` is refused: it may mean months, and `history prune` must not take it for minutes. */
function fromNow(typed: string, now: number): number | string {
  const span = /^.\d+M$/u.test(typed) ? undefined : parseSpan(typed.slice(1).toLowerCase());
  if (span === undefined)
    return `${typed} is not a time; count from now in w, d, h, m (minutes) or s, as in -400d or +1h30m`;
  if (span > MAX_SPAN_YEARS * 366 * DAY_MS) return `${typed} is more than ${String(MAX_SPAN_YEARS)} years from now`;
  return typed.startsWith("+") ? now + span : now - span;
}

/** A reading is what the zone's clocks show, as milliseconds. A date alone means its midnight. */
function datedReading(text: string): number | undefined {
  const match = /^(\d{4}[-/]\d\d[-/]\d\d)(?:[t ](\d\d?)(:\d\d(?::\d\d)?)(?:(?<=:\d\d:\d\d)\.(\d{3}))?)?$/u.exec(text);
  const [, date, hour = "00", rest = ":00", milliseconds = "0"] = match ?? [];
  const reading =
    date === undefined ? undefined : readLocalTime(`${date.replaceAll("/", "-")} ${hour.padStart(2, "0")}${rest}`);
  return reading === undefined ? undefined : reading + Number(milliseconds);
}

/** `sat 12 jan 2030 22:00`, as Tenure prints a window. A weekday must agree with the date. */
function printedReading(text: string): number | undefined {
  const day = /^\d/u.test(text) ? "d MMM yyyy" : "EEE d MMM yyyy";
  const formats = [day, `${day} H:mm`, `${day} H:mm:ss`];
  const times = formats.map((format) => DateTime.fromFormat(text, format, { zone: "utc", locale: "en-US" }));
  return times.find(({ isValid }) => isValid)?.toMillis();
}

/** A day without a time is its midnight, which is natural only for the start of a report. */
function relativeReading(text: string, { zone, now, near }: TimeContext): number | undefined {
  const match = /^(?:([a-z]+) ?)?(?:([01]?\d|2[0-3]):([0-5]\d))?$/u.exec(text);
  if (match === null || text === "") return undefined;
  const [, day, hour, minute] = match;
  if (hour === undefined && "after" in near) return undefined;
  const clock = (Number(hour ?? 0) * 60 + Number(minute ?? 0)) * 60_000;
  const days = DAYS_FROM_NOW.get(day ?? "");
  if (days !== undefined) return midnight(readingAt(now, zone)) + days * DAY_MS + clock;
  const step = "after" in near ? DAY_MS : -DAY_MS;
  const base = readingAt("after" in near ? near.after : near.before, zone);
  const candidates = Array.from({ length: 8 }, (_, index) => midnight(base) + index * step + clock);
  return candidates.find((reading) => (step > 0 ? reading > base : reading <= base) && isOnDay(reading, day));
}

function isOnDay(reading: number, day: string | undefined): boolean {
  if (day === undefined) return true;
  const name = WEEKDAYS[DateTime.fromMillis(reading, { zone: "utc" }).weekday - 1] ?? "";
  return day.length >= 3 && name.startsWith(day);
}

function midnight(reading: number): number {
  return Math.floor(reading / DAY_MS) * DAY_MS;
}
