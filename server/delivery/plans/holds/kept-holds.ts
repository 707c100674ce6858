/** Holds derive from the records of plans. A prune must neither end a hold nor bring one back. */
import { FINAL_PLAN_STATES, PlanState } from "../../../../contract/plan-state.ts";
import type { PruneRequest } from "../../../../graph/history/prune.ts";
import type { NodeChange } from "../../../../plan/approval/node-changes.ts";
import { planScope } from "../../../base/stored/plan-scope.ts";
import { planParts, unlessPruned } from "../../../base/stored/stored-plan.ts";
import { type Hold, isReleased, liftHold, unmetHold } from "./holds.ts";
import { type HoldContext, changesOn } from "./planned-changes.ts";
import { firstUnsent } from "./unsent-changes.ts";
import type { PlanLookup } from "../../../../graph/plans/plan-index.ts";

/** The holds of ended plans that this prune would otherwise delete. */
export async function keptHolds(
  context: HoldContext,
  request: Pick<PruneRequest, "before" | "actor">,
  mode: "prune" | "preview",
): Promise<readonly Hold[]> {
  const { store } = context;
  const index = await store.planIndex();
  const kept: Hold[] = [];
  for (const view of await store.plans([...FINAL_PLAN_STATES])) {
    const hold = await unmetHold(store, view);
    if (hold === undefined || earliestTime(index, hold) >= request.before.toISOString()) continue;
    const isHeld = await unlessPruned(hasHeldChange(context, hold));
    if (view.state !== PlanState.partial) {
      if (isHeld === true) kept.push(hold);
    } else if (isHeld === false && mode === "prune") {
      // A partial plan is never pruned, but the plans that completed it are.
      await liftHold(store, view.plan.plan, { actor: request.actor, comment: "later plans have its changes" });
    }
  }
  return kept;
}

/** Of the hold and the later plans, whose clock may have been behind. */
export function earliestTime(index: PlanLookup, { since }: Hold): string {
  return index.changedAfter(since).reduce((time, { latest }) => (latest.time < time ? latest.time : time), since.time);
}

async function hasHeldChange(context: HoldContext, hold: Hold): Promise<boolean> {
  const parts = await planParts(context.store, hold.view.plan);
  if (parts === undefined || (await isReleased(context, hold))) return false;
  const changes = new Map<string, readonly NodeChange[]>();
  for (const { device } of planScope(parts)) changes.set(device, await changesOn(context, parts, device));
  return (await firstUnsent(context, hold, changes)) !== undefined;
}
