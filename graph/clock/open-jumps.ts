/** Which jumps of the clock still matter. */
import { DAY_MS } from "../documents/retained-files.ts";
import { type ClockHistory, type ClockJump, isSetting, pairJumps, sizeOf, totalOf } from "./jumps.ts";

/** A time service makes smaller steps, as after the migration of a virtual machine. */
const REPORTED_FROM_MS = 5 * 60_000;
/** A paused virtual machine looks the same as a wrong clock, and no correction follows. */
const REPORTED_FOR_MS = 7 * DAY_MS;
/** Longer than every age that `earliestReading` is asked for, except that of running versions. */
const KEPT_FOR_MS = 365 * DAY_MS;

/**
 * How far the clock was set forward lately, or 0. Examples of steps in hours:
 *
 *     +9        9
 *     +9  -6    3: corrected in part
 *     -9  +9    0: the correction of a clock that was behind
 */
export function forwardJumpMs(clock: ClockHistory): number {
  const recent = jumpsWithin(REPORTED_FOR_MS, clock);
  if (![...recent].some(isSetting)) return 0;
  const steps = countedSteps(clock.jumps.filter(({ isAccepted }) => isAccepted !== true));
  const forward = Math.min(totalOf(steps), totalOf(steps.filter((step) => recent.has(step))));
  return forward > REPORTED_FROM_MS ? forward : 0;
}

/** An unmeasured jump includes downtime. So it is no evidence of a step forward, and its correction counts as exact. */
function countedSteps(jumps: readonly ClockJump[]): readonly ClockJump[] {
  const { excursions, single } = pairJumps(jumps);
  const exact = excursions.filter(({ start, end }) => start.isMeasured === true && end.isMeasured === true);
  const certain = single.filter((jump) => jump.isMeasured === true || sizeOf(jump) < 0);
  return [...exact.flatMap(({ start, end }) => [start, end]), ...certain];
}

/**
 * The jumps that affect a retention period, the history from `oldest` on, or the running versions from a time on. A jump
 * stays as long as its correction.
 */
export function neededJumps(
  clock: ClockHistory,
  oldest: { readonly record: number; readonly time: string },
  earliestVersion = Infinity,
): readonly ClockJump[] {
  const needed = jumpsWithin(KEPT_FOR_MS, clock);
  const { excursions, single } = pairJumps(clock.jumps);
  for (const jump of clock.jumps)
    if (jump.record >= oldest.record || Math.max(jump.from, jump.to) >= earliestVersion) needed.add(jump);
  // The clock showed these times twice, so `--at` is still in doubt about them.
  for (const jump of single) if (jump.from > Date.parse(oldest.time)) needed.add(jump);
  for (const { start, end } of excursions) if (needed.has(end)) needed.add(start);
  return clock.jumps.filter((jump) => needed.has(jump));
}

/** Only the time between jumps counts as age. */
function jumpsWithin(ageMs: number, { now, jumps }: ClockHistory): Set<ClockJump> {
  const found = new Set<ClockJump>();
  let time = now;
  let age = 0;
  for (const jump of [...jumps].reverse()) {
    age += Math.max(0, time - jump.to);
    if (age >= ageMs) break;
    found.add(jump);
    time = jump.from;
  }
  return found;
}
