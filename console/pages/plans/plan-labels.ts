import type { PlanSummary, PlanAction } from "../../../contract/api/plans/views.ts";
import type { PlanState } from "../../../contract/plan-state.ts";

/** The server can know that a waiting plan is stale before anybody tries to apply it. */
export function shownState({ state, staleBecause, isPlannedAgain }: PlanSummary): PlanState {
  return staleBecause === undefined || isPlannedAgain === true ? state : "stale";
}

/** The server also accepts the start of a stale plan, which then ends without a change. */
export function asOffered(action: PlanAction): PlanAction {
  return action.leadsTo === "stale" ? { ...action, allowed: false, code: "stale" } : action;
}
