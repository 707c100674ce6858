/** The days on which a window starts. A day is a local date, counted from 1970-01-01. */
import { type CalendarWindow, DAY_MS } from "../../services/documents/calendars/calendar-types.ts";
import { weekdayOf } from "../../services/documents/calendars/local-time.ts";

export function startsOn({ weekday, weeks, day: only }: CalendarWindow, day: number): boolean {
  if (only !== undefined) return only === day;
  if (weekday !== weekdayOf(day)) return false;
  if (weeks === undefined) return true;
  const isLast = dayOfMonth(day + 7) < dayOfMonth(day);
  return weeks.includes(Math.ceil(dayOfMonth(day) / 7)) || (isLast && weeks.includes("last"));
}

/** Its first start on `day` or later. Infinity: its date has passed. */
export function nextDay(window: CalendarWindow, day: number): number {
  if (window.day !== undefined) return window.day >= day ? window.day : Infinity;
  let next = day + ((window.weekday - weekdayOf(day) + 7) % 7);
  while (!startsOn(window, next)) next += 7;
  return next;
}

function dayOfMonth(day: number): number {
  return new Date(day * DAY_MS).getUTCDate();
}
