/** Which records and files are certainly old, although the clock may have been wrong, or may be wrong now. */
import { type ClockHistory, isSetting, pairJumps, sizeOf, totalOf } from "./jumps.ts";

/** The last record of a segment. */
interface SegmentEnd {
  readonly n: number;
  readonly time: string;
}

interface Cutoff {
  readonly before: Date;
  /** The time of the last record that an earlier prune dropped. */
  readonly prunedTime?: string | undefined;
}

/**
 * How many of the first segments are older than the cutoff. Examples in days, with a cutoff of 50 on day 100:
 *
 *     10  20  99  5 | 100    2: the clock was behind and then set forward (|) by 95, so 5 counts as 100
 *     10  385  21  99        3: 385 is a leap that 21 reverses, and cannot be younger than 21
 *     49  50  60  40  99     1: no leap explains the fall to 40, so the clock may be behind since then
 */
export function countOlder(ends: readonly SegmentEnd[], cutoff: Cutoff, clock: ClockHistory): number {
  const limit = cutoff.before.getTime();
  let count = 0;
  let lastOld = Date.parse(cutoff.prunedTime ?? "");
  /** Of the segments since then, whose times are too late. */
  let late: { readonly first: number; readonly last: number; readonly n: number } | undefined;
  for (const [index, end] of ends.entries()) {
    const time = latestTime(end, clock);
    if (time >= limit) {
      late = { first: late?.first ?? time, last: time, n: end.n };
      continue;
    }
    if (late !== undefined) {
      const isLeap = late.first - lastOld >= late.last - time;
      // A cutoff in the future may be a true date, given to a server whose clock is behind.
      const mayBeRecent = limit > clock.now && !wereAhead(ends.slice(count, index), clock);
      if (mayBeRecent || !(isLeap || late.n <= clock.accepted)) break;
    }
    count = index + 1;
    lastOld = time;
    late = undefined;
  }
  return count;
}

/** Whether each was written between a step forward and its correction. */
function wereAhead(ends: readonly SegmentEnd[], { jumps }: ClockHistory): boolean {
  const ahead = pairJumps(jumps).excursions.filter(({ start }) => isSetting(start) && sizeOf(start) > 0);
  return ends.every(({ n }) => ahead.some(({ start, end }) => start.record < n && n <= end.record));
}

/** The record's time, moved by as much as the clock was set since. Downtime only makes up for a step back. */
export function correctedTime(
  { record, time }: { readonly record: number; readonly time: string },
  clock: ClockHistory,
): number {
  const steps = shiftSince(record, { ...clock, jumps: clock.jumps.filter(isSetting) });
  return Date.parse(time) + Math.min(shiftSince(record, clock), Math.max(0, steps));
}

/** The record's time, plus the amount by which the clock may have been set forward since. */
export function latestTime({ n, time }: SegmentEnd, clock: ClockHistory): number {
  return Date.parse(time) + Math.max(0, shiftSince(n, clock));
}

/** The sum of the jumps after a record. Downtime counts, because the clock may have been set forward in a reboot. */
function shiftSince(record: number, { jumps }: ClockHistory): number {
  return totalOf(jumps.filter((jump) => jump.record >= record && jump.kind !== "inherited"));
}

/** A time before every reading of the clock during the last `ageMs` that the uptime confirms. */
export function earliestReading(ageMs: number, { now, jumps }: ClockHistory): number {
  let time = now;
  let remaining = ageMs;
  for (const { from, to } of [...jumps].reverse()) {
    const ran = Math.max(0, time - to);
    if (ran >= remaining) break;
    remaining -= ran;
    time = Math.min(time, from, to);
  }
  return time - remaining;
}
