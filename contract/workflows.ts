/** Inputs and results of the workflows. Configuration never travels here: only ids, digests and counts. */
import type { CheckOptions } from "../analysis/health/assign-checks.ts";
import type { ScopedRole } from "../model/scoped-roles.ts";
import type { DeviceOutcome, PlanDirection, PlanState, TransactionPolicy } from "./plan-state.ts";
import type { TransactionTiming } from "./workflows/transaction.ts";
import type { List } from "./list.ts";
import type { RolloutRequest } from "../plan/rollout/rollout.ts";
import type { TestTerms } from "../plan/device-test/terms.ts";
import type { StepLink } from "../plan/procedure/steps.ts";
import type { PutCommit } from "./commit.ts";
import type { RequestedWindow } from "../plan/approval/requested-window.ts";

/** Names under which workflows are registered. */
export const WorkflowName = {
  addDevice: "addDevice",
  addDevices: "addDevices",
  probeDevice: "probeDevice",
  importDevices: "importDevices",
  discoverDevices: "discoverDevices",
  pullFiles: "pullFiles",
  checkDrift: "checkDrift",
  watchDrift: "watchDrift",
  readState: "readState",
  changeService: "changeService",
  planAndApply: "planAndApply",
  applyTransaction: "applyTransaction",
  recoverTransaction: "recoverTransaction",
  saveDevice: "saveDevice",
  readDevices: "readDevices",
  rollOut: "rollOut",
  runUpkeep: "runUpkeep",
  previewProcedure: "previewProcedure",
  runProcedure: "runProcedure",
  deliverChange: "deliverChange",
} as const;

/** Workflow ids are made of business ids, so that the same submission cannot run twice. */
export const workflowId = {
  addDevice: (deviceId: string) => `device/${deviceId}`,
  addDevices: (submission: string) => `inventory/${submission}`,
  probeDevice: (id: string) => `probe/${id}`,
  importDevices: (submission: string) => `import/${submission}`,
  discoverDevices: (submission: string) => `discovery/${submission}`,
  pullFiles: (submission: string) => `pull/${submission}`,
  checkDrift: (submission: string) => `drift/${submission}`,
  /** Also the id of its schedule. Temporal appends the time of each round. */
  watchDrift: (name: string) => `watch/${name}`,
  readState: (submission: string) => `state/${submission}`,
  /** A run of `readState` for `tenure exec`. */
  exec: (submission: string) => `exec/${submission}`,
  changeService: (submission: string) => `change/${submission}`,
  planAndApply: (plan: string) => `plan/${plan}`,
  applyTransaction: (transaction: string) => `apply/${transaction}`,
  saveDevice: (deviceId: string, cause: string) => `save/${deviceId}/${cause}`,
  recoverTransaction: (transaction: string) => `recover/${transaction}`,
  readDevices: (kind: string, id: string) => `read/${kind}/${id}`,
  runUpkeep: (task: string) => `schedule/${task}`,
  previewProcedure: (plan: string) => `preview/${plan}`,
  runProcedure: (plan: string) => `procedure/${plan}`,
  deliverChange: (change: string) => `deliver/${change}`,
  rollOut: (attempt: string) => `rollout/${attempt}`,
} as const;

/** A decision is never reversed, so each attempt at a plan has transactions of its own. */
export function attemptId({
  plan,
  retry,
}: {
  readonly plan: string;
  readonly retry?: Pick<PlanRetry, "id"> | undefined;
}): string {
  return retry === undefined ? plan : `${plan}/${retry.id}`;
}

/** What a change is made of. Its plan stores it, and every later plan of the change compiles it again. */
export type Submission = SubmissionContent & {
  /** `auth.secretRefs` applies even without users, because a browser asked. */
  readonly limitsSecretRefs?: true | undefined;
};

type SubmissionContent =
  /** Digest of a SubmissionDocument. With `adopt`, it is refused if a device would change. */
  | {
      readonly kind: "put";
      readonly document: string;
      readonly adopt?: true;
      readonly commit?: PutCommit | undefined;
      /** Its files come from a directory of unknown age. It is refused if it may undo a commit. */
      readonly isUncommitted?: true;
      /** The command that repeats it with `--expect-loss` or `--expect-gain`, if its own takes neither. */
      readonly statingCommand?: string;
    }
  /** With `keep`, the service's configuration stays. */
  | { readonly kind: "remove"; readonly service: string; readonly keep?: true }
  | { readonly kind: "remove-definition"; readonly definition: string }
  /** Device ids. */
  | { readonly kind: "decommission"; readonly devices: readonly string[] }
  /** Digest of an EditDocument. */
  | { readonly kind: "edit"; readonly document: string }
  /** Configuration, links, instances and definitions of revision `to`; of these devices (ids), or of all. */
  | { readonly kind: "rollback"; readonly to: number; readonly devices: readonly string[] | "all" }
  /** The inverse of an applied plan, on top of the current desired state. */
  | { readonly kind: "revert"; readonly plan: string };

/** The author's words about a plan. They are not part of its digest. */
export interface PlanLabel {
  readonly title?: string | undefined;
  readonly comment?: string | undefined;
}

export interface PlanOptions extends CheckOptions, PlanLabel {
  /** Tenure made the title, which may quote configuration. */
  readonly isTitleDerived?: true | undefined;
  readonly policy: TransactionPolicy;
  readonly includeDrift: "include" | "leave";
  readonly unrelated: "refuse" | "allow";
  /** The default state check. `way-back`: the plan undoes another. Absent in the requests of releases up to 0.30, which have none. */
  readonly stateCheck?: "run" | "skip" | "way-back" | undefined;
  /** A later step of its procedure reverts it. */
  readonly isDrain?: true | undefined;
  /** Permits management-path operations on devices without automatic rollback. */
  readonly managementPath?: "allow" | undefined;
  /** Allows CLI lines without a known undo on a `direct` device. */
  readonly unmatchedLines?: "allow" | undefined;
  /** Reference to the credentials that the written devices accept after the change. */
  readonly nextCredentials?: string | undefined;
  /** The reverted plan, if it switched credentials. */
  readonly revertsCredentialsOf?: string | undefined;
  /** Paths of unmanaged nodes that the plan may delete. */
  readonly allowDeleteUnmanaged?: readonly string[] | undefined;
  readonly rollout?: RolloutRequest | undefined;
  readonly window?: RequestedWindow | undefined;
  /** Digest of the proposal that a refreshed plan completes. The checks of its services still run. */
  readonly completes?: string | undefined;
  /** The plan sends the change of this revision, which is committed, to one device that lacks it. */
  readonly late?: { readonly device: string; readonly revision: number } | undefined;
  /** The agent that proposed the change. */
  readonly agent?: string | undefined;
  /** Set: the plan is a device test. */
  readonly test?: TestTerms | undefined;
  /** Set: the plan is the preview of a step. `base` is the digest of the preview before it, whose result it assumes. */
  readonly preview?: { readonly base?: string | undefined } | undefined;
  /** Set: the plan carries out a step of a running procedure. */
  readonly step?: StepLink | undefined;
}

/** The earlier plan that a new one replaces or reverts. */
export interface PlanLink {
  readonly plan: string;
  readonly kind: "refresh" | "revert";
  /** Tenure made the plan, so that the approvals of the earlier one can carry over. */
  readonly isAutomatic?: true | undefined;
}

/** Another attempt at a stored plan, under its existing approvals. */
export interface PlanRetry {
  /** Makes the ids of its transactions unique. */
  readonly id: string;
  readonly actor: string;
  readonly waitForDevicesMs: number | undefined;
  /** A stopped procedure takes its way back. */
  readonly back?: true | undefined;
}

export interface ChangeServiceInput {
  readonly submissionId: string;
  readonly plan: string;
  readonly submission: Submission;
  readonly actor: string;
  /** The actor's roles, if they are limited to selectors. */
  readonly scope?: readonly ScopedRole[] | undefined;
  readonly mode: "plan" | "preview" | "record";
  readonly options: PlanOptions;
  /** Undefined: `DEFAULT_TIMING`. */
  readonly timing: TransactionTiming | undefined;
  readonly follows?: PlanLink | undefined;
  /** The setting `transaction.maxDevices`. */
  readonly maxDevices?: number | undefined;
  /** A preview also reads the devices and stores a plan's documents. It opens no plan. */
  readonly draft?: true | undefined;
}
export interface ChangeServiceResult {
  readonly proposal: string;
  /** Undefined for a preview, a record, and a rollback that finds everything as it was. */
  readonly plan: PlanResult | undefined;
  /** Set under `record`. */
  readonly revision: number | undefined;
  /** Of a draft: the digest of its header. */
  readonly draft?: string;
  /** Of a draft: the digest of its PlanContents. Releases up to 0.26 omit it. */
  readonly draftContents?: string | undefined;
}

export type PlanSource =
  /** A proposal: its document, its revision body, and the devices it touches. */
  | {
      readonly kind: "change";
      readonly proposal: string;
      /** Undefined: desired state stays as it is. */
      readonly body: string | undefined;
      readonly devices: List<string>;
      /** Lock keys of the instances and definitions that the body writes or was compiled from. */
      readonly keys: readonly string[];
      /** Kept with the plan, so that a refresh can compile it again. */
      readonly submission?: Submission | undefined;
      /** Present if only a repair needs some devices. If one cannot be read, the submission is compiled again with this. */
      readonly recompile?: Pick<ChangeServiceInput, "submissionId" | "scope">;
    }
  | {
      readonly kind: "drift";
      readonly direction: "enforce" | "accept";
      readonly devices: List<string>;
      readonly paths: readonly string[];
    }
  | {
      readonly kind: "procedure";
      /** Digest of the ProcedureRequest. */
      readonly request: string;
      /** Those that are known before its steps are compiled. */
      readonly devices: List<string>;
      /** As in `ChangeServiceInput`. */
      readonly scope?: readonly ScopedRole[] | undefined;
      readonly maxDevices?: number | undefined;
    }
  /** The goal file (its digest) that a host is to have. The host fetches it: no device is read or written. */
  | { readonly kind: "host"; readonly host: string; readonly goal: string; readonly devices: readonly [] };

export interface PlanAndApplyInput {
  readonly plan: string;
  readonly actor: string;
  readonly source: PlanSource;
  readonly options: PlanOptions;
  readonly timing: TransactionTiming;
  readonly follows?: PlanLink | undefined;
  /** Set: skip planning and approval, and apply the stored plan to `source.devices`. */
  readonly retry?: PlanRetry | undefined;
  /** Set: the plan is stored and waits, and Temporal has lost its workflow. */
  readonly resumes?: true | undefined;
  /** Of a step of a procedure: the ids of the drained devices to check just before its transaction. */
  readonly drained?: List<string> | undefined;
}
export interface PlanResult {
  readonly plan: string;
  readonly digest: string | undefined;
  readonly direction: PlanDirection;
  readonly state: PlanState;
  readonly revision: number | undefined;
  /** Of a large plan, the first few hundred, failures first. The journal has all. */
  readonly outcomes: readonly DeviceOutcome[];
}

/** Default of the setting `transaction.maxDevices`. */
export const DEFAULT_MAX_DEVICES = 500;

/** Why a plan of this size is refused; undefined if it is not. */
export function sizeRefusal(policy: TransactionPolicy, devices: number, maxDevices: number): string | undefined {
  if (policy === "per-device" || devices <= maxDevices) return undefined;
  return `an all-or-nothing plan of ${devices} devices exceeds transaction.maxDevices (${maxDevices}) in config.yaml; plan fewer devices, or use --policy per-device`;
}
