import type { PlanLookup } from "../../../../graph/plans/plan-index.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { isUndecided } from "../../../../plan/lifecycle/change.ts";

/**
 * The plan to name in advice: the first that is not about to be withdrawn, or else the first of all.
 * A refresh withdraws its predecessor by a signal, so both are open for a moment.
 */
export function currentPlan(index: PlanLookup, plans: readonly PlanView[]): PlanView | undefined {
  const isReplaced = (view: PlanView): boolean => isUndecided(view) && index.refreshes(view.plan.plan).length > 0;
  return plans.find((view) => !isReplaced(view)) ?? plans[0];
}
