/** Reads a change from the journal. */
import { isWindowLost } from "../../../../contract/lost-window.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import { followsEvent } from "../../../../graph/clock/event-order.ts";
import { factOf } from "../../../../graph/plans/plan-facts.ts";
import type { PlanLookup } from "../../../../graph/plans/plan-index.ts";
import { type ApprovalView, type Moment, type PlanView } from "../../../../graph/plans/plan-view.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { Change, ChangePlan, PlanChain, PlanFacts, Remainder } from "../../../../plan/lifecycle/change.ts";
import { supersededText } from "../../commits/superseded.ts";
import { appliedRevert } from "../../../base/stored/reverts.ts";
import { unlessPruned } from "../../../base/stored/stored-plan.ts";
import { readRemainder } from "./read-remainder.ts";
import { replacingPlan } from "./replacement.ts";
import { writesAtRisk } from "./writes-at-risk.ts";

export type Approval = Extract<ApprovalView, { readonly kind: "approval" }> & Moment;

export async function approvalsOf(store: GraphStore, plan: string): Promise<readonly Approval[]> {
  return (await store.approvals(plan)).filter((each) => each.kind === "approval");
}

/** The first plan of the change that is still stored. A revert begins a change of its own. */
export function firstPlanOf(index: PlanLookup, view: PlanView): PlanView {
  return viewsOfChange(index, view)[0] ?? view;
}

/** All plans of the change, oldest first. */
export function viewsOfChange(index: PlanLookup, view: PlanView): readonly PlanView[] {
  const views = index.plansOf(index.changeOf(view.plan));
  return views.length === 0 ? [view] : views;
}

/** The change that has this plan, without what its partial plans have left to do. It reads no document. */
export async function readChain(store: GraphStore, view: PlanView): Promise<PlanChain> {
  return chainOf(store, viewsOfChange(await store.planIndex(), view));
}

export async function readChange(store: GraphStore, view: PlanView): Promise<Change> {
  const views = viewsOfChange(await store.planIndex(), view);
  const chain = await chainOf(store, views);
  const remainders = new Map<string, Remainder>();
  for (const partial of views.filter(({ state }) => state === PlanState.partial)) {
    const remainder = await unlessPruned(readRemainder(store, chain, partial));
    if (remainder !== undefined) remainders.set(partial.plan.plan, remainder);
  }
  return { ...chain, remainders, atRisk: await writesAtRisk(store, new Set(chain.plans.map(({ id }) => id))) };
}

async function chainOf(store: GraphStore, views: readonly PlanView[]): Promise<PlanChain> {
  const plans: ChangePlan[] = [];
  for (const view of views) plans.push(await readPlan(store, view));
  const [first, ...later] = plans;
  if (first === undefined) throw new Error("a change has no plan");
  return { id: first.id, plans: [first, ...later], end: (await store.planIndex()).events.end(first.id) };
}

/** One plan, for a rule that does not depend on the others. */
export async function readPlan(store: GraphStore, view: PlanView): Promise<ChangePlan> {
  const { plan, state, latest } = view;
  const approvals = await approvalsOf(store, plan.plan);
  return {
    id: plan.plan,
    follows: plan.followsAs === "refresh" && plan.change !== plan.plan ? plan.follows : undefined,
    author: plan.author,
    isAutomatic: plan.isAutomatic,
    lateDevice: plan.lateDevice,
    isEnforcing: plan.direction === "enforce",
    state,
    opened: Date.parse(view.opened),
    changed: view.changed,
    actor: latest.actor,
    reason: latest.reason,
    hasMissedWindow: latest.reasons?.some(isWindowLost) === true,
    replacedBy: replacingPlan(view),
    approvals,
    predatesLoss: approvals.some((each) => predatesLoss(store, each)),
    facts: await readFacts(store, view),
  };
}

function predatesLoss({ losses: { latest } }: GraphStore, approval: Approval): boolean {
  return latest !== undefined && !followsEvent(approval, latest.acceptedAfter, latest.accepted ?? Infinity);
}

async function readFacts(store: GraphStore, view: PlanView): Promise<PlanFacts> {
  const { plan } = view.plan;
  const writeDropped = await factOf(store, plan, "WriteDropped");
  if (view.state === PlanState.applied) return { writeDropped };
  const revert = view.state === PlanState.partial ? appliedRevert(await store.planIndex(), plan) : undefined;
  return {
    writeDropped,
    spoiled: await factOf(store, plan, "Spoiled"),
    overdue: await factOf(store, plan, "Overdue"),
    stopped: await factOf(store, plan, "Stopped"),
    cancelled: await factOf(store, plan, "Cancelled"),
    interrupted: await factOf(store, plan, "Interrupted"),
    superseded: supersededText(store, view),
    reverted: revert && `reverted by plan ${revert.plan.plan}`,
  };
}
