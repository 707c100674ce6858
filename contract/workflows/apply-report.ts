/** The facts about a plan that Temporal's UI shows. No decision depends on them. */
import type { RolloutCounts } from "../../plan/rollout/rollout.ts";

export interface PlanCaption {
  readonly title: string | undefined;
  /** As the console shows it: `anna via ci`. */
  readonly author: string;
}

/** Part of the input of a plan's child workflow. */
export interface Captioned {
  /** Set: the child reports to the plan. Plans of release 0.11.3 and earlier did not set it. */
  readonly caption?: PlanCaption | undefined;
}

export interface AttemptFailure {
  /** Such as `prepare`. */
  readonly step: string;
  readonly attempt: number;
  readonly reason: string;
}

export interface ShownDevice {
  readonly device: string;
  readonly name: string;
  /** Its phase, or the kind of its outcome. */
  readonly status: string;
  readonly standing: "retrying" | "failed" | "active" | "applied";
  /** The latest one, even if a later attempt succeeded. */
  readonly failure?: AttemptFailure | undefined;
  /** Of its outcome. */
  readonly message?: string | undefined;
}

/** Its reasons and messages are never shown. A change in them sends a report, so open workflows need them to replay. */
export interface ApplyReport {
  readonly counts: RolloutCounts;
  readonly retrying: number;
  readonly step?: string | undefined;
  readonly waitingFor?: string | undefined;
  readonly reason?: string | undefined;
  /** Those that most need attention. */
  readonly devices: readonly ShownDevice[];
}

/** Carries an ApplyReport from a transaction or rollout to its plan. */
export const APPLY_REPORT_SIGNAL = "progressReport";
