/** A person's decisions about whether approvals carry over. */
import { PlanState } from "../../../contract/plan-state.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { badRequest } from "../../request-error.ts";
import { findPlan } from "../find-plan.ts";
import { readHeader } from "../plan-document.ts";
import { isOpen } from "../plan-views.ts";
import { hasLastingApprovals, mayBeCarried } from "./lasting-approvals.ts";
import { owedChanges } from "./owed-changes.ts";
import { setMark } from "./plan-marks.ts";

export async function requireCarriable(
  store: GraphStore,
  { plan, direction, digest, step }: PlanRecord,
): Promise<void> {
  if (step !== undefined) throw badRequest(`plan ${plan} is a step of a procedure; approve it without --carry`);
  const { test, decommissioned } = await readHeader(store, digest);
  if ((direction === "change" || direction === "enforce") && (test ?? decommissioned) === undefined) return;
  throw badRequest(`--carry needs a plan that changes devices or services; approve plan ${plan} without it`);
}

/** A running plan that is cancelled can still end partial or stale. Call it before the cancel, so that a crash loses nothing. */
export async function stopCarryingAfterRun(store: GraphStore, plan: string, actor: string): Promise<void> {
  if (await hasLastingApprovals(store, plan)) await setMark(store, plan, "Stopped", `cancelled by ${actor}`);
}

/** The open plan that Tenure made in place of this one. */
export async function automaticSuccessor(store: GraphStore, plan: string): Promise<string | undefined> {
  const refreshes = (await store.planIndex()).refreshes(plan);
  const next = refreshes.find((each) => each.plan.isAutomatic === true && each.plan.lateDevice === undefined);
  if (next === undefined) return undefined;
  return isOpen(next) ? next.plan.plan : automaticSuccessor(store, next.plan.plan);
}

/** Cancels what is left of a plan that has ended. False if Tenure would not have continued it. */
export async function stopCarrying(store: GraphStore, plan: string, actor: string): Promise<boolean> {
  const view = await findPlan(store, plan);
  const isReplaced = (await store.planIndex()).refreshes(plan).length > 0;
  const goesOn =
    view.state === PlanState.stale
      ? !isReplaced && (await mayBeCarried(store, view))
      : (await owedChanges(store, view)).length > 0;
  if (goesOn) await setMark(store, plan, "Stopped", `cancelled by ${actor}`);
  return goesOn;
}
