/** `tenure admin policy reload`. */
import type { PolicyReload } from "../../../contract/api/system/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { conflict } from "../../base/request-error.ts";
import { notChecked } from "../../delivery/plans/known-blockers.ts";
import { knownStaleness } from "../../delivery/plans/staleness/plan-staleness.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { approvalShortfall } from "../../delivery/plans/decisions/renewal.ts";
import { dueDeviceIds } from "../../delivery/plans/lifecycle/plan-questions.ts";
import { unresolvedPartialPlans } from "../../inventory/transactions/unfinished-plans.ts";

export async function reloadPolicy(context: RequestContext, actor: string): Promise<PolicyReload> {
  const { policies, readApproval: read, useApproval: use } = context;
  if (policies === undefined || read === undefined)
    throw conflict("wrong-state", "this server has no policy to reload");
  const { digest, changed } = await policies.reload("approval", { actor, read, use });
  const stalePlans = await plansBelowPolicy(context);
  return { policy: context.approvalPolicy.name, isChanged: changed.length > 0, digest, stalePlans };
}

async function plansBelowPolicy(context: RequestContext): Promise<readonly string[]> {
  const plans: string[] = [];
  for (const view of await context.store.plans([PlanState.waiting, PlanState.held])) {
    const reasons = await knownStaleness(context, view).catch(notChecked);
    if (reasons.some(({ code }) => code === "approvals-changed")) plans.push(view.plan.plan);
  }
  for (const view of await unresolvedPartialPlans(context.store)) {
    const due = await dueDeviceIds(context.store, view);
    if (due.length > 0 && (await approvalShortfall(context, view, due)) !== undefined) plans.push(view.plan.plan);
  }
  return plans;
}
