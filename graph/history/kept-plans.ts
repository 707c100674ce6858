/** The plans that a prune keeps. */
import type { SnapshotPlan } from "./snapshot-documents.ts";
import { mayChange } from "../journal/plan-transitions.ts";

/**
 * Those that may still change, or ended at `since` or later. A procedure also keeps the plans of its steps, which are the
 * only record of what it has changed, and its refresh or revert, which shows that it must not continue.
 * A plan that may still change keeps those that it refreshes, because the first one gives their change its id.
 */
export function keptPlans(all: readonly SnapshotPlan[], since: string): readonly SnapshotPlan[] {
  const byId = new Map(all.map((each) => [each.plan.plan, each]));
  const unfinished = new Set(all.filter(({ state }) => mayChange(state)));
  for (const { plan } of unfinished) {
    const earlier = plan.followsAs === "refresh" ? byId.get(plan.follows ?? "") : undefined;
    if (earlier !== undefined) unfinished.add(earlier);
  }
  function isKept(each: SnapshotPlan): boolean {
    const { plan, latest } = each;
    if (unfinished.has(each) || latest.time >= since) return true;
    const procedure = byId.get((plan.isProcedure ? plan.follows : plan.step?.procedure) ?? "");
    return procedure !== undefined && isKept(procedure);
  }
  return all.filter(isKept);
}
