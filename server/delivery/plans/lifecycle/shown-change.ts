/** What the workflow of a change shows in Temporal's UI. */
import type { ShownChange } from "../../../../contract/activities/change.ts";
import { currentPlan } from "../../../../plan/lifecycle/change.ts";
import { lateDevices } from "../../../../plan/lifecycle/late-devices.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { findPlan } from "../find-plan.ts";
import { planSubject } from "../../../base/stored/plan-subject.ts";
import { plansOf, runsOf } from "./change-views.ts";
import type { ObservedChange } from "./situation.ts";
import { progressOf } from "./status-sections.ts";

const SHOWN_LINES = 30;
const REASON_LENGTH = 300;

export async function shownChange(context: RequestContext, observed: ObservedChange): Promise<ShownChange> {
  const { change, situation } = observed;
  const [first] = change.plans;
  const { title, requestedBy } = await planSubject(context, (await findPlan(context.store, first.id)).plan);
  const approvers = change.plans.flatMap(({ approvals }) => approvals.map(({ approver }) => approver));
  const partial = currentPlan(change);
  const late = lateDevices(change, partial, situation);
  const devices: ShownChange["devices"][number][] = [];
  for (const device of late.slice(0, SHOWN_LINES)) {
    const { message } = await progressOf(context, observed, partial, device);
    devices.push({ id: device.id, name: device.name, message });
  }
  const newest = change.plans.slice(-SHOWN_LINES);
  const runs = (await runsOf(context, newest)).slice(-SHOWN_LINES);
  return {
    title,
    author: requestedBy ?? first.author,
    approvers: [...new Set(approvers)],
    plans: await plansOf(context, newest),
    runs: runs.map((run) => ({ ...run, reason: run.reason?.slice(0, REASON_LENGTH) })),
    devices,
    deviceCount: late.length,
  };
}
