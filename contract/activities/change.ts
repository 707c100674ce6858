/** What the workflow of an approved change asks the server. The server decides, and the workflow waits and repeats. */
import type { StatusName } from "../../plan/lifecycle/status.ts";
import type { DeviceReference } from "../device-reference.ts";
import type { List } from "../list.ts";

/** The journal has news about the change. It carries nothing. */
export const CHANGE_SIGNAL = "changeAdvanced";

/** The type of the failure with which the workflow of a change ends when a person must act. */
export const NEEDS_ATTENTION = "NeedsAttention";

export interface DeliverChangeInput {
  /** The id of a plan of the change. */
  readonly change: string;
  /** Set when the workflow continues as new. */
  readonly rounds?: Rounds | undefined;
}

/** Devices that are down are tried in rounds, with a growing pause between them. */
export interface Rounds {
  /** The rounds since a job was last added. */
  readonly count: number;
  /** On the workflow's clock, in epoch milliseconds. */
  readonly nextAt: number;
  /** In a round of several pages: the key of the last job that was tried. */
  readonly after?: string | undefined;
  /** `askedAt` of the previous step. */
  readonly askedAt?: number | undefined;
  /** `attemptCount` of the previous step. */
  readonly attemptCount: number;
}

export interface ChangeQuestion {
  readonly change: string;
  /** Asks for a page of a round: the attempts with a greater key. */
  readonly after?: string | undefined;
  /** Also asks for the attempts on devices that have answered since this time on the server's clock. */
  readonly answeredSince?: number | undefined;
  /** The workflow was cancelled in Temporal, which cancels the change. */
  readonly isCancelled?: true | undefined;
}

/** To make the next plan of the change. */
export interface Attempt {
  /** Unique in the change. */
  readonly key: string;
  /** The plan that it replaces or completes. */
  readonly plan: string;
  /** The id of a late device. */
  readonly device?: string | undefined;
  /** Such as `plan for r2`. */
  readonly label: string;
  /** The ids of the devices that must answer first. */
  readonly probes: readonly string[];
}

/** To compare the state of a plan's devices after the batch wait of a rollout. */
export interface Comparison {
  readonly plan: string;
  readonly submission: string;
  readonly devices: List<string>;
  readonly prefixes: readonly string[];
}

export interface ChangeStep {
  readonly status: StatusName;
  readonly reason: string | undefined;
  /** Nothing more happens unless a person acts. */
  readonly isOver: boolean;
  readonly shown: ShownChange;
  readonly attempts: readonly Attempt[];
  /** Set if the round has a further page. */
  readonly after: string | undefined;
  /** The number of all attempts that are due. */
  readonly attemptCount: number;
  readonly comparisons: readonly Comparison[];
  /** Until something changes without a new record. */
  readonly waitMs: number | undefined;
  /** On the server's clock, in epoch milliseconds. */
  readonly askedAt: number;
}

/** For Temporal's UI. The lists are cut to their newest or first entries. */
export interface ShownChange {
  readonly title: string;
  readonly author: string;
  readonly approvers: readonly string[];
  readonly plans: readonly ShownChangePlan[];
  readonly runs: readonly ShownRun[];
  readonly devices: readonly { readonly id: string; readonly name: string; readonly message: string }[];
  readonly deviceCount: number;
}

export interface ShownRun {
  readonly plan: string;
  readonly started: string;
  readonly actor?: string | undefined;
  readonly isRetry: boolean;
  readonly state: string;
  readonly workflowUrl?: string | undefined;
}

export interface ShownChangePlan {
  readonly plan: string;
  readonly state: string;
  /** The name of a late device. */
  readonly device?: string | undefined;
}

export interface ChangeActivities {
  /** Writes the records that are due, and returns what is left to do. Undefined if the change was pruned. */
  advanceChange(question: ChangeQuestion): Promise<ChangeStep | undefined>;
  /** Waits until few enough attempts run in the whole server. Returns the devices to probe. */
  beginAttempt(attempt: Attempt): Promise<readonly DeviceReference[]>;
  /** Returns when the plan is stored, is no longer needed, or has been refused for good. Otherwise it fails. */
  makeNextPlan(attempt: Attempt): Promise<void>;
  /** A device did not answer, or planning failed. */
  failAttempt(attempt: Attempt): Promise<void>;
}
