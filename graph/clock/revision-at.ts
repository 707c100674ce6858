/** Finds the revision that was the newest at a time, when the clock has jumped. */
import { type ClockHistory, type ClockJump, type Excursion, TOLERANCE_MS, pairJumps, sizeOf } from "./jumps.ts";

export interface TimedRevision {
  readonly revision: number;
  readonly record: number;
  readonly time: number;
}

export interface RevisionAtTime {
  /** 0 if there was none. */
  readonly revision: number;
  /** The jump because of which another revision may be the right one. */
  readonly doubt?: ClockJump | undefined;
}

/**
 * `revisions` are oldest first. Example in days: the clock jumps from 10 to 375, and from 377 to 12. A revision of day 376
 * counts as day 11, and answers for days 10 to 12 are in doubt. If only the second jump is known, that revision counts
 * as day 12, and every answer that borders on it is in doubt.
 */
export function revisionAtTime(revisions: readonly TimedRevision[], time: number, clock: ClockHistory): RevisionAtTime {
  const { excursions, single } = pairJumps(clock.jumps);
  const corrected = revisions.map((each) => withoutExcursions(each, excursions));
  const found = corrected.filter((each) => likelyTime(each, single, time, clock) <= time).at(-1);
  const revision = found?.revision ?? 0;
  const next = corrected.find((each) => each.revision > revision);
  const neighbours = [found, next].filter((each) => each !== undefined);
  const asRecorded = revisions.filter((each) => each.time <= time).at(-1);

  const isAffected = (excursion: Excursion): boolean => {
    const isMeanwhile = excursion.start.from <= time && time <= excursion.end.to;
    if (!isMeanwhile && (asRecorded?.revision ?? 0) === revision) return false;
    return [...neighbours, asRecorded].some((each) => each !== undefined && isDuring(each, excursion));
  };
  const isAmbiguous = (jump: ClockJump): boolean =>
    sizeOf(jump) > 0
      ? jump.from <= time && time < jump.to
      : neighbours.some((each) => overlaps(each, jump, clock.accepted));
  return { revision, doubt: excursions.find(isAffected)?.end ?? single.find(isAmbiguous) };
}

function isDuring({ record }: TimedRevision, { start, end }: Excursion): boolean {
  return start.record < record && record <= end.record;
}

function withoutExcursions(revision: TimedRevision, excursions: readonly Excursion[]): TimedRevision {
  const around = excursions.filter((each) => isDuring(revision, each));
  return { ...revision, time: around.reduce((time, { end }) => time + sizeOf(end), revision.time) };
}

/** A clock that was set back is taken to be right now, unless the question is about its future. */
function likelyTime(revision: TimedRevision, jumps: readonly ClockJump[], asked: number, clock: ClockHistory): number {
  let { time } = revision;
  for (const jump of jumps.filter((each) => sizeOf(each) < 0)) {
    const isRightNow = asked <= clock.now + TOLERANCE_MS || jump.record <= clock.accepted;
    const isEarlier = revision.record <= jump.record;
    if (isRightNow && isEarlier) time = Math.min(time, jump.to);
    if (!isRightNow && !isEarlier) time -= sizeOf(jump);
  }
  return time;
}

/** Whether the revision has a time that the clock showed both before and after it was set back. */
function overlaps({ record, time }: TimedRevision, jump: ClockJump, accepted: number): boolean {
  return record <= jump.record ? time > jump.to : time < jump.from && jump.record > accepted;
}
