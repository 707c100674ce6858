/** Finds the version that was the latest at a time, although the clock may have been wrong at some reads. */
import { type ClockHistory, pairJumps, sizeOf } from "../clock/jumps.ts";
import type { VersionIndex } from "./segment.ts";

/** The answer is in doubt if these differ. They are below `first` for a time before all versions. */
export interface VersionRange {
  readonly earliest: number;
  readonly latest: number;
}

/**
 * Examples in days, on day 50, for the version of day 15:
 *
 *     10  20   2  40    1 to 3
 *     10  20   2  40    1, if the clock is known to have jumped from 29 to 1 and from 3 to 31: version 3 is of day 30
 *     10  99  12  40    3: day 99 is yet to come, so that time says nothing
 */
export function versionAt({ first, times }: VersionIndex, time: number, clock: ClockHistory): VersionRange {
  const isInOrder = times.every((each, at) => each >= (times[at - 1] ?? each));
  if (isInOrder) return rangeAt(first, times, time);
  const { excursions } = pairJumps(clock.jumps);
  const corrected = times.map((each) => {
    const during = excursions.find(({ start, end }) => start.to <= each && each <= end.from);
    if (during !== undefined) return each + sizeOf(during.end);
    // A question about the future may be a true date, given to a server whose clock is behind.
    return each > clock.now && time <= clock.now ? undefined : each;
  });
  return rangeAt(first, corrected, time);
}

function rangeAt(first: number, times: readonly (number | undefined)[], time: number): VersionRange {
  const isLater = [...times.map((each) => (each === undefined ? undefined : each > time)), true];
  const bounds = [isLater.indexOf(true) - 1, isLater.lastIndexOf(false)];
  return { earliest: first + Math.min(...bounds), latest: first + Math.max(...bounds) };
}
