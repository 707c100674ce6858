/** The failed plans that still need a person. */
import type { OriginStatus } from "../../contract/api/system/origins.ts";
import { PlanState } from "../../contract/plan-state.ts";
import type { PlanView } from "../../graph/reads.ts";
import type { CacheContext } from "../caches.ts";
import { planSubject } from "./plan-subject.ts";
import { devicesLacking } from "./unfinished-plans.ts";

const FAILED: ReadonlySet<PlanState> = new Set([PlanState.failed, PlanState.aborted, PlanState.partial]);
/** For a failure of which nothing shows whether it was resolved. */
const SHOWN_MS = 7 * 86_400_000;

export async function failedPlans(
  context: CacheContext,
  plans: readonly PlanView[],
  origins: readonly OriginStatus[],
): Promise<readonly PlanView[]> {
  const followed = followedByApplied(plans);
  async function isUnresolved(view: PlanView): Promise<boolean> {
    const lacking = await devicesLacking(context.store, view);
    if (lacking !== undefined) return lacking.length > 0;
    if (followed.has(view.plan.plan)) return false;
    const { commit } = await planSubject(context, view.plan);
    const own = origins.filter(({ origin }) => commit?.origins.includes(origin));
    if (own.some(({ unapplied }) => unapplied.some((each) => each.commit.id === commit?.link.id))) return true;
    const ended = Date.parse(view.latest.time);
    const isOvertaken = context.store.originFiles.table.origins.some(
      ({ origin, time }) => time > ended && commit?.origins.includes(origin),
    );
    return !isOvertaken && Date.now() - ended < SHOWN_MS;
  }
  const found: PlanView[] = [];
  for (const view of plans) if (FAILED.has(view.state) && (await isUnresolved(view))) found.push(view);
  return found;
}

/** The plans that an applied plan refreshes or reverts, also through others. */
function followedByApplied(plans: readonly PlanView[]): ReadonlySet<string | undefined> {
  const earlier = new Map(plans.map(({ plan }) => [plan.plan, plan.follows]));
  const followed = new Set(plans.map(({ plan, state }) => (state === PlanState.applied ? plan.follows : undefined)));
  for (const id of followed) followed.add(earlier.get(id ?? ""));
  return followed;
}
