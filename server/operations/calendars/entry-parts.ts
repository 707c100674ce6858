/** The parts that all entries of the calendar page share. */
import { sortNaturally } from "../../../model/natural-order.ts";
import type { Span } from "../../../services/documents/calendars/calendar-types.ts";

const SHOWN_DEVICES = 20;

export function namedDevices(names: readonly string[]): { devices: readonly string[]; deviceCount: number } {
  return { devices: sortNaturally(names, String).slice(0, SHOWN_DEVICES), deviceCount: names.length };
}

export function overlaps(a: Span, b: Span): boolean {
  return a.from < b.until && b.from < a.until;
}

export function isoText(time: number | undefined): string | undefined {
  return time === undefined ? undefined : new Date(time).toISOString();
}
