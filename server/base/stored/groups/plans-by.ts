/**
 * Finds plans by facts that only their documents hold. Each use of a grouping reads the plans that changed since the last.
 * A rebuild or prune replaces the plan index, and the groups with it.
 */
import type { ReadonlyGroups } from "../../../../graph/plans/plan-groups.ts";
import type { PlanClass, PlanLookup } from "../../../../graph/plans/plan-index.ts";
import { type PlanView, byCreation } from "../../../../graph/plans/plan-view.ts";
import { getOrCreate } from "../../../../model/grouped.ts";
import type { CacheContext } from "../../caches.ts";
import { GroupedPlans, type Grouping } from "./grouped-plans.ts";

export interface PlanSearch {
  readonly among: PlanClass;
  readonly grouping: Grouping;
  readonly isWanted: (key: string) => boolean;
}

/** Most searches end among so many of the newest plans, and then need not fill a grouping. */
const MAX_TESTED = 200;

const groupsOfIndex = new WeakMap<PlanLookup, Map<Grouping, GroupedPlans>>();

export async function plansBy(context: CacheContext, grouping: Grouping): Promise<ReadonlyGroups> {
  return groupedPlans(await context.store.planIndex(), grouping).catchUp(context);
}

/** Newest first, every plan of the class that has a wanted key or is unreadable. Others come too: the caller tests each. */
export async function* candidatePlans(
  context: CacheContext,
  { among, grouping, isWanted }: PlanSearch,
): AsyncGenerator<PlanView> {
  const index = await context.store.planIndex();
  const grouped = groupedPlans(index, grouping);
  const isSmall = index.classes.count(among) <= MAX_TESTED;
  const newest = grouped.isFilled && !isSmall ? [] : index.classes.newest(among, MAX_TESTED);
  yield* newest;
  if (isSmall) return;
  const groups = await grouped.catchUp(context);
  const sources = groups.keys().flatMap((key) => (isWanted(key) ? [groups.newestFirst(key)] : []));
  const last = newest.at(-1);
  for (const view of merged([...sources, [...grouped.unreadable].reverse().values()]))
    if (last === undefined || byCreation(view, last) < 0) yield view;
}

function groupedPlans(index: PlanLookup, grouping: Grouping): GroupedPlans {
  const known = getOrCreate(groupsOfIndex, index, () => new Map<Grouping, GroupedPlans>());
  return getOrCreate(known, grouping, () => new GroupedPlans(grouping, index));
}

/** Newest first, each plan once: (9, 4, 1) and (9, 7) give 9, 7, 4, 1. */
function* merged(sources: readonly Iterator<PlanView>[]): Generator<PlanView> {
  const heads = new Map<Iterator<PlanView>, PlanView>();
  const advance = (source: Iterator<PlanView>): void => {
    const next = source.next();
    if (next.done === true) heads.delete(source);
    else heads.set(source, next.value);
  };
  sources.forEach(advance);
  while (heads.size > 0) {
    const newest = [...heads.values()].reduce((a, b) => (byCreation(a, b) < 0 ? b : a));
    yield newest;
    for (const [source, { plan }] of heads) if (plan.plan === newest.plan.plan) advance(source);
  }
}
