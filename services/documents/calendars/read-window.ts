/** Reads one entry of a calendar's `windows`. */
import { type Result, allOk, ok } from "../../../model/diagnostic.ts";
import { parseDuration } from "../../../model/duration.ts";
import type { WrittenWindow } from "./calendar-schema.ts";
import { type CalendarWindow, DAY_MS, WEEKDAYS, WEEK_MS } from "./calendar-types.ts";
import { readLocalTime, weekdayOf } from "./local-time.ts";

export type Field = readonly (string | number)[];
export type Refuse = (field: Field, message: string, expected: string) => Result<never>;

type Days = Pick<CalendarWindow, "weekday" | "weeks" | "day">;
type Length = Pick<CalendarWindow, "lengthMs" | "hasLocalEnd">;

/** One for each of its days or dates. */
export function readWindow(written: WrittenWindow, refuse: Refuse): Result<readonly CalendarWindow[]> {
  const days = readDays(written, refuse);
  if (days.kind === "error") return days;
  const length = readLength(written, refuse);
  if (length.kind === "error") return length;
  const startMs = clockMs(written.from);
  return ok(days.value.map((each) => ({ ...each, startMs, ...length.value })));
}

function readDays({ days, weeks, dates }: WrittenWindow, refuse: Refuse): Result<readonly Days[]> {
  if (dates !== undefined) {
    if ((days ?? weeks) !== undefined)
      return refuse(["dates"], "dates cannot be combined with days or weeks", "a window of its own for the dates");
    return allOk(dates.map((date, index) => readDate(date, index, refuse)));
  }
  if (days === undefined) return refuse([], "the window has no day", 'days: [sat], or dates: ["2030-03-12"]');
  const ofMonth = weeks?.map((week) => (week === "last" ? week : Number(week)));
  return ok(days.map((day) => ({ weekday: WEEKDAYS.indexOf(day), weeks: ofMonth })));
}

function readDate(date: string, index: number, refuse: Refuse): Result<Days> {
  const midnight = readLocalTime(`${date}T00:00`);
  if (midnight === undefined)
    return refuse(["dates", index], `invalid date ${JSON.stringify(date)}`, 'a date such as "2030-03-12"');
  const day = midnight / DAY_MS;
  return ok({ weekday: weekdayOf(day), day });
}

function readLength({ from, to, for: length }: WrittenWindow, refuse: Refuse): Result<Length> {
  if (to !== undefined) {
    if (length !== undefined) return refuse(["for"], "the window has both an end and a length", "either to or for");
    const difference = clockMs(to) - clockMs(from);
    if (difference === 0) return refuse(["to"], "the window ends at its start", "another time, or for: 24h");
    return ok({ lengthMs: difference > 0 ? difference : difference + DAY_MS, hasLocalEnd: true });
  }
  if (length === undefined) return refuse([], "the window has no end", 'to: "04:00", or for: 4h');
  const lengthMs = parseDuration(length);
  if (lengthMs === undefined || lengthMs < 60_000 || lengthMs > WEEK_MS)
    return refuse(["for"], `invalid length ${JSON.stringify(length)}`, "1m to 7d, such as 4h or 1h30m");
  return ok({ lengthMs, hasLocalEnd: false });
}

function clockMs(time: string): number {
  const [hour = 0, minute = 0] = time.split(":").map(Number);
  return (hour * 60 + minute) * 60_000;
}
