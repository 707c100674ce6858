/** Journal records of plans and their approvals. */
import type { PlanDirection, PlanState, TransactionPolicy } from "../../contract/plan-state.ts";
import type { ApprovalRequirement } from "../../plan/documents/plan-document.ts";
import type { StepLink } from "../../plan/procedure/steps.ts";
import type { Digest } from "../canonical-json.ts";
import type { DecisionSource } from "../../contract/decision-source.ts";
import type { Reason } from "../../plan/review/reason.ts";

/** A plan as it was offered for approval. */
export interface PlanRecord {
  readonly plan: string;
  /** The id of the first plan of its change. Read it with `changeOf` of the plan index. */
  readonly change?: string | undefined;
  /** The digest that an approval binds: of the plan's header document, which names every section's digest. */
  readonly digest: Digest;
  readonly direction: PlanDirection;
  readonly policy: TransactionPolicy;
  readonly author: string;
  /** The agent that proposed the change. */
  readonly agent?: string | undefined;
  /** Digest of the proposal document, or of the goal file that a host may fetch; undefined for drift plans. */
  readonly proposal: Digest | undefined;
  /** Digest of the revision body; undefined where desired state stays as it is. */
  readonly body: Digest | undefined;
  /** Digest of the document that lists sections by device, devices without one, paths and options. */
  readonly contents: Digest;
  readonly operations: number;
  /** What its header asks for; absent in plans of earlier versions: one approval. */
  readonly approval?: ApprovalRequirement | undefined;
  /** The plan that this one follows after it went stale, or that it reverts. */
  readonly follows: string | undefined;
  readonly followsAs?: "refresh" | "revert" | undefined;
  /** Tenure made this refresh, so that the approvals of that plan can carry over. */
  readonly isAutomatic?: true | undefined;
  /** The id of the one device that gets the committed change of that plan. */
  readonly lateDevice?: string | undefined;
  /** It sends nothing itself: each of its steps gets a plan of its own. */
  readonly isProcedure?: true | undefined;
  /** It carries out a step of a procedure. */
  readonly step?: StepLink | undefined;
}

export type PlanEntry =
  | { readonly event: "created"; readonly plan: PlanRecord; readonly state: PlanState }
  | (DecisionSource & {
      readonly event: "state";
      readonly plan: string;
      readonly state: PlanState;
      /** Who caused it, where a person did; what they wrote. */
      readonly actor: string | undefined;
      readonly comment: string | undefined;
      readonly reason: string | undefined;
      /** `reason` as data, where there is more to it than the state. */
      readonly reasons?: readonly Reason[] | undefined;
      /** Revision that the plan became. */
      readonly revision: number | undefined;
    });

export interface ApprovalEntry extends DecisionSource {
  readonly plan: string;
  readonly digest: Digest;
  readonly approver: string;
  readonly comment: string | undefined;
  /** Epoch milliseconds after which nothing more is written under it. */
  readonly expires: number | undefined;
  /** The approver gave an end, but no start. Releases up to 0.11 did not record this. */
  readonly hasEnd?: true | undefined;
  /** Start of the maintenance window, in epoch milliseconds. The plan is held until then. */
  readonly at?: number | undefined;
  readonly hold: "hold" | "start";
  /** It lasts while the change is the same. */
  readonly carry?: true | undefined;
  /** A device that is paused gets the change later. Read it with `outlastsPause`. */
  readonly outlastsPause?: true | undefined;
  /** It was given after the plan had run, for the devices that still lack the change. */
  readonly isRenewal?: true | undefined;
  /** The plan from which it was carried over. */
  readonly carriedFrom?: string | undefined;
  /** Groups of the approval policy that the approver is in; absent: none. */
  readonly groups?: readonly string[] | undefined;
  /** An author's consent for the teams in `groups`, which does not count as one of the approvals. */
  readonly teamsOnly?: true | undefined;
  /** What the plan is with it: it waits on where more approvals are needed. Absent in earlier versions: as `hold` says. */
  readonly state?: "waiting" | "held" | "applying" | undefined;
  readonly key: string;
}

/** A person's or program's decision that was not accepted; `what` names it (`approve`, `reject`, ..). */
export interface RefusalEntry extends DecisionSource {
  readonly plan: string;
  readonly what: string;
  readonly actor: string;
  readonly code: string;
  readonly message: string;
  readonly key: string;
}
