/**
 * A hold is the condition of an approval with `--hold`, `--at` or `--until`. It belongs to the change, so it can outlast its plan.
 * A plan that a calendar defers has a hold too. That one ends with the plan, because the calendar also restricts the next plan.
 */
import type { DecisionAnswer } from "../../../../contract/api/plans/views.ts";
import { FINAL_PLAN_STATES, PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { getOrCreate } from "../../../../model/grouped.ts";
import {
  type ApprovalWindow,
  type Condition,
  commonWindow,
  conditionOf,
  hasExpired,
  heldText,
} from "../../../../plan/approval/approval-window.ts";
import { plannedPut } from "../../changes/newer-puts/last-files.ts";
import { conflict } from "../../../base/request-error.ts";
import { findPlan } from "../find-plan.ts";
import { committedRevision, unlessPruned } from "../../../base/stored/stored-plan.ts";
import type { CacheContext } from "../../../base/caches.ts";
import { isRevertedInGit } from "./reverted-commit.ts";
import type { Moment } from "../../../../graph/plans/plan-view.ts";
import { heldFor } from "../../calendars/schedule-views.ts";
import { storedFact } from "../../../../graph/plans/plan-facts.ts";
import { readChain, readPlan } from "../lifecycle/read-change.ts";
import { laterPlansOf } from "../lifecycle/plan-questions.ts";
import { successorsOf } from "../../../../plan/lifecycle/change.ts";
import { awaitsCarriedApprovals } from "../../../../plan/lifecycle/lasting-approvals.ts";
import type { ZoneContext } from "../../../inventory/server-context.ts";

export interface Hold {
  readonly view: PlanView;
  readonly window: ApprovalWindow;
  /** Undefined if no approver gave one. */
  readonly condition: Condition | undefined;
  /** The plan would have started with its last approval, but a calendar was closed. */
  readonly isDeferred: boolean;
  /** An approver gave a time. The configured expiry of approvals alone makes no window. */
  readonly isTimed: boolean;
  /** The first approval that has a condition or was deferred. */
  readonly since: Moment;
  /** The number of such approvals. */
  readonly approvals: number;
}

const NOT_APPLIED = Object.values(PlanState).filter((state) => state !== PlanState.applied);
export const DECLINED: readonly PlanState[] = [PlanState.withdrawn, PlanState.rejected, PlanState.cancelled];
const STARTED: readonly PlanState[] = [PlanState.partial, PlanState.aborted, PlanState.stale];

/** The plans that may have a hold. Each transaction asks, so all plans are searched only once. */
const candidates = new WeakMap<GraphStore, { readonly plans: Set<string>; isComplete: boolean }>();

function candidatesOf(store: GraphStore): NonNullable<ReturnType<typeof candidates.get>> {
  return getOrCreate(candidates, store, () => ({ plans: new Set<string>(), isComplete: false }));
}

/** Call it before an approval is recorded that has a condition or is deferred. */
export function expectHold(store: GraphStore, plan: string): void {
  candidatesOf(store).plans.add(plan);
}

/** The holds that are neither met nor lifted. Every preflight asks, so the costly `isReleased` is left to the caller. */
export async function unmetHolds(store: GraphStore): Promise<readonly Hold[]> {
  const known = candidatesOf(store);
  for (const view of known.isComplete ? [] : await store.plans(NOT_APPLIED))
    if ((await approvedHold(store, view)) !== undefined) known.plans.add(view.plan.plan);
  known.isComplete = true;
  const holds: Hold[] = [];
  for (const plan of known.plans) {
    const view = await store.plan(plan);
    if (view === undefined || view.state === PlanState.applied) known.plans.delete(plan);
    const hold = view && (await unmetHold(store, view));
    if (hold !== undefined) holds.push(hold);
  }
  return holds;
}

/** The holds of plans that can still start. A lift does not stop a plan, so lifted ones count. */
export async function openHolds(store: GraphStore): Promise<readonly Hold[]> {
  const holds: Hold[] = [];
  for (const view of await store.plans([PlanState.waiting, PlanState.held])) {
    const hold = await approvedHold(store, view);
    if (hold !== undefined && delaysStart(hold)) holds.push(hold);
  }
  return holds;
}

export function delaysStart({ condition, isDeferred }: Hold): boolean {
  return condition === "start" || isDeferred;
}

/** `--until` alone starts a plan at once, so it does not replace `--at` or `--hold`. A calendar restricts the refresh by itself. */
export function takesOver(condition: Condition | undefined, hold: Hold): boolean {
  return condition === "start" || condition === hold.condition || hold.condition === undefined;
}

/** What the change is held for. */
export async function holdText(context: ZoneContext, { view, window, condition, isDeferred }: Hold): Promise<string> {
  if (isDeferred && view.state === PlanState.held) return heldFor(context, view);
  return condition === undefined ? "the window of a calendar" : heldText(window, context.timeZone);
}

export async function unmetHold(store: GraphStore, view: PlanView): Promise<Hold | undefined> {
  const hold = view.state === PlanState.applied ? undefined : await approvedHold(store, view);
  if (hold === undefined || (isMet(hold) && !(await awaitsCalendar(store, hold)))) return undefined;
  return (await isLifted(store, hold)) ? undefined : hold;
}

/** Also while Tenure carries the approvals over to a new plan. */
async function awaitsCalendar(store: GraphStore, { view, isDeferred }: Hold): Promise<boolean> {
  if (!isDeferred) return false;
  if (!FINAL_PLAN_STATES.has(view.state)) return true;
  const chain = await readChain(store, view);
  return successorsOf(chain, await readPlan(store, view)).some((next) => awaitsCarriedApprovals(chain, next));
}

/** Whether the hold ended with its plan or a Git revert, or passed to a refresh. */
export async function isReleased(context: CacheContext, { view }: Hold): Promise<boolean> {
  const { store } = context;
  if ((await unlessPruned(isRevertedInGit(context, view))) === true) return true;
  if (!FINAL_PLAN_STATES.has(view.state)) return false;
  if (!(await isHandedOn(store, view))) return isDropped(store, view);
  candidatesOf(store).plans.delete(view.plan.plan);
  return true;
}

/** The hold as it was approved, whatever became of it. */
export async function approvedHold(store: GraphStore, view: PlanView): Promise<Hold | undefined> {
  if (view.plan.direction === "accept" || view.plan.direction === "export") return undefined;
  // Once a procedure runs, it reserves its devices instead. No later plan inherits its steps.
  if (view.plan.isProcedure && view.state !== PlanState.waiting && view.state !== PlanState.held) return undefined;
  const approvals = (await store.approvals(view.plan.plan)).filter((each) => each.kind === "approval");
  const asksToStart = approvals.every(({ hold }) => hold === "start");
  const deferred = asksToStart ? approvals.find(({ state }) => state === PlanState.held) : undefined;
  const conditional = approvals.filter((each) => conditionOf(each) !== undefined || each === deferred);
  const conditions = conditional.map(conditionOf);
  const [first] = conditional;
  if (first === undefined) return undefined;
  return {
    view,
    window: commonWindow(approvals),
    condition: conditions.includes("start") ? "start" : conditions.find((each) => each === "end"),
    isDeferred: deferred !== undefined,
    isTimed: conditional.some(({ at, hasEnd }) => at !== undefined || hasEnd === true),
    since: first,
    approvals: conditional.length,
  };
}

/**
 * After a failed attempt, a correction may go out while the window is open, or once `plan apply` has released the change.
 * The window of a cancelled plan releases nothing. An end alone holds nothing until it has passed.
 */
function isMet({ view, window, condition, isTimed }: Hold): boolean {
  if (condition === "start" && !FINAL_PLAN_STATES.has(view.state)) return false;
  if (condition === "start" && DECLINED.includes(view.state)) return false;
  if (window.start === "manual" && !STARTED.includes(view.state)) return false;
  const now = Date.now();
  return !isTimed || ((window.at ?? now) <= now && !hasExpired(window, now));
}

/** The change was ended by its name, and no directory, commit, inventory or revision carries its change into later plans. */
async function isDropped(store: GraphStore, view: PlanView): Promise<boolean> {
  const { plan, state } = view;
  if (!DECLINED.includes(state) || store.losses.latest?.plans?.includes(plan.plan) === true) return false;
  if ((await committedRevision(store, view)) !== undefined) return false;
  const put = await plannedPut(store, plan);
  if (put !== undefined && (put.directories !== undefined || put.commit !== undefined || put.isRefresh)) return false;
  return (await laterPlansOf(store, view)).every((later) => DECLINED.includes(later.state));
}

/** A refresh that is approved with a condition of its own takes the hold over. */
export async function isHandedOn(store: GraphStore, view: PlanView): Promise<boolean> {
  const later = await laterPlansOf(store, view);
  return later.some(({ approvals }) => approvals.some((each) => conditionOf(each) !== undefined));
}

/** Whether the plan, or one that was made in its place, was applied. */
export async function wasApplied(store: GraphStore, view: PlanView): Promise<boolean> {
  return [view, ...(await laterPlansOf(store, view))].some(({ state }) => state === PlanState.applied);
}

/** A lift does not cover the approvals that follow it. */
function liftReason({ approvals }: Hold): string {
  return `Approvals${approvals}`;
}

export async function isLifted(store: GraphStore, hold: Hold): Promise<boolean> {
  return (await storedFact(store, hold.view.plan.plan, "HoldLifted"))?.code === liftReason(hold);
}

/** Lets other plans send the plan's changes. The plan itself keeps its state and window. Safe to repeat. */
export async function liftHold(
  store: GraphStore,
  plan: string,
  { actor, comment }: { readonly actor: string; readonly comment?: string | undefined },
): Promise<DecisionAnswer> {
  const view = await findPlan(store, plan);
  const hold = await approvedHold(store, view);
  if (hold === undefined)
    throw conflict("wrong-state", `plan ${plan} has no hold or maintenance window to lift`, `tenure plan show ${plan}`);
  await store.recordChange({
    event: "fact",
    plan,
    type: "HoldLifted",
    holds: true,
    code: liftReason(hold),
    message: comment === undefined ? `lifted by ${actor}` : `lifted by ${actor}: ${comment}`,
  });
  return { plan, state: view.state, notice: "Other plans may now send its changes, with their own approvals" };
}
