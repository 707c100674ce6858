/** Inputs and results of transactions. */
import type { DeviceOutcome, PlanDirection } from "../plan-state.ts";
import type { TestFindings } from "../../plan/device-test/report.ts";
import type { Reason } from "../../plan/review/reason.ts";

/** Milliseconds. The window is the confirm time-out of a prepared device, the reserve what is kept back to confirm in. */
export interface TransactionTiming {
  readonly confirmWindowMs: number;
  readonly reserveMs: number;
  /** Time after which a silent worker counts as dead. Default: 10 s. */
  readonly heartbeatMs?: number | undefined;
  /** The team's time zone, for the deadlines in messages. Default: UTC. */
  readonly zone?: string | undefined;
}
export const DEFAULT_TIMING: TransactionTiming = { confirmWindowMs: 600_000, reserveMs: 120_000 };

export interface TransactionDevice {
  /** Device id. */
  readonly device: string;
  readonly section: string;
  /** 0: nothing is written; the device only has to stand where the plan saw it. */
  readonly operations: number;
}
export interface ApplyTransactionInput {
  /** Never reused: a retry of a plan is a new transaction. */
  readonly transaction: string;
  readonly plan: string;
  readonly digest: string;
  readonly actor: string;
  /** What the revision is for, where there is a body. */
  readonly direction: PlanDirection;
  readonly devices: readonly TransactionDevice[];
  /** Lock keys beside those of the devices and the body, such as that of a Git origin. */
  readonly keys: readonly string[];
  /** Revision body that becomes desired state at the decision; undefined when none does. */
  readonly body: string | undefined;
  readonly unrelated: "refuse" | "allow";
  /** Id of the rollout workflow that runs it. Absent: it has a workflow of its own. */
  readonly host?: string | undefined;
  readonly timing: TransactionTiming;
  /** Set for the transactions of a device test, which always abort. */
  readonly test?: TestRound | undefined;
  /** The spare port of a device test. */
  readonly testPort?: string | undefined;
}
export type TestRound = "walk" | "rollback" | "confirm";
export interface ApplyTransactionResult {
  /** Of a round of a device test. */
  readonly findings?: readonly TestFindings[];
  readonly kind: "applied" | "partial" | "aborted" | "stale" | "cancelled" | "expired";
  readonly revision: number | undefined;
  readonly outcomes: readonly DeviceOutcome[];
  /** Why nothing was done, in one line, for stale, aborted and cancelled. */
  readonly reason: string | undefined;
  /** `reason` as data. Absent in the histories of earlier versions. */
  readonly causes?: readonly Reason[] | undefined;
}

export interface RecoverTransactionInput extends Pick<ApplyTransactionInput, "transaction" | "plan" | "timing"> {
  /** Counts the runs of the workflow; the pause between them grows with it. */
  readonly round?: number;
}

/** Signal to a transaction or its recovery: try unresolved devices again now. */
export const RESOLVE_SIGNAL = "resolve";

export interface SaveDeviceInput {
  /** Device id. */
  readonly device: string;
  /** `retry`: a save has just failed; try again several times, with growing pauses. `due`: one immediate attempt for a transaction. */
  readonly mode: "once" | "retry" | "due";
  /** A device test saves the restored configuration. */
  readonly isTest?: boolean;
  /** The plan of that test, whose review has listed the drift that is saved too. */
  readonly plan?: string;
}
