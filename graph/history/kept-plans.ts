/** The plans that a prune keeps. */
import type { SnapshotPlan } from "./snapshot-documents.ts";
import { mayChange } from "../journal/plan-transitions.ts";

/**
 * Those that may still change, or ended at `since` or later. A procedure also keeps the plans of its steps, which are the
 * only record of what it has changed, and its refresh or revert, which shows that it must not continue.
 */
export function keptPlans(all: readonly SnapshotPlan[], since: string): readonly SnapshotPlan[] {
  const byId = new Map(all.map((each) => [each.plan.plan, each]));
  function isKept({ plan, state, latest }: SnapshotPlan): boolean {
    if (mayChange(state) || latest.time >= since) return true;
    const procedure = byId.get((plan.isProcedure ? plan.follows : plan.step?.procedure) ?? "");
    return procedure !== undefined && isKept(procedure);
  }
  return all.filter(isKept);
}
