/** Gives a plan that Tenure made again the approvals of the one before, or says why a person is needed. Safe to repeat. */
import { Message } from "../../../../contract/messages.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import { sourceOf } from "../../../../contract/decision-source.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { reasonsLine } from "../../../../plan/review/reason.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { RequestError } from "../../../base/request-error.ts";
import { decide } from "../decisions/decide.ts";
import { findPlan } from "../find-plan.ts";
import { knownStaleness } from "../staleness/plan-staleness.ts";
import { carryObstacle } from "./carried-approval.ts";
import { type Approval, approvalsOf } from "../lifecycle/read-change.ts";
import { recordFact } from "../../../../graph/plans/plan-facts.ts";
import { presentApprovals } from "../decisions/approver-standing.ts";

export async function carryOver(context: RequestContext, view: PlanView): Promise<void> {
  const { store } = context;
  const { plan, follows = "", lateDevice } = view.plan;
  const earlier = await findPlan(store, follows);
  const given = new Set((await approvalsOf(store, plan)).map(({ approver }) => approver));
  // Others may have renewed the approvals that a pending change has lost.
  const offered =
    lateDevice === undefined ? await approvalsOf(store, follows) : (await presentApprovals(context, earlier)).approvals;
  const missing = offered.filter(({ approver }) => !given.has(approver));
  const obstacle = (await carryObstacle(context, earlier, view)) ?? (await lateStaleness(context, view));
  const refusals = obstacle === undefined ? await approveAgain(context, view, missing) : [obstacle];
  // A plan that lacked approvals before goes on collecting them. That of a late device had all it needed.
  if (refusals.length === 0 && lateDevice === undefined) return;
  if ((await findPlan(store, plan)).state !== PlanState.waiting) return;
  const reason = refusals.join("; ") || "it needs further approvals";
  await recordFact(store, plan, "Spoiled", `the approvals of plan ${follows} no longer apply: ${reason}`);
}

/** A later change may have replaced a part of the one that the device owes. */
async function lateStaleness(context: RequestContext, view: PlanView): Promise<string | undefined> {
  const reasons = view.plan.lateDevice === undefined ? [] : await knownStaleness(context, view);
  const conflicts = reasons.filter(({ code }) => code === "desired-conflict");
  return conflicts.length === 0 ? undefined : reasonsLine(conflicts);
}

/** Returns the refusals. */
async function approveAgain(
  context: RequestContext,
  { plan: { plan, digest } }: PlanView,
  approvals: readonly Approval[],
): Promise<readonly string[]> {
  const refusals: string[] = [];
  for (const approval of approvals) {
    if ((await findPlan(context.store, plan)).state !== PlanState.waiting) break;
    const { approver, comment } = approval;
    const args = { digest, approver, comment, hold: "start", isCarried: true, ...sourceOf(approval) } as const;
    await decide(context, plan, { name: Message.approve, args }).catch((error: unknown) => {
      if (!(error instanceof RequestError) || error.status !== 409) throw error;
      refusals.push(error.message);
    });
  }
  return refusals;
}
