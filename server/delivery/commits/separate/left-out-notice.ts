/** The warning that names a held or missed change which a plan leaves out. */
import { PlanState } from "../../../../contract/plan-state.ts";

interface LeftOutCommit extends Readonly<Record<"commit" | "plan" | "change", string>> {
  readonly state: PlanState;
  /** Undefined if the commit was missed. */
  readonly window: string | undefined;
}

export function leftOutNotice({ commit, plan, state, window, change }: LeftOutCommit): string {
  const opening = `not in this plan: commit ${commit}`;
  if (window !== undefined) return `${opening}, whose plan ${plan} is scheduled for ${window}. It changes ${change}`;
  const next = state === PlanState.waiting ? "approve that plan" : `run: tenure plan refresh ${plan}`;
  return `${opening}, whose plan ${plan} is ${state}. It changes ${change}. To apply it, ${next}`;
}
