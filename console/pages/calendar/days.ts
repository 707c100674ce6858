/** Days and months of the calendar page, as `2030-01-31` and `2030-01`. Only `localSpan` and `dayAt` know a zone. */
import { timestampText } from "../../../plan/text/time-text.ts";

const DAY_MS = 86_400_000;
const MIDNIGHT = "00:00";
const END_OF_DAY = "24:00";

export function dayAt(time: number, zone: string): string {
  return timestampText(time, zone).slice(0, 10);
}

export function addDays(day: string, days: number): string {
  return new Date(Date.parse(day) + days * DAY_MS).toISOString().slice(0, 10);
}

export function addMonths(month: string, months: number): string {
  const date = new Date(`${month}-01`);
  date.setUTCMonth(date.getUTCMonth() + months);
  return date.toISOString().slice(0, 7);
}

export function isMonth(text: string): boolean {
  return /^20\d\d-(?:0[1-9]|1[0-2])$/u.test(text);
}

/** Whole weeks from Monday. */
export function weeksOf(month: string): readonly (readonly string[])[] {
  const first = `${month}-01`;
  const monday = addDays(first, -((new Date(first).getUTCDay() + 6) % 7));
  const mondays = Array.from({ length: 6 }, (_, week) => addDays(monday, 7 * week));
  const shown = mondays.filter((day) => day.slice(0, 7) <= month);
  return shown.map((start) => Array.from({ length: 7 }, (_, day) => addDays(start, day)));
}

/** It covers the weeks of the month in every zone. */
export function periodOf(month: string): { readonly from: string; readonly until: string } {
  const days = weeksOf(month).flat();
  return {
    from: `${addDays(days[0] ?? "", -1)}T00:00:00Z`,
    until: `${addDays(days.at(-1) ?? "", 2)}T00:00:00Z`,
  };
}

/** `January 2030`. */
export function monthText(month: string): string {
  return new Date(`${month}-01`).toLocaleDateString("en-GB", { timeZone: "UTC", month: "long", year: "numeric" });
}

/** `Saturday 12 January`. */
export function dayText(day: string): string {
  const part = (options: Intl.DateTimeFormatOptions): string =>
    new Date(day).toLocaleDateString("en-GB", { timeZone: "UTC", ...options });
  return `${part({ weekday: "long" })} ${part({ day: "numeric", month: "long" })}`;
}

export interface Bounds {
  readonly from?: string | undefined;
  readonly until?: string | undefined;
}

export interface LocalSpan {
  readonly firstDay: string;
  readonly start: string;
  readonly lastDay: string;
  readonly end: string;
}

/** An end at midnight is 24:00 of the day before. A missing bound lies beyond every day. */
export function localSpan({ from, until }: Bounds, zone: string): LocalSpan {
  const clockAt = (time: string): string => timestampText(Date.parse(time), zone).slice(11, 16);
  const end = until === undefined ? MIDNIGHT : clockAt(until);
  const lastDay = until === undefined ? "9999" : dayAt(Date.parse(until) - 1, zone);
  const endsWithDay = until === undefined || lastDay !== dayAt(Date.parse(until), zone);
  return {
    firstDay: from === undefined ? "0000" : dayAt(Date.parse(from), zone),
    start: from === undefined ? MIDNIGHT : clockAt(from),
    lastDay,
    end: endsWithDay ? END_OF_DAY : end,
  };
}

/** The part of the span on one of its days: `from 22:00`, `all day`, `until 02:00` or `09:00–17:00`. */
export function hoursOn(span: LocalSpan, day: string): string {
  const start = day === span.firstDay ? span.start : MIDNIGHT;
  const end = day === span.lastDay ? span.end : END_OF_DAY;
  if (start === MIDNIGHT && end === END_OF_DAY) return "all day";
  if (day !== span.firstDay) return `until ${end}`;
  return day === span.lastDay ? `${start}–${end}` : `from ${start}`;
}
