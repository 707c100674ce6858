import type { PlanSummary } from "../../../contract/api.ts";
import type { PlanState } from "../../../contract/plan-state.ts";

const TITLES = { change: "Change", enforce: "Correct drift", accept: "Accept drift", export: "Export a goal file" };

export function planTitle({ direction }: PlanSummary): string {
  return TITLES[direction];
}

/** The server can know that a waiting plan is stale before anybody tries to apply it. */
export function shownState({ state, staleBecause }: PlanSummary): PlanState {
  return staleBecause === undefined ? state : "stale";
}
