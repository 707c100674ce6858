/** The plans that a prune keeps. */
import type { SnapshotPlan } from "./snapshot-documents.ts";
import { mayChange } from "../journal/plan-transitions.ts";
import { changeOfPlan } from "../upgrade/changes.ts";

/**
 * Those that may still change, or ended at `since` or later. A procedure also keeps the plans of its steps, which are the
 * only record of what it has changed, and its refresh or revert, which shows that it must not continue.
 * A plan that may still change keeps those that it refreshes, and a kept plan that names its change keeps all plans of that.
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
  const changes = new Set(all.filter(isKept).flatMap(({ plan }) => plan.change ?? []));
  return all.filter((each) => isKept(each) || changes.has(changeOfPlan(each.plan, (id) => byId.get(id)?.plan)));
}
