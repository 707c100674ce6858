/** The model's answers about one plan, for callers that have only its view. */
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/plans/plan-view.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { type ChangePlan, isOpen, laterPlans, latePlans, planIn } from "../../../../plan/lifecycle/change.ts";
import * as rules from "../../../../plan/lifecycle/lasting-approvals.ts";
import { type LateDevice, catchesUp, isDue, lateDevices } from "../../../../plan/lifecycle/late-devices.ts";
import { readChain, readChange, readPlan } from "./read-change.ts";

export async function mayBeCarried(store: GraphStore, view: PlanView): Promise<boolean> {
  return rules.mayBeCarried(await readPlan(store, view));
}

export async function awaitsCarriedApprovals(store: GraphStore, view: PlanView): Promise<boolean> {
  if (view.plan.isAutomatic !== true) return false;
  return rules.awaitsCarriedApprovals(await readChain(store, view), await readPlan(store, view));
}

export async function awaitsReplacement(store: GraphStore, view: PlanView): Promise<boolean> {
  return rules.awaitsReplacement(await readChain(store, view), await readPlan(store, view));
}

/** The plans that were made in its place, oldest first. */
export async function laterPlansOf(store: GraphStore, view: PlanView): Promise<readonly ChangePlan[]> {
  return laterPlans(await readChain(store, view), await readPlan(store, view));
}

/** The id of the open plan that Tenure made in place of this one. */
export async function automaticSuccessor(store: GraphStore, view: PlanView): Promise<string | undefined> {
  return (await laterPlansOf(store, view)).find((plan) => plan.isAutomatic === true && isOpen(plan))?.id;
}

export async function latePlansOf(store: GraphStore, view: PlanView): Promise<readonly ChangePlan[]> {
  return latePlans(await readChain(store, view), await readPlan(store, view));
}

export async function lateDevicesOf(store: GraphStore, view: PlanView): Promise<readonly LateDevice[]> {
  if (view.state !== PlanState.partial) return [];
  const change = await readChange(store, view);
  const partial = planIn(change, view.plan.plan);
  return partial === undefined ? [] : lateDevices(change, partial, { now: Date.now() });
}

/** The ids of the later plans that are pending on one of these devices. */
export async function plansBehind(
  store: GraphStore,
  view: PlanView,
  devices: readonly LateDevice[],
): Promise<readonly string[]> {
  const ids = new Set(devices.map(({ id }) => id));
  const plans: string[] = [];
  for (const later of ids.size === 0 ? [] : (await store.planIndex()).classes.since(PlanState.partial, view))
    if (later.plan.plan !== view.plan.plan && (await lateDevicesOf(store, later)).some(({ id }) => ids.has(id)))
      plans.push(later.plan.plan);
  return plans;
}

/** The ids of those for which Tenure plans when they answer. */
export async function dueDeviceIds(store: GraphStore, view: PlanView): Promise<readonly string[]> {
  return (await lateDevicesOf(store, view)).filter(isDue).map(({ id }) => id);
}

/** The names of the devices that get the plan's change by themselves. */
export async function devicesCatchingUp(store: GraphStore, view: PlanView): Promise<readonly string[]> {
  return (await lateDevicesOf(store, view)).filter(catchesUp).map(({ name }) => name);
}

/** The same. Undefined unless all other devices of the plan have applied it. */
export async function onlyLateDevices(store: GraphStore, view: PlanView): Promise<readonly string[] | undefined> {
  const names = await devicesCatchingUp(store, view);
  if (names.length === 0) return undefined;
  const lacking = (await store.outcomes(view.plan.plan)).filter(({ outcome }) => outcome.kind !== "applied");
  return lacking.length === names.length ? names : undefined;
}
