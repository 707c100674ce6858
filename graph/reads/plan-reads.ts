import type { PlanState } from "../../contract/plan-state.ts";
import { compareText } from "../../model/compare-text.ts";
import type { GivenApproval } from "../../plan/approval/approvals.ts";
import type { DecisionEntry, OutcomeEntry } from "../journal/record.ts";
import type { ApprovalEntry } from "../journal/plan-record.ts";
import { batches } from "../database/batches.ts";
import * as statements from "../statements/reads.ts";
import type { Reader, Recorded } from "./reader.ts";
import type { ApprovalView, Moment, PlanView } from "../plans/plan-view.ts";
import type { PlanLookup } from "../plans/plan-index.ts";
import { keyRange } from "./row-reader.ts";

export function approverNames(views: readonly ApprovalView[]): readonly string[] {
  return [...new Set(givenApprovals(views).map(({ approver }) => approver))];
}

/** The approvals among them. */
export function givenApprovals(
  views: readonly ApprovalView[],
): readonly (GivenApproval & Pick<ApprovalEntry, "hold">)[] {
  return views.flatMap((view) =>
    view.kind === "approval"
      ? [{ approver: view.approver, groups: view.groups ?? [], hold: view.hold, teamsOnly: view.teamsOnly }]
      : [],
  );
}
export type DecisionView = DecisionEntry & Recorded;
export type OutcomeView = OutcomeEntry & Recorded;

/** What was planned, what was decided about it, and how it ended. */
export interface PlanReads {
  /** Follows later writes until the graph is rebuilt or pruned, so do not keep it. */
  planIndex(): Promise<PlanLookup>;
  /** In the order of creation. Default: in every state. */
  plans(states?: readonly PlanState[]): Promise<readonly PlanView[]>;
  plan(id: string): Promise<PlanView | undefined>;
  /** Approvals and refusals of a plan, oldest first. */
  approvals(plan: string): Promise<readonly (ApprovalView & Moment)[]>;
  /** The newest outcome of each device of a plan. */
  outcomes(plan: string): Promise<readonly (OutcomeView & Moment)[]>;
  /** All outcomes of these plans, oldest first: also those that a retry or recovery has replaced. */
  outcomeHistory(plans: readonly string[]): Promise<readonly (OutcomeView & Moment)[]>;
  decision(transaction: string): Promise<DecisionView | undefined>;
}

export function createPlanReads({ rows, parse, firstForm, catalog }: Reader): PlanReads {
  const planIndex = async (): Promise<PlanLookup> => (await catalog()).plans;
  async function outcomeHistory(plans: readonly string[]): Promise<readonly (OutcomeView & Moment)[]> {
    const index = await planIndex();
    const spans = plans.flatMap((plan) => index.outcomeSpans(plan));
    const records = new Set(spans.flatMap(({ first, last }) => keyRange(first, last)));
    const wanted = new Set(plans);
    const found: (OutcomeView & Moment)[] = [];
    for (const ids of batches([...records].sort((a, b) => a - b))) {
      for (const row of await rows(statements.OUTCOMES, { ids })) {
        if (!wanted.has(String(row["plan"]))) continue;
        found.push({ ...(await parse<OutcomeView>(row["form"])), record: Number(row["record"]) });
      }
    }
    return found;
  }
  return {
    planIndex,
    plans: async (states) => (await planIndex()).classes.of(states ?? ["all"]),
    plan: async (id) => (await planIndex()).get(id),
    approvals: async (plan) => (await planIndex()).approvals(plan),
    async outcomes(plan) {
      const newest = new Map((await outcomeHistory([plan])).map((outcome) => [outcome.device, outcome]));
      return [...newest.values()].sort((a, b) => compareText(a.device, b.device));
    },
    outcomeHistory,
    decision: (transaction) => firstForm<DecisionView>(statements.DECISION, { id: transaction }),
  };
}
