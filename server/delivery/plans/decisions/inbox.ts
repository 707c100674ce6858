import type { PlanSummary } from "../../../../contract/api/plans/views.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { planLine } from "../plan-detail.ts";
import { type Approver, checkApproval } from "./approval-rules.ts";
import { unresolvedPartialPlans } from "../../../inventory/transactions/unfinished-plans.ts";
import { dueDeviceIds } from "../lifecycle/plan-questions.ts";
import { judgeRenewal } from "./renewal.ts";

export async function inbox(context: RequestContext, approver: Approver): Promise<readonly PlanSummary[]> {
  const plans: PlanSummary[] = [];
  for (const view of await context.store.plans([PlanState.waiting]))
    if ((await checkApproval(context, view, approver)).kind === "counts") plans.push(await planLine(context, view));
  for (const view of await unresolvedPartialPlans(context.store)) {
    const due = await dueDeviceIds(context.store, view);
    if (due.length > 0 && (await judgeRenewal(context, view, due, approver)).kind === "counts")
      plans.push(await planLine(context, view));
  }
  return plans;
}
