/** Performs the actions of a change that only write records. Each is safe to repeat. */
import { Message, type DecisionArgs } from "../../../../contract/messages.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import type { FactType } from "../../../../graph/journal/change-record.ts";
import { recordFact } from "../../../../graph/plans/plan-facts.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { currentPlan, isOpen } from "../../../../plan/lifecycle/change.ts";
import type { Bookkeeping, NotedFact } from "../../../../plan/lifecycle/next-actions.ts";
import { statusOf } from "../../../../plan/lifecycle/status.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { carryOver } from "../carry/carry-over.ts";
import { decideIfOpen } from "../decisions/decide.ts";
import { findPlan } from "../find-plan.ts";
import { committedRevision } from "../../../base/stored/stored-plan.ts";
import type { ObservedChange } from "./situation.ts";
import { recordEnd } from "./record-ends.ts";

const STORED_AS: Readonly<Record<NotedFact, FactType>> = { spoiled: "Spoiled", overdue: "Overdue", stopped: "Stopped" };

export async function perform(context: RequestContext, action: Bookkeeping): Promise<void> {
  const { store } = context;
  const { plan } = action;
  switch (action.kind) {
    case "note":
      return recordFact(store, plan, STORED_AS[action.fact], action.message);
    case "withdraw":
      return withdraw(context, plan, { actor: action.actor, comment: action.comment });
    case "carry-approvals":
      return carryOver(context, await findPlan(store, plan));
    case "record-caught-up":
      return recordCaughtUp(store, plan, action);
    case "record-applied":
      return recordApplied(store, plan);
    case "record-end":
      return recordEnd(store, plan, action.plans, action.end);
  }
}

/** For a cancel of its workflow in Temporal. What can no longer be cancelled goes on. */
export async function cancelChange(context: RequestContext, { change, situation }: ObservedChange): Promise<void> {
  const { status } = statusOf(change, situation);
  if (status === "applied" || status === "cancelled") return;
  const args = { actor: "Temporal", comment: "its workflow was cancelled" };
  const plans = new Set([currentPlan(change), ...change.plans.filter(isOpen)]);
  for (const { id } of plans) await decideIfOpen(context, id, { name: Message.cancel, args });
}

/** Tenure's own withdrawal, which dismisses nothing. */
export function withdraw(context: RequestContext, plan: string, args: DecisionArgs): Promise<void> {
  return decideIfOpen(context, plan, { name: Message.withdraw, args, isAutomatic: true });
}

async function recordCaughtUp(
  store: GraphStore,
  plan: string,
  { device, by }: { readonly device: string; readonly by: string },
): Promise<void> {
  const outcome = {
    kind: "applied",
    message: `caught up by plan ${by}`,
    observation: undefined,
    differences: [],
  } as const;
  await store.recordOutcome({ plan, transaction: undefined, device, outcome, key: `${plan}/${device}/late` });
}

async function recordApplied(store: GraphStore, plan: string): Promise<void> {
  const view = await findPlan(store, plan);
  if (view.state !== PlanState.partial) return;
  const revision = await committedRevision(store, view);
  const unsaid = { actor: undefined, comment: undefined, reason: undefined };
  await store.recordPlanState({ plan, state: PlanState.applied, revision, ...unsaid });
}
