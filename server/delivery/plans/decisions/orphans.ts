/**
 * An orphaned plan is open but has no workflow: that was terminated, or the data directory was restored from a backup.
 * Recovery ends a plan that has an open transaction. `lost-workflows.ts` finds the others.
 */
import { type DecisionArgs, Message } from "../../../../contract/messages.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { journalledEnd } from "../../transactions/end-plan.ts";
import { sourceOf } from "../../../../contract/decision-source.ts";
import { isUndecided } from "../../../../plan/lifecycle/change.ts";

interface PlanEnd {
  readonly state: PlanState;
  readonly reason: string | undefined;
  readonly revision?: number | undefined;
}

/** Undefined if this decision cannot end the plan. A workflow that reappears finds the plan ended in the journal. */
export async function endOrphan(
  store: GraphStore,
  view: PlanView,
  decision: string,
  { actor, comment, ...source }: DecisionArgs,
): Promise<PlanState | undefined> {
  const isIdle = decision === Message.cancel && isBetweenTransactions(store, view);
  const end = isIdle ? await idleEnd(store, view) : endOf(view, decision, comment);
  if (end === undefined) return undefined;
  await store.recordPlanState({
    plan: view.plan.plan,
    revision: undefined,
    ...end,
    actor,
    comment,
    ...sourceOf(source),
  });
  return end.state;
}

export function orphanText(store: GraphStore, view: PlanView): string {
  const { plan } = view.plan;
  const canCancel = isUndecided(view) || isExporting(view) || isBetweenTransactions(store, view);
  const advice = canCancel ? `; cancel it (tenure plan cancel ${plan}) and make it again` : "";
  return `plan ${plan} is ${view.state}, and its workflow has ended${advice}`;
}

export async function idleEnd(store: GraphStore, view: PlanView): Promise<PlanEnd> {
  const reason = "its workflow ended unexpectedly; check its devices with tenure drift";
  return { ...(await journalledEnd(store, view, PlanState.failed)), reason };
}

function endOf(view: PlanView, decision: string, reason: string | undefined): PlanEnd | undefined {
  if (isUndecided(view) && decision === Message.withdraw) return { state: PlanState.withdrawn, reason };
  if (isUndecided(view) && decision === Message.cancel) return { state: PlanState.cancelled, reason };
  if (isUndecided(view) && decision === Message.reject) return { state: PlanState.rejected, reason };
  if (isExporting(view) && decision === Message.cancel)
    return { state: PlanState.failed, reason: "its workflow ended during the export: see tenure site list" };
  return undefined;
}

/** While it waits for devices, for example. */
export function isBetweenTransactions(store: GraphStore, view: PlanView): boolean {
  if (view.state !== PlanState.applying || isExporting(view)) return false;
  return !store.transactions.list().some(({ plan }) => plan === view.plan.plan);
}

function isExporting({ plan, state }: PlanView): boolean {
  return plan.direction === "export" && state === PlanState.applying;
}
