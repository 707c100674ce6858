import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import { givenApprovals } from "../../../graph/reads/plan-reads.ts";
import { groupsOf } from "../../../plan/approval/approval-policy.ts";
import { isNeeded } from "../../../plan/approval/approvals.ts";
import type { RequestContext } from "../../request-context.ts";
import { planLine } from "../plan-detail.ts";
import { firstAuthor } from "../stored-plan.ts";

interface Approver {
  readonly approver: string;
  /** Authenticated as a user, not only named by a header. */
  readonly isUser: boolean;
}

export async function inbox(context: RequestContext, approver: Approver): Promise<readonly PlanSummary[]> {
  const plans: PlanSummary[] = [];
  for (const view of await context.store.plans())
    if (view.state === PlanState.waiting && (await awaits(context, view, approver)))
      plans.push(await planLine(context, view));
  return plans;
}

async function awaits(
  { store, approvalPolicy }: RequestContext,
  { plan }: PlanView,
  { approver, isUser }: Approver,
): Promise<boolean> {
  const requester = isUser ? await firstAuthor(store, plan) : plan.author;
  if (plan.approval?.author === "may-not-approve" && [plan.author, requester].includes(approver)) return false;
  const given = givenApprovals(await store.approvals(plan.plan));
  if (given.some((each) => each.approver === approver)) return false;
  const groups = approvalPolicy === undefined ? [] : groupsOf(approvalPolicy, approver);
  return isNeeded(plan.approval ?? { approvals: 1 }, given, { approver, groups });
}
