/** A procedure that was run outside Git may run any number of times, so a job only warns of such a run. */
import type { GraphStore } from "../../../../graph/store.ts";
import { isRevertPlan, unlessPruned } from "../../../base/stored/stored-plan.ts";
import { requestOf } from "../../../base/stored/stored-procedure.ts";
import { RUN_STATES } from "./procedure-jobs.ts";

export async function otherRunWarnings(store: GraphStore, name: string): Promise<readonly string[]> {
  const runs = (await store.plans(RUN_STATES)).filter(({ plan }) => plan.isProcedure);
  for (const { plan, state } of runs.reverse()) {
    if (await isRevertPlan(store, plan)) continue;
    const request = await unlessPruned(requestOf(store, plan));
    if (request?.name === name && request.commit === undefined)
      return [
        `Warning: procedure ${name} has run outside Git as plan ${plan.plan}, which is ${state}. This runs it again.`,
      ];
  }
  return [];
}
