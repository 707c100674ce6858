/** What the guards are asked about, at each stage of a change. */
import type { Neighborhood } from "../../../analysis/health/neighborhood.ts";
import type { LinkProblem } from "../../../analysis/links/broken-links.ts";
import type { StorePlanRequest } from "../../../contract/activities/plan.ts";
import type { PutCommit } from "../../../contract/commit.ts";
import type { ListedRoutes } from "../../../contract/planned-devices.ts";
import type { PlanOptions } from "../../../contract/workflows.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import type { DeviceBreaks } from "../../../plan/state/broken-references.ts";
import type { SectionRisk } from "../../../plan/text/write-text.ts";
import type { RevisionBody } from "../../../services/desired-state.ts";
import type { PlannedWrites } from "../transactions/paused-writes.ts";
import type { Moment } from "../../../graph/plans/plan-view.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { ApprovalWindow, Condition } from "../../../plan/approval/approval-window.ts";

/** The digests of documents that earlier steps of a workflow made. */
export interface PreparedDocuments {
  readonly body: string | undefined;
  readonly sections: readonly { readonly section: string }[];
  readonly anyDevice: string | undefined;
}

export interface SectionOutline extends SectionRisk, DeviceBreaks {
  readonly device: string;
  readonly section: string;
  readonly operations: number;
  /** Why the effect of a CLI command is not known, for the first such command. */
  readonly unsure: readonly string[] | undefined;
}

/** A plan whose devices were read, before it is stored. */
export interface PlannedChange {
  readonly request: StorePlanRequest;
  readonly sections: readonly SectionOutline[];
  /** The names of the devices that could not be read. */
  readonly unread: readonly string[];
  /** The references that the change breaks in the desired configuration of those devices. */
  readonly breaks?: readonly DeviceBreaks[];
  /** The present routes that its changes of routing policy affect. */
  readonly routes: readonly ListedRoutes[];
  readonly links: readonly LinkProblem[];
  readonly neighborhood?: Neighborhood | undefined;
}

export interface OpenedPlan {
  readonly opened: Moment;
  /** The revision body, if it is still to be committed. */
  readonly body: RevisionBody | undefined;
  readonly anyDevice: string | undefined;
}

export interface PendingChange {
  /** The revision body, if it is still to be committed. */
  readonly body?: RevisionBody | undefined;
  readonly commit?: PutCommit | undefined;
  /** Absent for `--record`. `devices` are those still to be written. */
  readonly plan?: { readonly record: PlanRecord; readonly devices: readonly string[] };
}

export interface PendingWrites {
  /** The plan's id and options. Absent in a preview. */
  readonly plan?: string | undefined;
  readonly options?: PlanOptions | undefined;
  /** The devices of the transaction, also those without an operation. */
  readonly devices: readonly string[];
  readonly writes: readonly PlannedWrites[];
  /** They are about to be sent. */
  readonly isPreflight?: true;
}

/** `schedule`: its time has come, or what it waited for has ended. `revision`: a per-device plan changes desired state. */
export type Trigger = "approval" | "apply" | "schedule" | "retry" | "revision";

export interface PendingStart {
  readonly view: PlanView;
  readonly trigger: Trigger;
  /** Of its approvals, with the one that is being given. */
  readonly window: ApprovalWindow;
  /** Of the approval that is being given. */
  readonly condition: Condition | undefined;
  readonly isLasting: boolean;
  /** False for an approval after which the plan waits for another, for a time or for `plan apply`. */
  readonly isDue: boolean;
  /** The ids of the devices of a retry. */
  readonly only: readonly string[] | undefined;
}
