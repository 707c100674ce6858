/**
 * Names and arguments of updates, signals and queries of `planAndApply` and `applyTransaction`. An update and a signal
 * share the name `approve`: one code path serves the API and a plain Temporal client with a proof.
 */
import type { DeviceOutcome, PlanState } from "./plan-state.ts";
import type { DecisionSource } from "./decision-source.ts";

export const Message = {
  approve: "approve",
  reject: "reject",
  withdraw: "withdraw",
  apply: "apply",
  cancel: "cancel",
  progress: "progress",
} as const;

/** A person's yes. It binds (plan id, digest). */
export interface ApproveArgs extends DecisionSource {
  readonly digest: string;
  readonly approver: string;
  readonly comment: string | undefined;
  /** Approve now, apply at `plan apply`. */
  readonly hold: "hold" | "start";
  /** Maintenance window, in epoch milliseconds. */
  readonly at?: number | undefined;
  readonly until?: number | undefined;
  /** Absent only in a message of 0.30 that is still on its way, and that is for one exact plan. */
  readonly change?: true | undefined;
  /** It repeats the approver's approval of the plan before, whose window counts instead. */
  readonly isCarried?: true | undefined;
  /** How long to wait for paused or unreachable devices before preflight. */
  readonly waitForDevicesMs?: number | undefined;
}

/** The approval signal as a plain Temporal client sends it. The workflow gets the `ApproveArgs` in its proof. */
export interface ApprovalSignal extends Pick<ApproveArgs, "digest" | "approver" | "hold"> {
  readonly proof: string;
}

export interface DecisionArgs extends DecisionSource {
  readonly actor: string;
  readonly comment: string | undefined;
  /** Of a withdrawal: the id of the plan that was made in its place. */
  readonly replacedBy?: string | undefined;
  /** Of a withdrawal: a person gives the change up, so the plan ends as cancelled. */
  readonly isCancel?: true | undefined;
}

export interface ApplyArgs extends DecisionArgs {
  readonly waitForDevicesMs?: number | undefined;
}

export type MessageAnswer =
  | { readonly kind: "accepted"; readonly state: PlanState }
  | { readonly kind: "refused"; readonly code: string; readonly message: string };

export const DEVICE_PHASES = [
  "waiting",
  "checking",
  "preparing",
  "prepared",
  "verifying",
  "writing",
  "health-check",
  "compensating",
  "saving",
  "confirming",
  "cancelling",
  "settling",
  "done",
] as const;
export type DevicePhase = (typeof DEVICE_PHASES)[number];

export interface PlanProgress {
  readonly plan: string;
  readonly state: PlanState;
  readonly digest: string | undefined;
  /** What is being waited for, in one line. */
  readonly waitingFor: string | undefined;
  /** `waitingFor` only counts the plan's own transactions. */
  readonly waitsOnlyForItself?: boolean;
  /** Ids of the transactions that are running. */
  readonly transactions?: readonly string[];
  /** Id of the running rollout workflow, whose own query has the devices in progress. */
  readonly rollout?: string | undefined;
  /** Of a large plan, only the first. */
  readonly devices: readonly {
    readonly device: string;
    readonly phase: DevicePhase;
    readonly outcome: DeviceOutcome | undefined;
    /** Why it is asked again. */
    readonly trouble?: string | undefined;
  }[];
}

export interface TransactionProgress {
  readonly transaction: string;
  readonly decided: "confirm" | "abort" | undefined;
  readonly devices: PlanProgress["devices"];
}
