/** The changes that are neither applied nor cancelled. An approved one stays here until a person acts on it. */
import { OPEN_PLAN_STATES, PlanState } from "../../../../contract/plan-state.ts";
import { type PlanView, inCreationOrder } from "../../../../graph/plans/plan-view.ts";
import { factOf } from "../../../../graph/plans/plan-facts.ts";
import { hasOpenPlan, statusOf } from "../../../../plan/lifecycle/status.ts";
import type { CacheContext } from "../../../base/caches.ts";
import type { Grouping } from "../../../base/stored/groups/grouped-plans.ts";
import { plansBy } from "../../../base/stored/groups/plans-by.ts";
import { unresolvedPartialPlans } from "../../../inventory/transactions/unfinished-plans.ts";
import type { ChangeReader } from "./change-views.ts";
import type { ObservedChange } from "./situation.ts";
import { plansAtRisk } from "./writes-at-risk.ts";

const FAILED: readonly PlanState[] = [PlanState.stale, PlanState.aborted, PlanState.expired, PlanState.failed];

const KEY = "interrupted";
/** The fact is recorded before the withdrawal. */
const INTERRUPTED: Grouping = {
  states: [PlanState.withdrawn],
  keysOf: async ({ plan }, { store }) => ((await factOf(store, plan.plan, "Interrupted")) === undefined ? [] : [KEY]),
};

/** Ended plans whose change is applied or cancelled. A retry replaces the view, and a refresh is a plan of its own. */
const finished = new WeakSet<PlanView>();

/** Oldest first. */
export async function unfinishedChanges(context: CacheContext, read: ChangeReader): Promise<readonly ObservedChange[]> {
  const found = new Set<ObservedChange>();
  for (const view of await candidates(context)) {
    if (finished.has(view) || view.plan.step !== undefined) continue;
    const observed = await read(view);
    const { status } = statusOf(observed.change, observed.situation);
    if (hasOpenPlan(observed.change) || (status !== "applied" && status !== "cancelled")) found.add(observed);
    // What a partial plan has left to do also depends on desired state, and an applied one can be at risk again.
    else if (view.state !== PlanState.partial && view.state !== PlanState.applied) finished.add(view);
  }
  return [...found];
}

async function candidates(context: CacheContext): Promise<readonly PlanView[]> {
  const { store } = context;
  return inCreationOrder([
    ...(await store.plans([...OPEN_PLAN_STATES, ...FAILED])),
    ...(await unresolvedPartialPlans(store)),
    ...(await plansBy(context, INTERRUPTED)).of([KEY]),
    ...(await plansAtRisk(store)),
  ]);
}
