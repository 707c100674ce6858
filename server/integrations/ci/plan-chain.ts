import { PlanState } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { CiJob } from "./ci-log.ts";
import { isOpen, earlierPlans, laterPlans } from "../../../plan/lifecycle/change.ts";
import { readChain, readPlan } from "../../delivery/plans/lifecycle/read-change.ts";

/** The job's plan with the plans that it refreshes and that refresh it, oldest first. Empty if it has none, or it was pruned. */
export async function planChain(store: GraphStore, { result }: CiJob): Promise<readonly PlanView[]> {
  const own = result?.kind === "planned" && result.plan !== undefined ? await store.plan(result.plan) : undefined;
  if (own === undefined) return [];
  const chain = await readChain(store, own);
  const plan = await readPlan(store, own);
  // A refresh withdraws an open plan.
  const later = isOpen(own) || own.state === PlanState.applied ? [] : laterPlans(chain, plan);
  const plans = [...[...earlierPlans(chain, plan)].reverse(), plan, ...later];
  const index = await store.planIndex();
  return plans.flatMap(({ id }) => (id === plan.id ? own : (index.get(id) ?? [])));
}
