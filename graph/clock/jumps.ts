/** What is known about the server's clock. Times are epoch milliseconds, as the clock showed them. */

/** A smaller difference is not a jump. */
export const TOLERANCE_MS = 10_000;

export interface ClockJump {
  /**
   * `step`: the clock was set. `downtime`: no server ran, so the time may or may not have passed. `inherited`: the
   * journal was ahead when the clock was first watched, and the step that caused it is unknown.
   */
  readonly kind: "step" | "downtime" | "inherited";
  /** The newest journal record before it. */
  readonly record: number;
  readonly from: number;
  readonly to: number;
}

export interface ClockHistory {
  readonly now: number;
  /** Oldest first. */
  readonly jumps: readonly ClockJump[];
  /** The newest record when an administrator last confirmed that the clock is right; 0 if none has. */
  readonly accepted: number;
}

type Interval = Pick<ClockJump, "from" | "to">;

/** Negative if the clock went back. */
export function sizeOf({ from, to }: Interval): number {
  return to - from;
}

/** Whether it goes at least half of the way back. Sizes are inexact, because a jump at a start includes the downtime. */
export function reverses(jump: Interval, other: Interval): boolean {
  return sizeOf(jump) / sizeOf(other) <= -0.5;
}

export function isSetting({ kind }: ClockJump): boolean {
  return kind !== "downtime";
}
