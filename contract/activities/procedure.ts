/** The activities that preview and run a procedure. The server keeps its position, so a workflow needs none. */
import type { ApprovalWindow } from "../../plan/approval/approval-window.ts";
import type { StepPlace } from "../../plan/procedure/steps.ts";
import type { List } from "../list.ts";
import type { PlanState } from "../plan-state.ts";
import type { PlanLink, PlanOptions, PlanRetry, Submission } from "../workflows.ts";
import type { DriftOutcome } from "../workflows/observation.ts";
import type { StateOutcome } from "../workflows/state.ts";
import type { StoredPlan } from "./plan.ts";
import type { TransactionTiming } from "../workflows/transaction.ts";
import type { ScopedRole } from "../../model/scoped-roles.ts";

/** Tells a running procedure to ask for its next action again. It carries nothing. */
export const WAKE_SIGNAL = "procedureChanged";

/** The plan of a step, or of its way back. */
export interface StepJob {
  readonly plan: string;
  /** Names the step in errors. */
  readonly name: string;
  readonly submission: Submission;
  readonly options: PlanOptions;
  /** The ids of the drained devices that its preflight does not cover. */
  readonly drained?: List<string> | undefined;
}

export interface PreviewJob extends StepPlace {
  readonly forward: StepJob;
  /** Absent when a round is previewed again. */
  readonly back?: StepJob | undefined;
  /** The procedure is refused if the way back is. */
  readonly needsBack?: boolean | undefined;
}

/** `forward` and `back` are the digests of PreviewDocuments. */
export interface PreviewedStep extends StepPlace {
  readonly forward: string;
  readonly back?: string | undefined;
  readonly noWayBack?: string | undefined;
}

export interface SubmittedProcedure {
  readonly plan: string;
  readonly actor: string;
  /** Digest of the ProcedureRequest. */
  readonly request: string;
  readonly options: PlanOptions;
}

export interface StepTerms {
  readonly actor: string;
  readonly timing: TransactionTiming;
  /** It was checked at the first preview, and is absent while the procedure runs. */
  readonly scope?: readonly ScopedRole[] | undefined;
  readonly maxDevices?: number | undefined;
}

export interface PreviewPosition {
  readonly round: number;
  readonly steps: List<PreviewedStep>;
  /** The last preview so far. */
  readonly base?: string | undefined;
}

export interface PreviewProcedureInput {
  readonly procedure: SubmittedProcedure;
  readonly terms: StepTerms;
  /** Absent in the first run. */
  readonly position?: PreviewPosition;
}

export type ProcedureTask =
  | { readonly kind: "preview"; readonly jobs: readonly PreviewJob[] }
  | {
      readonly kind: "read";
      readonly delayMs: number;
      readonly devices: List<string>;
      readonly prefixes?: readonly string[] | undefined;
      readonly countsOnly?: true;
    }
  | { readonly kind: "change"; readonly job: StepJob }
  | { readonly kind: "wait"; readonly ms: number }
  /** It waits for `WAKE_SIGNAL`. */
  | { readonly kind: "pause" };

export type ProcedureAction =
  | { readonly kind: "end"; readonly state: PlanState; readonly reason: string | undefined }
  | (ProcedureTask & {
      /** Identifies the action in its result. */
      readonly sequence: number;
      /** These two are for Temporal's UI. */
      readonly summary: string;
      readonly details: readonly string[];
    });

export type ActionResult =
  | { readonly kind: "done" }
  | { readonly kind: "previewed"; readonly steps: readonly PreviewedStep[] }
  | { readonly kind: "read"; readonly reads: List<StateOutcome> }
  | { readonly kind: "failed"; readonly message: string };

export interface AdvanceRequest {
  readonly plan: string;
  /** Absent if no action was completed. */
  readonly done?: { readonly sequence: number; readonly result: ActionResult } | undefined;
  /** Why the procedure is to stop. */
  readonly cancel?: string | undefined;
}

export interface ProcedureActivities {
  /** Undefined after the last round. */
  roundPreviews(request: SubmittedProcedure & { readonly round: number }): Promise<readonly PreviewJob[] | undefined>;
  storeProcedure(
    request: SubmittedProcedure & { readonly steps: List<PreviewedStep>; readonly follows?: PlanLink | undefined },
  ): Promise<StoredPlan>;
  /** Starts an approved procedure, or continues a stopped one. Its plan is then `applying`. */
  openProcedure(request: {
    readonly plan: string;
    readonly retry?: PlanRetry | undefined;
    /** Who started a held procedure. */
    readonly actor?: string | undefined;
  }): Promise<StoredPlan>;
  /** Records the result of an action, and returns the next one. It also records the end of the plan. */
  advanceProcedure(request: AdvanceRequest): Promise<ProcedureAction>;
  /** Gives a step the approvals of its procedure. Undefined if it needs a person. */
  approveStep(request: { readonly plan: string }): Promise<ApprovalWindow | undefined>;
  /** Fails unless the drift checks show the temporary changes on which the step relies. */
  refuseUndrained(request: { readonly plan: string; readonly checks: List<DriftOutcome> }): Promise<void>;
}
