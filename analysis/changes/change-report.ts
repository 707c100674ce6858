/** The report of a period: each write to a device, each out-of-band change and its acceptance. Times are ISO 8601, UTC. */

export const REPORT_OUTCOMES = [
  "applied",
  "not-saved",
  "tested",
  "rolled-back",
  "not-applied",
  "undo-failed",
  "unknown",
  "applying",
  "out-of-band",
  "accepted",
] as const;
export type ReportOutcome = (typeof REPORT_OUTCOMES)[number];

export const GAP_CODES = [
  "cut-off",
  "pruned",
  "data-lost",
  "clock-set",
  "versions-expired",
  "versions-damaged",
  "reads-missed",
  "not-read",
  "old-read",
  "found-later",
] as const;

export interface ReportRow {
  readonly time: string;
  readonly devices: readonly string[];
  readonly outcome: ReportOutcome;
  readonly detail?: string | undefined;
  readonly title: string;
  readonly ticket?: string | undefined;
  readonly author?: string | undefined;
  readonly plannedAgainBy?: string | undefined;
  readonly agent?: string | undefined;
  readonly approvers: readonly string[];
  /** The approvers whose names Tenure did not verify. */
  readonly unverified?: readonly string[] | undefined;
  readonly change?: string | undefined;
  readonly reverts?: string | undefined;
  readonly revertedBy?: string | undefined;
  readonly plan?: string | undefined;
  readonly commit?: string | undefined;
  readonly pullRequest?: string | undefined;
  readonly version?: number | undefined;
}

/** A reason why rows may be missing. */
export interface ReportGap {
  readonly code: (typeof GAP_CODES)[number];
  readonly message: string;
}

export interface DeviceRead {
  readonly device: string;
  readonly time: string;
}

export interface ChangeReport {
  readonly since: string;
  readonly until: string;
  readonly selector?: string | undefined;
  /** Oldest first. */
  readonly rows: readonly ReportRow[];
  readonly gaps: readonly ReportGap[];
  readonly newestFirstRead?: DeviceRead | undefined;
  readonly oldestRead?: DeviceRead | undefined;
}
