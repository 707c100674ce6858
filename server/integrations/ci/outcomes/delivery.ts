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
import type { ChangePlan, WriteAtRisk } from "../../../../plan/lifecycle/change.ts";
import { risksText, statusOf } from "../../../../plan/lifecycle/status.ts";
import { readChange } from "../../../delivery/plans/lifecycle/read-change.ts";

export interface Delivery {
  /** The names of the devices that lack the change, and get it when they answer. */
  readonly late?: readonly string[] | undefined;
  /** There are late devices, and no device has the change yet. */
  readonly unsent?: true | undefined;
  /** Why the change is pending on a device that is not late: Tenure retries a save, or a resource waits. */
  readonly pendingReason?: string | undefined;
  /** `pendingReason` is only about resources that wait. */
  readonly onlyWaits?: true | undefined;
  /** Why a plan that was applied needs a person. */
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
  const risks = await risksOf(store, plans);
  if (risks.incomplete !== undefined || late.size === 0) return risks;
  for (const each of plans) if (await hasChangedDevice(context, each)) return { ...risks, late: [...late] };
  return { ...risks, late: [...late], unsent: true };
}

async function risksOf(store: GraphStore, plans: readonly PlanView[]): Promise<Delivery> {
  const pending: WriteAtRisk[] = [];
  for (const view of plans) {
    const change = await readChange(store, view);
    const { atRisk = [] } = change;
    if (atRisk.length === 0) continue;
    const { status, reason } = statusOf(change, { now: Date.now() });
    if (status === "needs-attention") return { incomplete: reason };
    if (status === "pending") pending.push(...atRisk);
  }
  if (pending.length === 0) return {};
  const saves = pending.filter(({ waits }) => !waits);
  return saves.length === 0
    ? { pendingReason: risksText(pending), onlyWaits: true }
    : { pendingReason: risksText(saves) };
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
