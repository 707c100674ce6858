/** What the workflow of a change shows in Temporal's UI. */
import type { ShownChange } from "../../../../contract/activities/change.ts";
import { currentPlan } from "../../../../plan/lifecycle/change.ts";
import { lateDevices } from "../../../../plan/lifecycle/late-devices.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { findPlan } from "../find-plan.ts";
import { planSubject } from "../../../base/stored/plan-subject.ts";
import { publicTitle } from "../../../base/stored/public-title.ts";
import { plansOf, runsOf } from "./change-views.ts";
import type { ObservedChange } from "./situation.ts";
import { progressOf } from "./status-sections.ts";

const SHOWN_LINES = 30;

export async function shownChange(context: RequestContext, observed: ObservedChange): Promise<ShownChange> {
  const { change, situation } = observed;
  const [first] = change.plans;
  const { plan } = await findPlan(context.store, first.id);
  const { requestedBy } = await planSubject(context, plan);
  const approvers = change.plans.flatMap(({ approvals }) => approvals.map(({ approver }) => approver));
  const partial = currentPlan(change);
  const late = lateDevices(change, partial, situation);
  const devices: ShownChange["devices"][number][] = [];
  for (const device of late.slice(0, SHOWN_LINES)) {
    const { state } = await progressOf(context, observed, partial, device);
    devices.push({ id: device.id, name: device.name, message: state });
  }
  const newest = change.plans.slice(-SHOWN_LINES);
  const runs = (await runsOf(context, newest)).slice(-SHOWN_LINES);
  return {
    title: await publicTitle(context, plan),
    author: requestedBy ?? first.author,
    approvers: [...new Set(approvers)],
    plans: await plansOf(context, newest),
    runs: runs.map(({ reason: _reason, ...run }) => run),
    devices,
    deviceCount: late.length,
  };
}
