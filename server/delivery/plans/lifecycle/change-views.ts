/** A change as the API shows it. */
import type { ChangeDetail, ChangeSummary } from "../../../../contract/api/plans/change.ts";
import type { PlanView } from "../../../../graph/plans/plan-view.ts";
import { getOrCreate } from "../../../../model/grouped.ts";
import { currentPlan, isApproved, roleOf, type ChangePlan } from "../../../../plan/lifecycle/change.ts";
import { statusOf } from "../../../../plan/lifecycle/status.ts";
import { revertLinks } from "../../../base/stored/reverts.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { summaryUrl } from "../temporal-links.ts";
import { firstPlanOf } from "./read-change.ts";
import { type ObservedChange, observeChange } from "./situation.ts";
import { workflowId } from "../../../../contract/workflows.ts";
import { planRuns } from "../plan-runs.ts";
import { findPlan } from "../find-plan.ts";
import type { PlanRunView } from "../../../../contract/api/plans/plan-run.ts";

/** Gives the change of a plan. The step of a procedure belongs to the change of its procedure. */
export type ChangeReader = (view: PlanView) => Promise<ObservedChange>;

/** For one request. It reads each change once, however many of its plans are listed. */
export function changeReader(context: RequestContext): ChangeReader {
  const read = new Map<string, Promise<ObservedChange>>();
  return async (view) => {
    const index = await context.store.planIndex();
    const first = firstPlanOf(index, index.get(view.plan.step?.procedure ?? "") ?? view);
    return getOrCreate(read, first.plan.plan, () => observeChange(context, first));
  };
}

export function changeSummary({ change, situation }: ObservedChange): ChangeSummary {
  return { id: change.id, ...statusOf(change, situation), plan: currentPlan(change).id };
}

export async function changeDetail(context: RequestContext, observed: ObservedChange): Promise<ChangeDetail> {
  const { change } = observed;
  const runs = await runsOf(context, change.plans);
  const workflowUrl = isApproved(change) ? await summaryUrl(context, workflowId.deliverChange(change.id)) : undefined;
  const links = revertLinks(await context.store.planIndex(), change.id);
  return { ...changeSummary(observed), ...links, plans: await plansOf(context, change.plans), runs, workflowUrl };
}

export async function plansOf({ store }: RequestContext, plans: readonly ChangePlan[]): Promise<ChangeDetail["plans"]> {
  const views: ChangeDetail["plans"][number][] = [];
  for (const plan of plans) {
    const device = plan.lateDevice && ((await store.device(plan.lateDevice))?.name ?? plan.lateDevice);
    views.push({ plan: plan.id, role: roleOf(plan), state: plan.state, device });
  }
  return views;
}

export async function runsOf(context: RequestContext, plans: readonly ChangePlan[]): Promise<readonly PlanRunView[]> {
  const runs: PlanRunView[] = [];
  for (const { id } of plans) runs.push(...(await planRuns(context, await findPlan(context.store, id))));
  return runs;
}
