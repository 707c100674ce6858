/** The failed plans that still need a person. */
import type { OriginStatus } from "../../contract/api/system/origins.ts";
import { PlanState } from "../../contract/plan-state.ts";
import type { PlanView } from "../../graph/reads.ts";
import type { CacheContext } from "../caches.ts";
import { planSubject } from "./plan-subject.ts";
import { devicesLacking, unresolvedPartialPlans } from "./unfinished-plans.ts";
import type { Grouping } from "./groups/grouped-plans.ts";
import { plansBy } from "./groups/plans-by.ts";
import { UNAPPLIED_BY_COMMIT } from "./groups/groupings.ts";
import { inCreationOrder, changedAt } from "../../graph/plans/plan-view.ts";
import { correctedTime, earliestReading } from "../../graph/clock/ages.ts";
import { followsEvent } from "../../graph/clock/event-order.ts";

const FAILED: ReadonlySet<PlanState> = new Set([PlanState.failed, PlanState.aborted, PlanState.partial]);
/** For a failure of which nothing shows whether it was resolved. */
const SHOWN_MS = 7 * 86_400_000;

const FAILED_BY_DAY: Grouping = {
  states: [...FAILED],
  keysOf: ({ latest }) => [dayOf(latest.time)],
};

export async function failedPlans(
  context: CacheContext,
  origins: readonly OriginStatus[],
): Promise<readonly PlanView[]> {
  const index = await context.store.planIndex();
  async function isUnresolved(view: PlanView): Promise<boolean> {
    const lacking = await devicesLacking(context.store, view);
    if (lacking !== undefined) return lacking.length > 0;
    if (index.descendants(view.plan.plan).some(({ state }) => state === PlanState.applied)) return false;
    const { commit } = await planSubject(context, view.plan);
    const own = origins.filter(({ origin }) => commit?.origins.includes(origin));
    if (own.some(({ unapplied }) => unapplied.some((each) => each.commit.id === commit?.link.id))) return true;
    const ended = correctedTime(changedAt(view), context.store.clock.history());
    const isOvertaken = context.store.originFiles.table.origins.some(
      ({ origin, after, time }) => !followsEvent(changedAt(view), after, time) && commit?.origins.includes(origin),
    );
    return !isOvertaken && Date.now() - ended < SHOWN_MS;
  }
  const found: PlanView[] = [];
  // A procedure stands for its steps.
  for (const view of await candidates(context, origins))
    if (FAILED.has(view.state) && view.plan.step === undefined && (await isUnresolved(view))) found.push(view);
  return found;
}

/** The plans that are partial, failed recently, or have an unapplied commit. */
async function candidates(context: CacheContext, origins: readonly OriginStatus[]): Promise<readonly PlanView[]> {
  const byDay = await plansBy(context, FAILED_BY_DAY);
  const firstDay = dayOf(new Date(earliestReading(SHOWN_MS, context.store.clock.history())).toISOString());
  const recent = byDay.of(byDay.keys().filter((day) => day >= firstDay));
  const commits = origins.flatMap(({ unapplied }) => unapplied.map(({ commit }) => commit.id));
  const ofCommits = commits.length === 0 ? [] : (await plansBy(context, UNAPPLIED_BY_COMMIT)).of(commits);
  return inCreationOrder([...recent, ...ofCommits, ...(await unresolvedPartialPlans(context.store))]);
}

function dayOf(time: string): string {
  return time.slice(0, time.indexOf("T"));
}
