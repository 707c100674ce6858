/** Reads what a change depends on besides its own records. No device is contacted. */
import { haltText } from "../../../../contract/halt-reasons.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/plans/plan-view.ts";
import {
  type Change,
  type ChangePlan,
  type Situation,
  currentPlan,
  isUndecided,
} from "../../../../plan/lifecycle/change.ts";
import { mayBeCarried } from "../../../../plan/lifecycle/lasting-approvals.ts";
import { isDue, lateDevices } from "../../../../plan/lifecycle/late-devices.ts";
import { awaitedDevices } from "../../../../plan/lifecycle/next-actions.ts";
import type { Reason } from "../../../../plan/review/reason.ts";
import { haltReason } from "../../procedures/alerts/halts.ts";
import { readRun } from "../../procedures/run/procedure-run.ts";
import { isReserved, reservedReasons } from "../../procedures/run/reservations.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { pausedDeviceReasons } from "../../transactions/paused-writes.ts";
import { findPlan } from "../find-plan.ts";
import { notChecked } from "../known-blockers.ts";
import { planFootprint } from "../plan-footprint.ts";
import { knownStaleness } from "../staleness/plan-staleness.ts";
import { unlessPruned } from "../../../base/stored/stored-plan.ts";
import { unresolvedPartialPlans } from "../../../inventory/transactions/unfinished-plans.ts";
import { readChange } from "./read-change.ts";
import { getOrCreate } from "../../../../model/grouped.ts";
import type { PlanLookup } from "../../../../graph/plans/plan-index.ts";
import { commonWindow } from "../../../../plan/approval/approval-window.ts";
import { timesOf } from "../../../../plan/approval/requested-window.ts";
import { planSubject } from "../../../base/stored/plan-subject.ts";
import { closedCalendar } from "../../calendars/calendar-guard.ts";
import { approvalShortfall } from "../decisions/renewal.ts";
import { timestampText } from "../../../../plan/text/time-text.ts";

export interface ObservedChange {
  readonly change: Change;
  readonly situation: Situation;
}

export async function observeChange(context: RequestContext, view: PlanView): Promise<ObservedChange> {
  const change = await readChange(context.store, view);
  const now = Date.now();
  const staleness = new Map<string, readonly Reason[]>();
  for (const plan of change.plans.filter(dependsOnStaleness)) staleness.set(plan.id, await stalenessOf(context, plan));
  const current = currentPlan(change);
  const halt = await unlessPruned(haltOf(context, current));
  const shortfall = await unlessPruned(shortfallOf(context, change, current));
  const lostWindow = await lostWindowOf(context, current).catch(() => undefined);
  const obstacles = await obstaclesOf(context, change, now);
  return { change, situation: { now, zone: context.timeZone, staleness, halt, obstacles, shortfall, lostWindow } };
}

/** The plan of a late device is not replaced before its start. */
function dependsOnStaleness(plan: ChangePlan): boolean {
  return isUndecided(plan) && plan.approvals.length > 0 && (plan.lateDevice === undefined || !mayBeCarried(plan));
}

async function stalenessOf(context: RequestContext, plan: ChangePlan): Promise<readonly Reason[]> {
  const { id, changed } = plan;
  const view = await findPlan(context.store, id);
  const reasons = await knownStaleness(context, view).catch(notChecked);
  // A plan that was made during another procedure's drain would differ, and lose its approvals.
  if (reasons.length > 0 && mayBeCarried(plan) && (await isReserved(context, view))) return [];
  // A plan that has started meanwhile differs from the state by its own change.
  if ((await findPlan(context.store, id)).changed !== changed) return [];
  return reasons.filter(({ code }) => code !== "not-checked");
}

async function haltOf({ store }: RequestContext, { id, state }: ChangePlan): Promise<Situation["halt"]> {
  const view = state === PlanState.applying ? await store.plan(id) : undefined;
  const run = view?.plan.isProcedure ? await readRun(store, view) : undefined;
  const reason = run && (await haltReason(store, run));
  return reason && { needs: reason === "approval" ? "approval" : "attention", message: `it ${haltText(reason)}` };
}

async function shortfallOf(context: RequestContext, change: Change, plan: ChangePlan): Promise<string | undefined> {
  const due = lateDevices(change, plan, { now: Date.now() }).filter(isDue);
  if (due.length === 0) return undefined;
  const ids = due.map(({ id }) => id);
  return (await approvalShortfall(context, await findPlan(context.store, plan.id), ids))?.message;
}

/** The review of the plan reports documents or calendars that cannot be read. */
async function lostWindowOf(context: RequestContext, plan: ChangePlan): Promise<string | undefined> {
  if (!isUndecided(plan)) return undefined;
  const { store, timeZone } = context;
  const view = await findPlan(store, plan.id);
  if (plan.state === PlanState.held) {
    const reason = await closedCalendar(store, view.plan, commonWindow(plan.approvals));
    return reason?.code === "no-window" ? reason.message : undefined;
  }
  const { window } = await planSubject(context, view.plan);
  if (window === undefined || timesOf(window).until > Date.now()) return undefined;
  const ended = timestampText(timesOf(window).until, timeZone);
  return `its window ended at ${ended}, before it was approved. To move it, run: tenure plan refresh ${plan.id}`;
}

async function obstaclesOf(context: RequestContext, change: Change, now: number): Promise<ReadonlyMap<string, string>> {
  const obstacles = new Map<string, string>();
  for (const partial of change.plans) {
    const due = lateDevices(change, partial, { now }).filter(isDue);
    const ids = due.map(({ id }) => id);
    const earlier = await earlierChanges(context, partial, ids);
    for (const { id, name } of due) {
      const [blocker] = [
        ...(await pausedDeviceReasons(context.store, [id])),
        ...(await reservedReasons(context, undefined, [id])),
      ];
      const first = earlier.get(id);
      if (blocker !== undefined) obstacles.set(id, blocker.message);
      else if (first !== undefined) obstacles.set(id, `${name} gets plan ${first} first`);
    }
  }
  return obstacles;
}

/** A device gets its changes in the order of their plans. Returns the oldest plan that each device still waits for. */
async function earlierChanges(
  context: RequestContext,
  partial: ChangePlan,
  devices: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const found = new Map<string, string>();
  if (devices.length === 0) return found;
  const byDevice = await partialPlansByDevice(context);
  const awaited = new Map<PlanView, ReadonlySet<string>>();
  for (const id of devices)
    for (const view of byDevice.get(id) ?? []) {
      if (view.plan.plan === partial.id) break;
      if (!awaited.has(view))
        awaited.set(view, new Set(awaitedDevices(await readChange(context.store, view), Date.now())));
      if (awaited.get(view)?.has(id) !== true) continue;
      found.set(id, view.plan.plan);
      break;
    }
  return found;
}

type PlansByDevice = ReadonlyMap<string, readonly PlanView[]>;

const partialPlans = new WeakMap<PlanLookup, { readonly version: number; readonly byDevice: PlansByDevice }>();

/** Oldest first. Each of many pending changes asks, so it is built once for each version of the index. */
async function partialPlansByDevice(context: RequestContext): Promise<PlansByDevice> {
  const index = await context.store.planIndex();
  const { version } = index;
  const known = partialPlans.get(index);
  if (known?.version === version) return known.byDevice;
  const byDevice = new Map<string, PlanView[]>();
  for (const view of await unresolvedPartialPlans(context.store))
    for (const id of (await unlessPruned(planFootprint(context, view.plan)))?.devices ?? [])
      getOrCreate(byDevice, id, () => []).push(view);
  partialPlans.set(index, { version, byDevice });
  return byDevice;
}
