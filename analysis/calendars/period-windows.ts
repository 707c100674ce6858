/** The maintenance windows of a period, for a calendar page. Times are epoch milliseconds. */
import { type Calendar, DAY_MS, type Span } from "../../services/documents/calendars/calendar-types.ts";
import { nextOpenSpan } from "./open-times.ts";

/** A bound is undefined if it is so far outside the period that it was not searched. */
export interface OpenTime {
  readonly from: number | undefined;
  readonly until: number | undefined;
}

/** A window lasts a week at most, so the bounds of one that overlaps the period are found. */
const MARGIN_MS = 8 * DAY_MS;

/**
 * When a device with these calendars may be written. Empty if none of them has windows.
 *
 *     a opens Saturday 22:00 for 4h, b has a freeze from Sunday 00:00  ->  Saturday 22:00 to Sunday 00:00
 */
export function windowsIn(calendars: readonly Calendar[], period: Span): readonly OpenTime[] {
  if (calendars.every(({ windows }) => windows.length === 0)) return [];
  const restrictions = calendars.map((calendar) => ({ calendar }));
  const start = period.from - MARGIN_MS;
  const end = period.until + MARGIN_MS;
  const found: OpenTime[] = [];
  let span = nextOpenSpan(restrictions, { from: start, until: end });
  while (span !== undefined && span.from < period.until) {
    const { from, until } = span;
    if (until > period.from)
      found.push({ from: from > start ? from : undefined, until: until < end ? until : undefined });
    span = nextOpenSpan(restrictions, { from: until, until: end });
  }
  return found;
}
