/** Which devices have a pull request's change. An applied plan alone does not show it: an earlier plan may be partial. */
import { PlanState } from "../../../../contract/plan-state.ts";
import { inCreationOrder } from "../../../../graph/plans/plan-view.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { deviceNames } from "../../../inventory/devices/device-views.ts";
import { changesOn } from "../../../delivery/plans/holds/planned-changes.ts";
import { appliedDevices, planParts, unlessPruned } from "../../../base/stored/stored-plan.ts";
import { devicesLacking } from "../../../inventory/transactions/unfinished-plans.ts";
import { writtenPlans } from "../applied-pulls.ts";
import type { CiContext } from "../ci-context.ts";
import type { CiJob } from "../ci-log.ts";
import { latePlansOf, onlyLateDevices } from "../../../delivery/plans/lifecycle/plan-questions.ts";
import type { ChangePlan } from "../../../../plan/lifecycle/change.ts";

export interface Delivery {
  /** The names of the devices that lack the change, and get it when they answer. */
  readonly late?: readonly string[] | undefined;
  /** There are late devices, and no device has the change yet. */
  readonly unsent?: true | undefined;
  /** Why a plan that was applied before the merge needs a person. */
  readonly incomplete?: string | undefined;
}

/** `view` is the job's newest plan. Undefined unless it is applied, or only late devices lack it. */
export async function deliveryOf(context: CiContext, job: CiJob, view: PlanView): Promise<Delivery | undefined> {
  const { store } = context;
  if (view.state !== PlanState.applied && (await onlyLateDevices(store, view)) === undefined) return undefined;
  const plans = inCreationOrder([...(await writtenPlans(context, job)), view]);
  const late = new Set<string>();
  for (const each of plans.filter(({ state }) => state === PlanState.partial)) {
    const names = await onlyLateDevices(store, each);
    const incomplete = names === undefined ? await unreachedText(store, each) : undefined;
    if (incomplete !== undefined) return { incomplete };
    for (const name of names ?? []) late.add(name);
  }
  if (late.size === 0) return {};
  for (const each of plans) if (await hasChangedDevice(context, each)) return { late: [...late] };
  return { late: [...late], unsent: true };
}

async function unreachedText(store: GraphStore, view: PlanView): Promise<string | undefined> {
  const lacking = (await devicesLacking(store, view)) ?? [];
  if (lacking.length === 0) return undefined;
  const names = await deviceNames(store);
  const devices = namesText(lacking.map((id) => names.get(id) ?? id));
  return `plan ${view.plan.plan} has not reached ${devices}. Run: tenure plan retry ${view.plan.plan}`;
}

/** A device that the plan only read is `applied` too. */
async function hasChangedDevice(context: CiContext, { plan }: PlanView): Promise<boolean> {
  const parts = await unlessPruned(planParts(context.store, plan));
  if (parts === undefined) return false;
  for (const device of await appliedDevices(context.store, plan.plan))
    if ((await changesOn(context, parts, device)).length > 0) return true;
  return false;
}

/** A late device has just got the change, and the partial plan does not show it yet. That is no failure. */
export async function awaitsLateOutcome(store: GraphStore, view: PlanView): Promise<boolean> {
  if (view.state !== PlanState.partial) return false;
  const { plan } = view.plan;
  const outcomes = await store.outcomes(plan);
  const open = new Set(outcomes.filter(({ outcome }) => outcome.kind !== "applied").map(({ device }) => device));
  const isUnrecorded = ({ lateDevice = "", state }: ChangePlan): boolean =>
    state === PlanState.applying || (state === PlanState.applied && (open.size === 0 || open.has(lateDevice)));
  return (await latePlansOf(store, view)).some(isUnrecorded);
}
