import type { PlanSummary } from "../../../../contract/api/plans/views.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { planSubject } from "../../../base/stored/plan-subject.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { planLine } from "../plan-detail.ts";
import { type Approver, checkApproval } from "./approval-rules.ts";
import { unresolvedPartialPlans } from "../../../inventory/transactions/unfinished-plans.ts";
import { dueDeviceIds } from "../lifecycle/plan-questions.ts";
import { judgeRenewal } from "./renewal.ts";

export async function inbox(context: RequestContext, approver: Approver): Promise<readonly PlanSummary[]> {
  const plans: PlanSummary[] = [];
  for (const view of await context.store.plans([PlanState.waiting]))
    if ((await checkApproval(context, view, approver)).kind === "counts" && !(await hasMissedWindow(context, view)))
      plans.push(await planLine(context, view));
  for (const view of await unresolvedPartialPlans(context.store)) {
    const due = await dueDeviceIds(context.store, view);
    if (due.length > 0 && (await judgeRenewal(context, view, due, approver)).kind === "counts")
      plans.push(await planLine(context, view));
  }
  return plans;
}

/** Nobody can approve it until its window is moved. */
async function hasMissedWindow(context: RequestContext, { plan }: PlanView): Promise<boolean> {
  const { window } = await planSubject(context, plan);
  return window !== undefined && Date.parse(window.until) <= Date.now();
}
