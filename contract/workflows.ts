/** Inputs and results of the workflows. Configuration never travels here: only ids, digests and counts. */
import type { DeviceOutcome, PlanDirection, PlanState, TransactionPolicy } from "./plan-state.ts";
import type { TransactionTiming } from "./workflows/transaction.ts";

/** Names under which workflows are registered. */
export const WorkflowName = {
  addDevice: "addDevice",
  importDevices: "importDevices",
  checkDrift: "checkDrift",
  changeService: "changeService",
  planAndApply: "planAndApply",
  applyTransaction: "applyTransaction",
  recoverTransaction: "recoverTransaction",
} as const;

/** Workflow ids are made of business ids, so that the same submission cannot run twice. */
export const workflowId = {
  addDevice: (deviceId: string) => `device/${deviceId}`,
  importDevices: (submission: string) => `import/${submission}`,
  checkDrift: (submission: string) => `drift/${submission}`,
  changeService: (submission: string) => `change/${submission}`,
  planAndApply: (plan: string) => `plan/${plan}`,
  applyTransaction: (transaction: string) => `apply/${transaction}`,
  recoverTransaction: (transaction: string) => `recover/${transaction}`,
} as const;

/** What a change is made of. */
export type Submission =
  | { readonly kind: "put" /** Digest of a SubmissionDocument. */; readonly document: string }
  | { readonly kind: "remove"; readonly service: string }
  /** Configuration, links, instances and definitions of revision `to`; of these devices (ids), or of all. */
  | { readonly kind: "rollback"; readonly to: number; readonly devices: readonly string[] | "all" };

export interface PlanOptions {
  readonly policy: TransactionPolicy;
  readonly includeDrift: "include" | "leave";
  readonly unrelated: "refuse" | "allow";
}

export interface ChangeServiceInput {
  readonly submissionId: string;
  readonly plan: string;
  readonly submission: Submission;
  readonly actor: string;
  readonly mode: "plan" | "preview" | "record";
  readonly options: PlanOptions;
  /** Undefined: `DEFAULT_TIMING`. */
  readonly timing: TransactionTiming | undefined;
}
export interface ChangeServiceResult {
  readonly proposal: string;
  /** Undefined for a preview, a record, and a rollback that finds everything as it was. */
  readonly plan: PlanResult | undefined;
  /** Set under `record`. */
  readonly revision: number | undefined;
}

export type PlanSource =
  /** A proposal: its document, its revision body, and the devices it touches. */
  | {
      readonly kind: "change";
      readonly proposal: string;
      /** Undefined: desired state stays as it is. */
      readonly body: string | undefined;
      readonly devices: readonly string[];
      /** Lock keys of the instances and definitions that the body writes or was compiled from. */
      readonly keys: readonly string[];
    }
  | {
      readonly kind: "drift";
      readonly direction: "enforce" | "accept";
      readonly devices: readonly string[];
      readonly paths: readonly string[];
    }
  /** The goal file (its digest) that a host is to have. The host fetches it: no device is read or written. */
  | { readonly kind: "host"; readonly host: string; readonly goal: string; readonly devices: readonly [] };

export interface PlanAndApplyInput {
  readonly plan: string;
  readonly actor: string;
  readonly source: PlanSource;
  readonly options: PlanOptions;
  readonly timing: TransactionTiming;
}
export interface PlanResult {
  readonly plan: string;
  readonly digest: string | undefined;
  readonly direction: PlanDirection;
  readonly state: PlanState;
  readonly revision: number | undefined;
  readonly outcomes: readonly DeviceOutcome[];
}

/** Default of the setting `transaction.maxDevices`. */
export const DEFAULT_MAX_DEVICES = 500;
