/** The links between a change and its revert. */
import { PlanState } from "../../../contract/plan-state.ts";
import type { PlanLookup } from "../../../graph/plans/plan-index.ts";
import type { PlanView } from "../../../graph/plans/plan-view.ts";

export function appliedRevert(index: PlanLookup, plan: string): PlanView | undefined {
  const reverts = index.followers(plan).filter((each) => each.plan.followsAs === "revert");
  return reverts.flatMap((each) => index.plansOf(index.changeOf(each.plan))).find(isAppliedWhole);
}

function isAppliedWhole({ plan, state }: PlanView): boolean {
  return state === PlanState.applied && plan.lateDevice === undefined;
}

/** The ids of changes. */
export interface RevertLinks {
  readonly reverts: string | undefined;
  readonly revertedBy: string | undefined;
}

export function revertLinks(index: PlanLookup, change: string): RevertLinks {
  const plans = index.plansOf(change).map(({ plan }) => plan);
  const reverted = index.get(plans.find(({ followsAs }) => followsAs === "revert")?.follows ?? "");
  const whole = plans.filter(({ lateDevice }) => lateDevice === undefined);
  const [revert] = whole.flatMap(({ plan }) => appliedRevert(index, plan) ?? []);
  return { reverts: reverted && index.changeOf(reverted.plan), revertedBy: revert && index.changeOf(revert.plan) };
}
