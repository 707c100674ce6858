/** Activities that compile, store and approve plans. */
import type { DeviceOutcome, PlanDirection, PlanState } from "../plan-state.ts";
import type { ScopedRole } from "../../model/scoped-roles.ts";
import type { ApproveArgs, DecisionArgs } from "../messages.ts";
import type { PlanLink, PlanOptions, Submission } from "../workflows.ts";
import type { ApprovalWindow } from "../../plan/approval/approval-window.ts";
import type { List } from "../list.ts";
import type { NamedDevice } from "../workflows/fleet.ts";
import type { PlannedDevices, UnreadDevice } from "../planned-devices.ts";
import type { PlanCaption } from "../workflows/apply-report.ts";
import type { Reason } from "../../plan/review/reason.ts";
import type { CalendarTerms } from "./calendar.ts";
import type { TransactionDevice } from "../workflows/transaction.ts";

export interface ProposalRequest {
  readonly submissionId: string;
  readonly submission: Submission;
  readonly actor: string;
  /** The agent that proposed the change. */
  readonly agent?: string | undefined;
  /** The submitter's roles, if they are limited to selectors. */
  readonly scope?: readonly ScopedRole[] | undefined;
  /** Devices that could not be read. They get no repair. */
  readonly unread?: PlannedDevices["unreachable"];
  /** As in the options of a step's preview. */
  readonly base?: string | undefined;
  /** Set for `--record` without `--allow-unmatched-lines`. */
  readonly refusesUnpredicted?: boolean | undefined;
}

export interface CompiledProposal {
  /** Digest of the ProposalDocument (what a person reads: assertions, kept and removed items with why). */
  readonly proposal: string;
  /** Digest of the RevisionBody. */
  readonly body: string;
  /** Device ids touched. */
  readonly devices: List<string>;
  /** For the search attribute. Of many, only the first. */
  readonly services: readonly string[];
  /** True when desired state would not change at all. */
  readonly empty: boolean;
  /** Present if only a repair needs some of the devices. */
  readonly hasOptionalDevices?: true;
}

export interface StorePlanRequest {
  readonly plan: string;
  readonly actor: string;
  readonly direction: PlanDirection;
  readonly options: PlanOptions;
  readonly proposal: string | undefined;
  readonly body: string | undefined;
  readonly paths: readonly string[];
  readonly sections: readonly { readonly device: string; readonly section: string; readonly operations: number }[];
  readonly unreachable: readonly { readonly device: string; readonly message: string }[];
  readonly submission?: Submission | undefined;
  readonly follows?: PlanLink | undefined;
  /** Stores only the documents, so nobody can approve it. */
  readonly draft?: true;
}
export interface StoredPlan {
  readonly digest: string;
  readonly operations: number;
  /** True: neither operations nor a change of desired state; the plan ends at once and asks nobody. */
  readonly nothingToDo: boolean;
  /** Devices that could not be planned; the plan says nothing about them. */
  readonly unreachable: number;
  /** What it waits for, in words; absent: one approval. */
  readonly approvals?: string;
  /** These two are for Temporal's UI. Histories of release 0.11.3 and earlier lack them. */
  readonly caption?: PlanCaption;
  readonly devices?: number;
  /** Of a step's preview: the digest by which later previews assume its result. */
  readonly preview?: string;
  /** Of a draft, which has no record: the digest of its PlanContents. */
  readonly contents?: string;
}

export type ExportVerdict =
  | { readonly kind: "exported" }
  /** The plan compares with a goal file that is not the exported one any more. */
  | { readonly kind: "stale"; readonly reason: string };

export type DecommissionVerdict =
  | { readonly kind: "applied"; readonly revision: number }
  | { readonly kind: "stale" | "expired"; readonly reason: string; readonly causes?: readonly Reason[] | undefined };

export interface JournalApprovalRequest {
  readonly plan: string;
  readonly approve: ApproveArgs;
}
export type ApprovalVerdict =
  /** It was the last one that the plan needs. `state` is absent in answers of earlier versions: as the approval says. */
  | ({
      readonly kind: "approved";
      readonly state?: "held" | "applying";
      readonly window?: ApprovalWindow;
    } & CalendarTerms)
  /** It counts, and the plan waits on for others; `progress` says in words for whom. */
  | { readonly kind: "counted"; readonly progress: string; readonly window?: ApprovalWindow }
  | { readonly kind: "refused"; readonly code: string; readonly message: string };

/** A stored plan that is being applied again. */
export interface ReopenedPlan {
  readonly stored: StoredPlan;
  /** Of the devices to retry. */
  readonly sections: List<NamedDevice>;
  /** The revision body, unless it is committed already. */
  readonly body: string | undefined;
  readonly keys: readonly string[];
  readonly revision: number | undefined;
  readonly window: ApprovalWindow;
  /** Counts of the devices that are not retried: changed by an earlier attempt, and not applied. */
  readonly others: { readonly changed: number; readonly failed: number };
}

export interface WaitingPlan extends Pick<ReopenedPlan, "stored" | "body" | "keys" | "window"> {
  readonly state: typeof PlanState.waiting | typeof PlanState.held;
  readonly devices: List<TransactionDevice>;
  readonly unreachable: List<UnreadDevice>;
  /** Only the gate holds it. */
  readonly isDeferred: boolean;
}

export interface PlanControl {
  /** For a workflow that takes the place of a lost one. Refused unless the plan is waiting or held. */
  waitingPlan(request: { readonly plan: string }): Promise<WaitingPlan>;
  /** Moves an aborted or partial plan back to `applying`. Refused if it cannot be retried. */
  reopenPlan(request: {
    readonly plan: string;
    readonly retry: string;
    readonly actor: string;
    readonly devices: List<string>;
  }): Promise<ReopenedPlan>;
  /** Fails, retryably, while the device or a service that its section writes for is paused. */
  requireUnpaused(request: { readonly device: string; readonly section: string }): Promise<void>;
  compileProposal(request: ProposalRequest): Promise<CompiledProposal>;
  storePlan(
    request: Omit<StorePlanRequest, "sections" | "unreachable"> &
      Pick<PlannedDevices, "sections" | "unreachable" | "routes" | "links">,
  ): Promise<StoredPlan>;
  /** The same for a host: its goal file against the one that it may fetch until now. */
  storeHostPlan(request: {
    readonly plan: string;
    readonly actor: string;
    readonly host: string;
    readonly goal: string;
    readonly follows?: string | undefined;
    readonly window?: PlanOptions["window"];
  }): Promise<StoredPlan>;
  /** Lets the host fetch the goal file of an approved plan. Needs the lock `host/NAME`. */
  exportHostGoal(request: { readonly plan: string }): Promise<ExportVerdict>;
  /** Commits an approved decommissioning plan. Needs the locks of its devices and services. */
  decommissionDevices(request: { readonly plan: string }): Promise<DecommissionVerdict>;
  journalApproval(request: JournalApprovalRequest): Promise<ApprovalVerdict>;
  journalRefusal(request: {
    readonly plan: string;
    readonly actor: string;
    readonly what: string;
    readonly code: string;
    readonly message: string;
  }): Promise<void>;
  /** Plan state as the journal keeps it, with outcomes when it is final. */
  recordPlanState(request: {
    readonly plan: string;
    readonly state: PlanState;
    readonly decision: DecisionArgs | undefined;
    readonly revision: number | undefined;
    readonly outcomes: readonly DeviceOutcome[];
    readonly reason: string | undefined;
    readonly causes?: readonly Reason[] | undefined;
    /** Id of the retry that the outcomes belong to. */
    readonly retry?: string | undefined;
  }): Promise<void>;
}
