import type { PlanWatch } from "../../../contract/api/plans/requests.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { askUntil } from "../../base/long-poll.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { notFound } from "../../base/request-error.ts";

export async function findPlan(store: GraphStore, id: string): Promise<PlanView> {
  const plan = await store.plan(id);
  if (plan !== undefined) return plan;
  const pruned = (await store.prunedAt()) === undefined ? "" : ". A pruned plan is only in backups and in tenure audit";
  throw notFound("unknown-plan", `there is no plan ${id}`, `tenure plan list${pruned}`);
}

export function watchPlan(
  { store, closing }: RequestContext,
  id: string,
  { wait, after }: PlanWatch,
): Promise<PlanView> {
  return askUntil(() => findPlan(store, id), {
    done: ({ state }) => state !== after,
    isDue: async () => (await store.plan(id))?.state !== after,
    waitSeconds: wait,
    signal: closing,
  });
}
