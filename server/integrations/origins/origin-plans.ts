/** The unapplied plans that can matter to the status of an origin. */
import type { PutCommit } from "../../../contract/commit.ts";
import { OPEN_PLAN_STATES } from "../../../contract/plan-state.ts";
import { type PlanView, inCreationOrder } from "../../../graph/plans/plan-view.ts";
import type { CacheContext } from "../../base/caches.ts";
import { FIRST_SUCCESSOR, OUTSTANDING_BY_ORIGIN, UNAPPLIED_BY_COMMIT } from "../../base/stored/groups/groupings.ts";
import { plansBy } from "../../base/stored/groups/plans-by.ts";
import { planSubject } from "../../base/stored/plan-subject.ts";
import { unresolvedPartialPlans } from "../../inventory/transactions/unfinished-plans.ts";

export interface CommitPlan {
  readonly view: PlanView;
  readonly commit: PutCommit;
}

/** Those that are open, are partial and unresolved, or may follow the applied commit and are not withdrawn. Oldest first. */
export async function currentPlans(
  context: CacheContext,
  origin: string,
  appliedCommit: string | undefined,
): Promise<readonly CommitPlan[]> {
  const outstanding = await plansBy(context, OUTSTANDING_BY_ORIGIN);
  const first =
    appliedCommit === undefined
      ? outstanding.oldest(origin)
      : (await plansBy(context, FIRST_SUCCESSOR)).oldest(appliedCommit);
  const later = first === undefined ? [] : outstanding.since(origin, first);
  const open = await context.store.plans(OPEN_PLAN_STATES);
  const partial = await unresolvedPartialPlans(context.store);
  const plans: CommitPlan[] = [];
  for (const view of inCreationOrder([...later, ...open, ...partial])) {
    const { commit } = await planSubject(context, view.plan);
    if (commit?.origins.includes(origin)) plans.push({ view, commit });
  }
  return plans;
}

/** The newest unapplied plan of a commit. */
export async function lastPlanOf(context: CacheContext, origin: string, id: string): Promise<CommitPlan | undefined> {
  for (const view of (await plansBy(context, UNAPPLIED_BY_COMMIT)).newestFirst(id)) {
    const { commit } = await planSubject(context, view.plan);
    if (commit?.origins.includes(origin)) return { view, commit };
  }
  return undefined;
}
