/**
 * What the HTTP API of the graph's owner takes and answers (paths below `/v1`). The command line and the console are
 * written against these shapes alone. Members that are `undefined` are absent on the wire.
 */
import type { ResourceCondition } from "../services/resources/conditions.ts";
import type { CheckOptions } from "../services/health/assign-checks.ts";
import type { Diagnostic } from "../model/diagnostic.ts";
import type { Item } from "../model/item.ts";
import type { Value } from "../model/value.ts";
import type { ProtocolText } from "../plan/render/protocol-form.ts";
import type { Evidence, LinkRelation, ServiceLink, ServiceStatus, Setter } from "../services/desired-state.ts";
import type { LockRequest, RevisionCause } from "./activities/transaction.ts";
import type { DevicePhase } from "./messages.ts";
import type { DeviceOutcome, PlanDirection, PlanState, TransactionPolicy } from "./plan-state.ts";
import type { PlanLabel } from "./workflows.ts";
import type { DeviceView } from "./api/devices.ts";
import type { RolloutCounts, RolloutRequest } from "../plan/rollout/rollout.ts";
import type { SubmittedFiles } from "../services/documents/origins.ts";
import type { DevicesRead } from "./workflows/read-progress.ts";
import type { TestTerms } from "../plan/device-test/terms.ts";

/** Header that names the acting person, percent-encoded, until there are users. */
export const ACTOR_HEADER = "x-tenure-actor";
/** The longest that one request waits, in seconds; who wants to wait longer asks again. */
export const MAX_WAIT_SECONDS = 25;

/** Every answer with an error status. Programs match on `code`, never on `message`. */
export interface ApiErrorBody {
  /** The terminal errors of resources; each is also among the diagnostics. */
  readonly conditions?: readonly ResourceCondition[];
  readonly code: string;
  readonly message: string;
  readonly diagnostics?: readonly Diagnostic[] | undefined;
  /** How many diagnostics were left out. */
  readonly omitted?: number | undefined;
  readonly remedy?: string | undefined;
}

/** Work that was started. `run` is the Temporal workflow id, for Temporal's own UI too. */
export interface StartedRun {
  readonly run: string;
}
/** A put, a removal, a rollback or a drift plan on its way to a plan. */
export interface StartedSubmission extends StartedRun {
  readonly warnings?: readonly Diagnostic[];
  readonly submission: string;
  readonly plan: string;
}
/** A step that failed, and is tried again. */
export interface RetriedStep {
  /** An activity, or what is done to whom: `importObservation`, `confirming r1`. */
  readonly step: string;
  /** Of the last failure. */
  readonly message: string;
}
export type RunView<T> =
  | {
      readonly kind: "running";
      readonly run: string;
      readonly retrying: readonly RetriedStep[];
      readonly waitsFor?: string | undefined;
      readonly progress?: DevicesRead | undefined;
    }
  | { readonly kind: "completed"; readonly run: string; readonly result: T }
  | { readonly kind: "failed"; readonly run: string; readonly error: ApiErrorBody };
export type SubmissionView =
  | {
      readonly kind: "running";
      readonly submission: string;
      readonly plan: string;
      readonly retrying: readonly RetriedStep[];
      readonly waitsFor?: string | undefined;
      readonly progress?: DevicesRead | undefined;
    }
  | { readonly kind: "planned"; readonly submission: string; readonly plan: PlanDetail }
  /** A preview, or a record: then with the revision that it became. */
  | {
      readonly kind: "compiled";
      readonly submission: string;
      readonly proposal: string;
      readonly revision: number | undefined;
    }
  | { readonly kind: "failed"; readonly submission: string; readonly plan: string; readonly error: ApiErrorBody };

/** Names or ids; none: all managed devices. */
export interface DevicesRequest {
  readonly devices?: readonly string[] | undefined;
}
export interface ImportRequest extends DevicesRequest {
  readonly mode: "record" | "preview";
  readonly empty: "refuse" | "allow";
}
/** Permissions that every planning request takes. */
export interface PlanPermissions extends CheckOptions, PlanLabel {
  readonly unrelated?: "refuse" | "allow" | undefined;
  readonly managementPath?: "allow" | undefined;
  readonly allowDeleteUnmanaged?: readonly string[] | undefined;
  readonly rollout?: RolloutRequest | undefined;
}
export interface ChangeOptions extends PlanPermissions {
  readonly mode: "plan" | "preview" | "record";
  readonly policy?: TransactionPolicy | undefined;
  readonly includeDrift?: "include" | "leave" | undefined;
  /** Set by the server for a device test; no request has it. */
  readonly test?: TestTerms | undefined;
}
export interface PutServicesRequest extends ChangeOptions, SubmittedFiles {}
export type RemoveServiceRequest = ChangeOptions;
/** Devices by name or id; none: all. */
export interface RollbackRequest extends ChangeOptions, DevicesRequest {
  readonly to: number;
}
export interface CreatePlanRequest extends DevicesRequest, PlanPermissions {
  readonly direction: "enforce" | "accept";
  readonly paths?: readonly string[] | undefined;
  readonly policy?: TransactionPolicy | undefined;
}
export interface ApplyPlanRequest {
  /** A duration such as `15m`. */
  readonly waitForDevices?: string | undefined;
}
/** Without devices: all that failed. */
export interface RetryPlanRequest extends ApplyPlanRequest, DevicesRequest {}
export interface ApprovePlanRequest extends ApplyPlanRequest {
  /** Maintenance window: times with an offset, or durations from now such as `+2h`. */
  readonly at?: string | undefined;
  readonly until?: string | undefined;
  readonly digest: string;
  readonly comment?: string | undefined;
  readonly hold?: "hold" | "start" | undefined;
}
export interface DecidePlanRequest {
  readonly comment?: string | undefined;
}
export interface DecisionAnswer {
  readonly plan: string;
  readonly state: PlanState;
  /** What the plan still waits for: further approvals, or `plan apply`. */
  readonly waitsFor?: string | undefined;
  /** Said at every approval that a policy lets the author give. */
  readonly notice?: string | undefined;
}

export interface HealthView {
  readonly version: string;
  readonly pid: number;
  readonly dataFolder: string;
  readonly revision: number;
  readonly temporal: { readonly address: string; readonly namespace: string; readonly ui: string | undefined };
}

export interface ConditionLine {
  readonly type: string;
  readonly status: "true" | "false" | "unknown";
  readonly reason: string;
  readonly message: string;
  readonly path: string | undefined;
  /** Revision that it was found on. */
  readonly revision: number | undefined;
  /** `earlier`: what it is about has changed since `revision`, so that it says nothing of the present. */
  readonly describes: "current" | "earlier";
  readonly time: string;
}
export interface LockLine {
  readonly request: LockRequest;
  readonly since: string;
  /** Undefined while it waits. */
  readonly token: number | undefined;
}
export interface StatusView {
  readonly health: HealthView;
  readonly devices: readonly DeviceView[];
  readonly openPlans: readonly PlanSummary[];
  readonly inconsistentServices: readonly string[];
  readonly pausedServices: readonly string[];
  /** Devices that are quarantined or whose configuration is not saved. */
  readonly attention?: readonly { readonly device: string; readonly type: string; readonly message: string }[];
  readonly holders: readonly LockLine[];
  readonly waiters: readonly LockLine[];
}

export interface PlanSummary {
  readonly plan: string;
  readonly title: string;
  readonly comment?: string | undefined;
  /** The first 20 names; `deviceCount` counts all. */
  readonly devices: readonly string[];
  readonly deviceCount: number;
  readonly services: readonly string[];
  readonly digest: string;
  readonly direction: PlanDirection;
  readonly policy: TransactionPolicy;
  readonly author: string;
  readonly state: PlanState;
  readonly opened: string;
  readonly since: string;
  readonly operations: number;
  readonly proposal: string | undefined;
  readonly follows: string | undefined;
  readonly followsAs?: "refresh" | "revert" | undefined;
  /** Why a plan that has not started is already known to be stale. */
  readonly staleBecause?: readonly string[] | undefined;
  /** Why it is in this state, where something is to be said. */
  readonly reason: string | undefined;
  readonly revision: number | undefined;
  /** What somebody has to do: approve (who has, who is still needed), or start a held plan. */
  readonly waitsFor: string | undefined;
}
export interface PlanApproval {
  readonly kind: "approval" | "refusal";
  readonly actor: string;
  readonly what: string;
  readonly message: string | undefined;
  readonly time: string;
}
export interface PlanDetail extends PlanSummary {
  /** What to know before it is approved or started, a line each: dangerous operations, rules that it breaks, what is paused. */
  readonly remarks: readonly string[];
  /** The remarks that the plan's documents do not show: pauses and unverified connections. */
  readonly cautions?: readonly string[] | undefined;
  /** The plan's page in Temporal's UI, if its address is known. */
  readonly workflowUrl?: string | undefined;
  /** Section digests by device name: what the header, whose digest the plan's is, says. */
  readonly sections: Readonly<Record<string, string>>;
  readonly approvals: readonly PlanApproval[];
  readonly outcomes: readonly PlanOutcome[];
  /** When its approvals allow it to be applied (ISO 8601). */
  readonly window?: { readonly at: string | undefined; readonly until: string | undefined } | undefined;
  /** Commands that continue a plan which failed or is stale. */
  readonly next?: readonly NextCommand[] | undefined;
}
export interface NextCommand {
  readonly purpose: string;
  readonly command: string;
}
/** One device's part of a plan in the words of a protocol, whatever the device speaks. To read: secrets are fingerprints. */
export interface DeviceRequests extends ProtocolText {
  readonly name: string;
  /** What the protocol has no words for; then there is no request. */
  readonly problems: readonly Diagnostic[];
}
export interface PlanOutcome extends DeviceOutcome {
  readonly name: string;
}
export interface PlanProgressView {
  readonly plan: string;
  readonly state: PlanState;
  readonly waitingFor: string | undefined;
  /** Of a rollout or a large per-device plan. `devices` then holds only the devices in progress. */
  readonly counts?: RolloutCounts | undefined;
  readonly devices: readonly {
    readonly device: string;
    readonly name: string;
    readonly phase: DevicePhase;
    /** How it came out, once it is done. */
    readonly outcome?: PlanOutcome["kind"];
  }[];
  readonly retrying: readonly RetriedStep[];
}

/** The goal file that a host may fetch. */
export interface HostView {
  readonly host: string;
  readonly digest: string;
  /** Which plan exported it, in words. */
  readonly message: string;
  readonly since: string;
}

export interface ServiceView {
  readonly name: string;
  readonly definition: { readonly name: string; readonly version: string };
  readonly targets: readonly string[];
  /** Its devices by name. */
  readonly status: ServiceStatus;
  /** Only with resources: by device, the model family that mapped them. */
  readonly families?: Readonly<Record<string, { readonly name: string; readonly version: number }>>;
  /** Only with resources: their failed preconditions. */
  readonly waiting?: readonly (ResourceCondition & { readonly device: string })[];
  readonly revision: number;
  /** Of now, and so of no earlier revision: undefined where one was asked for. */
  readonly paused: "paused" | "active" | undefined;
}
export interface ServiceDetail extends ServiceView {
  /** The directory that it was put from. */
  readonly origin?: string | undefined;
  readonly parameters: unknown;
  /** What was found of it lately; none where an earlier revision was asked for. */
  readonly conditions: readonly ConditionLine[];
  readonly links: readonly (Pick<
    ServiceLink,
    "path" | "relation" | "value" | "scope" | "onRemove" | "absent" | "insert"
  > & {
    readonly device: string;
  })[];
}
export interface DefinitionView {
  readonly name: string;
  readonly version: string;
  readonly document: string;
  readonly revision: number;
}
export interface DefinitionDetail extends DefinitionView {
  readonly content: unknown;
}

export interface RevisionLine {
  readonly revision: number;
  readonly time: string;
  readonly actor: string;
  readonly cause: RevisionCause;
  /** The title and comment of its plan or record. */
  readonly why?: string | undefined;
  readonly devices: readonly string[];
}
export type HistoryLine =
  | {
      readonly kind: "present" | "deleted";
      readonly from: number;
      readonly until: number | undefined;
      /** Undefined: it was deleted in `from`. */
      readonly item: Item | undefined;
      readonly setBy: Setter | undefined;
      readonly time: string | undefined;
      readonly actor: string | undefined;
      /** Why the revision exists; undefined where its row was pruned. An import names its observation. */
      readonly cause: RevisionCause | undefined;
      readonly why?: string | undefined;
      /** What the observation of that revision had to say of the item. */
      readonly evidence: Pick<Evidence, "kind" | "expected" | "found" | "observation" | "services"> | undefined;
    }
  /** What the item was before that revision may have been dropped. */
  | { readonly kind: "pruned"; readonly until: number };
export interface BlameLine {
  readonly path: string;
  /** Undefined, as are `setBy` and `since`: not there, though services own it or depend on it. */
  readonly item: Item | undefined;
  readonly setBy: Setter | undefined;
  readonly since: number | undefined;
  readonly retained: boolean;
  /** A service requires that the node does not exist. */
  readonly absent?: true;
  readonly owners: readonly string[];
  readonly dependants: readonly { readonly service: string; readonly value: Value | undefined }[];
}
/** What an instance is, beside its links and status. */
export interface InstanceForm {
  readonly definition: { readonly name: string; readonly version: string; readonly document: string };
  readonly parameters: unknown;
  readonly targets: readonly string[];
}
/** From `from` to `to`, in that direction; `from` may be the later one. Devices by name. */
export interface DiffView {
  readonly from: number;
  readonly to: number;
  /** Devices that have (another) configuration model. */
  readonly moduleSets: readonly {
    readonly device: string;
    readonly before: string | undefined;
    readonly after: string | undefined;
  }[];
  readonly items: readonly {
    readonly device: string;
    readonly path: string;
    readonly before: Item | undefined;
    readonly after: Item | undefined;
  }[];
  /** Owners and dependants. */
  readonly links: readonly {
    readonly device: string;
    readonly path: string;
    readonly service: string;
    readonly relation: LinkRelation;
    readonly change: "added" | "removed" | "changed";
    /** The service requires the node to be absent. */
    readonly absent?: true;
    /** What was and is required of the item. */
    readonly before: Value | undefined;
    readonly after: Value | undefined;
  }[];
  readonly services: readonly {
    readonly service: string;
    readonly change: "added" | "removed" | "changed";
    /** What differs, where it is there before and after. */
    readonly differs: readonly ("definition" | "parameters" | "targets")[];
    readonly before: InstanceForm | undefined;
    readonly after: InstanceForm | undefined;
  }[];
  /** Undefined where the instance is not there. Devices by name. */
  readonly statuses: readonly {
    readonly service: string;
    readonly before: ServiceStatus | undefined;
    readonly after: ServiceStatus | undefined;
  }[];
  readonly definitions: readonly {
    readonly definition: string;
    readonly before: { readonly version: string; readonly document: string } | undefined;
    readonly after: { readonly version: string; readonly document: string } | undefined;
  }[];
}
export interface CheckView {
  readonly findings: readonly { readonly code: string; readonly place: string }[];
}

/** What a prune dropped, or would drop. */
export interface PruneView {
  readonly alreadyThere: boolean;
  /** Journal records and their bytes; undefined: no segment is old enough. */
  readonly dropped:
    | { readonly first: number; readonly last: number; readonly revisions: number; readonly bytes: number }
    | undefined;
  /** Oldest revision that can still be told. */
  readonly prunedAt: { readonly revision: number; readonly time: string } | undefined;
  /** Time of the newest record in the oldest segment that stays. */
  readonly oldestKept: string | undefined;
  readonly documents: { readonly count: number; readonly bytes: number };
}

export interface BackupView {
  readonly folder: string;
  readonly time: string;
  readonly records: { readonly first: number; readonly last: number; readonly digest: string };
  readonly revision: number;
  /** Ids of the keys without which its secrets cannot be read; they are not in it. */
  readonly secretKeys: readonly string[];
  readonly documents: { readonly count: number; readonly bytes: number };
}
