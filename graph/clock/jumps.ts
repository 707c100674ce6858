/** What is known about the server's clock. Times are epoch milliseconds, as the clock showed them. */

/** A smaller difference is not a jump. */
export const TOLERANCE_MS = 10_000;

export interface ClockJump {
  /**
   * `step`: the clock was set. `downtime`: the uptime does not cover it, so the time may or may not have passed.
   * `inherited`: the journal was ahead when the clock was first watched, and the step that caused it is unknown.
   */
  readonly kind: "step" | "downtime" | "inherited";
  /** The newest journal record before it. */
  readonly record: number;
  readonly from: number;
  readonly to: number;
  /** The uptime gave `from`, so the size includes no downtime. */
  readonly isMeasured?: true;
  /** An administrator has confirmed the clock since. */
  readonly isAccepted?: true;
}

export interface ClockHistory {
  readonly now: number;
  /** Oldest first. */
  readonly jumps: readonly ClockJump[];
  /** The newest record when an administrator last confirmed that the clock is right; 0 if none has. */
  readonly accepted: number;
}

/** The clock was wrong between two jumps. */
export interface Excursion {
  readonly start: ClockJump;
  readonly end: ClockJump;
}

type Interval = Pick<ClockJump, "from" | "to">;

/** Negative if the clock went back. */
export function sizeOf({ from, to }: Interval): number {
  return to - from;
}

export function totalOf(jumps: readonly ClockJump[]): number {
  return jumps.reduce((sum, jump) => sum + sizeOf(jump), 0);
}

/** Whether it goes at least half of the way back. Sizes are inexact, because a jump at a start includes the downtime. */
export function reverses(jump: Interval, other: Interval): boolean {
  return sizeOf(jump) / sizeOf(other) <= -0.5;
}

export function isSetting({ kind }: ClockJump): boolean {
  return kind !== "downtime";
}

/** Pairs each jump with its correction. `single` omits downtime. */
export function pairJumps(jumps: readonly ClockJump[]): {
  excursions: readonly Excursion[];
  single: readonly ClockJump[];
} {
  const excursions: Excursion[] = [];
  const open = new Set<ClockJump>();
  for (const end of jumps) {
    const start = isSetting(end) ? [...open].reverse().find((each) => isCorrection(end, each)) : undefined;
    if (start === undefined) open.add(end);
    else {
      open.delete(start);
      excursions.push({ start, end });
    }
  }
  return { excursions, single: [...open].filter(isSetting) };
}

function isCorrection(end: ClockJump, start: ClockJump): boolean {
  return reverses(end, start) && reverses(start, end) && end.to >= start.from - TOLERANCE_MS;
}
