import { FINAL_PLAN_STATES, PlanState } from "../../contract/plan-state.ts";
import type { GraphStore } from "../../graph/store.ts";

/** A backup holds no workflows, so after a restore each open plan needs a command that ends it. */
export async function plansToEnd(
  store: GraphStore,
): Promise<readonly { plan: string; state: PlanState; command: "cancel" | "withdraw" }[]> {
  return (await store.plans())
    .filter(({ state }) => !FINAL_PLAN_STATES.has(state))
    .map(({ plan: { plan }, state }) => ({
      plan,
      state,
      command: state === PlanState.applying ? "cancel" : "withdraw",
    }));
}
