/** Local times in a time zone. The rules of the zones come from Node's ICU data, through Luxon. */
import { DateTime, IANAZone } from "luxon";

const MINUTE_MS = 60_000;

/** ICU also knows abbreviations, with surprising meanings: BST is Bangladesh. Offsets depend on the version of Node. */
export function isZone(name: string): boolean {
  return /^(?:UTC|[A-Za-z]+\/[\w/+-]+)$/u.test(name) && IANAZone.isValidZone(name);
}

/** The clock reading `2030-12-20T18:00` as milliseconds, as if it were in UTC. Undefined if there is no such date. */
export function readLocalTime(text: string): number | undefined {
  if (!/^2\d{3}-\d\d-\d\d[T ]\d\d:\d\d(?::\d\d)?$/u.test(text)) return undefined;
  const time = DateTime.fromISO(text.replace(" ", "T"), { zone: "utc" });
  return time.isValid ? time.toMillis() : undefined;
}

/**
 * When the clocks of the zone show a reading. In Europe/Berlin:
 *
 *     reading             first        last
 *     2030-03-31 02:30    01:30 UTC    01:30 UTC    skipped, so it counts as 03:30
 *     2030-10-27 02:30    00:30 UTC    01:30 UTC    shown twice
 */
export function instantOf(reading: number, zone: string, occurrence: "first" | "last"): number {
  const instants = candidates(reading, zone).map((each) => each.toMillis());
  return occurrence === "first" ? Math.min(...instants) : Math.max(...instants);
}

/** The first instant at which the clocks show the reading or a later one. For a skipped reading, that is when they jump. */
export function firstReached(reading: number, zone: string): number {
  let time = instantOf(reading, zone, "first");
  while (readingAt(time - MINUTE_MS, zone) >= reading) time -= MINUTE_MS;
  return time;
}

/** What the clocks of the zone show at a time. */
export function readingAt(time: number, zone: string): number {
  return time + DateTime.fromMillis(time, { zone }).offset * MINUTE_MS;
}

/** 0 is Monday. Day 0, 1970-01-01, was a Thursday. */
export function weekdayOf(day: number): number {
  return (day + 3) % 7;
}

/** None for a reading that is skipped, and two for one that is shown twice. */
export function exactInstants(reading: number, zone: string): readonly number[] {
  const shown = candidates(reading, zone).filter((each) => each.toMillis() + each.offset * MINUTE_MS === reading);
  return shown.map((each) => each.toMillis());
}

function candidates(reading: number, zone: string): readonly DateTime[] {
  return DateTime.fromMillis(reading, { zone: "utc" }).setZone(zone, { keepLocalTime: true }).getPossibleOffsets();
}
