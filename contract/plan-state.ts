/** States of a plan and outcomes of a device: the same words in CLI, API, journal and Temporal. */
import type { PathDifference } from "../plan/apply/differences.ts";
import type { TestReport } from "../plan/device-test/report.ts";
import type { ReasonFacts } from "../plan/review/reason.ts";
import type { StateReport } from "../plan/state/state-report.ts";
import type { ContactFailure } from "./failure.ts";

export const PlanState = {
  planning: "planning",
  waiting: "waiting",
  held: "held",
  applying: "applying",
  applied: "applied",
  partial: "partial",
  aborted: "aborted",
  stale: "stale",
  rejected: "rejected",
  withdrawn: "withdrawn",
  expired: "expired",
  cancelled: "cancelled",
  failed: "failed",
} as const;
export type PlanState = (typeof PlanState)[keyof typeof PlanState];

/** A plan in one of these states never changes again (a per-device `partial` may be retried device by device). */
export const FINAL_PLAN_STATES: ReadonlySet<PlanState> = new Set([
  PlanState.applied,
  PlanState.partial,
  PlanState.aborted,
  PlanState.stale,
  PlanState.rejected,
  PlanState.withdrawn,
  PlanState.expired,
  PlanState.cancelled,
  PlanState.failed,
]);

export const OPEN_PLAN_STATES: readonly PlanState[] = Object.values(PlanState).filter(
  (state) => !FINAL_PLAN_STATES.has(state),
);

/** For people, who know a held plan as a scheduled change. */
export function stateWord(state: PlanState): string {
  return state === PlanState.held ? "scheduled" : state;
}

export const DEVICE_OUTCOME_KINDS = [
  "applied",
  "not-applied",
  "rolled-back",
  "compensated",
  "compensation-refused",
  "unknown",
] as const;
export type DeviceOutcomeKind = (typeof DEVICE_OUTCOME_KINDS)[number];

export interface DeviceOutcome {
  readonly device: string;
  readonly kind: DeviceOutcomeKind;
  /** One line for people: why, or what differs. */
  readonly message: string | undefined;
  /** Why the change was not applied. Absent in the outcomes of earlier versions. */
  readonly reason?: ReasonFacts | undefined;
  /** Why the last contact with the device failed. It is newer than `observation`. Only the journal has it. */
  readonly failureType?: ContactFailure | undefined;
  /** Digest of the observation that shows it, where there is one. */
  readonly observation: string | undefined;
  /** Paths whose value on the device differs from the planned one, cut to a page. */
  readonly differences: readonly PathDifference[];
  /** The commands that were sent to a CLI device to undo the change. Only the journal has them. */
  readonly undo?: readonly string[] | undefined;
  /** Digest of a ShownDocument, if a CLI device failed verification. Only the journal has it. */
  readonly shown?: string | undefined;
  /** Warnings of the device, and of Tenure about it: not saved, unguarded write, out-of-band change rolled back. */
  readonly warnings?: readonly string[] | undefined;
  /** The device rejected the content of the change, and would reject a retry. */
  readonly rejected?: true | undefined;
  /** The transaction that has already journalled this outcome. */
  readonly transaction?: string | undefined;
  /** Operational state before and after, of the device and of witnesses. Only the journal has it. */
  readonly state?: readonly StateReport[] | undefined;
  /** Digest of the state that the other health checks compare with. Only the journal has it. */
  readonly baseline?: string | undefined;
  /** Of a device test. */
  readonly test?: TestReport | undefined;
}

export type { PathDifference };
export type { DevicePlanDirection, PlanDirection, TransactionPolicy } from "../plan/documents/plan-document.ts";
