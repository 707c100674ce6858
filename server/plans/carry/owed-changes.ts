/** The devices that a per-device plan with lasting approvals did not reach. */
import { PlanState } from "../../../contract/plan-state.ts";
import type { OutcomeView, PlanView } from "../../../graph/reads.ts";
import { inCreationOrder } from "../../../graph/plans/plan-view.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { DeviceWrites } from "../../../services/desired-state.ts";
import { sameValue } from "../../../services/ownership/revert.ts";
import { isOpen } from "../plan-views.ts";
import { committedRevision, revisionBody, unlessPruned } from "../stored-plan.ts";
import { isBehind, reachedByRefreshes } from "../unfinished-plans.ts";
import { approvalsOf, mayBeCarried } from "./lasting-approvals.ts";
import { conditionOf } from "../../../plan/approval/approval-window.ts";

export interface OwedChange {
  readonly device: string;
  readonly name: string;
  /** The revision of the change. */
  readonly revision: number;
  /** The plans that were made for this device since, oldest first. */
  readonly attempts: readonly PlanView[];
}

const MAX_ATTEMPTS = 5;
/** Nothing was sent, and the change itself is not at fault. */
export const LATE_REASONS: ReadonlySet<string> = new Set(["unreachable", "running-changed", "changed-out-of-band"]);

export function isLate({ outcome }: OutcomeView): boolean {
  return outcome.kind === "not-applied" && LATE_REASONS.has(outcome.reason?.code ?? "");
}

/** Also after the approvals have expired, or the catch-up has stopped. `only` is the id of one device. */
export async function owedChanges(store: GraphStore, view: PlanView, only?: string): Promise<readonly OwedChange[]> {
  const { plan, policy, body } = view.plan;
  if (view.state !== PlanState.partial || policy !== "per-device" || !(await mayBeCarried(store, view))) return [];
  const revision = await committedRevision(store, view);
  const written = await unlessPruned(revisionBody(store, body));
  if (revision === undefined || written === undefined) return [];
  const outcomes = (await store.outcomes(plan)).filter(({ device }) => only === undefined || device === only);
  const late = new Set(outcomes.filter(isLate).map(({ device }) => device));
  for (const device of await reachedByRefreshes(store, plan)) late.delete(device);
  const attempts = await latePlans(store, plan);
  const owed: OwedChange[] = [];
  for (const writes of written.devices) {
    const { device } = writes;
    if (!late.has(device) || !(await isBehind(store, device, revision)) || !(await isWanted(store, writes))) continue;
    const name = (await store.device(device))?.name ?? device;
    owed.push({ device, name, revision, attempts: attempts.filter((each) => each.plan.lateDevice === device) });
  }
  return owed;
}

export async function latePlans(store: GraphStore, plan: string): Promise<readonly PlanView[]> {
  const index = await store.planIndex();
  const found = index.refreshes(plan).filter((each) => each.plan.lateDevice !== undefined);
  for (const each of found) found.push(...index.refreshes(each.plan.plan));
  return inCreationOrder(found);
}

/** False while it has an open plan, and once a person has had to decide. */
export async function isDue(store: GraphStore, { attempts }: Pick<OwedChange, "attempts">): Promise<boolean> {
  const last = attempts.at(-1);
  if (last === undefined) return true;
  if (isOpen(last) || last.plan.isAutomatic !== true || attempts.length >= MAX_ATTEMPTS) return false;
  if (await hasOwnWindow(store, last)) return false;
  const outcomes = await store.outcomes(last.plan.plan);
  return last.state !== PlanState.cancelled && outcomes.length > 0 && outcomes.every(isLate);
}

/** A further attempt would get the approvals of the first plan, and so run outside the window that a person chose. */
async function hasOwnWindow(store: GraphStore, { plan }: PlanView): Promise<boolean> {
  const approvals = await approvalsOf(store, plan.plan);
  return approvals.some((each) => each.carriedFrom === undefined && conditionOf(each) !== undefined);
}

/** A plan that a calendar holds starts by itself when the window opens. */
export function isHeldOrApplying({ state }: PlanView): boolean {
  return state === PlanState.held || state === PlanState.applying;
}

/** False if later revisions have replaced or reverted all of the writes. */
async function isWanted(store: GraphStore, { device, put, remove }: DeviceWrites): Promise<boolean> {
  const items = (await store.desiredDevice(device))?.items;
  const isKept = ({ item }: DeviceWrites["put"][number]): boolean => {
    const present = items?.get(item.path)?.item;
    return present !== undefined && sameValue(present, item);
  };
  return items !== undefined && (put.some(isKept) || remove.some((path) => !items.has(path)));
}
