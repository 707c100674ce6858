import type { PlanFilter } from "../../contract/api/plans/requests.ts";
import type { PlanSummary } from "../../contract/api/plans/views.ts";
import type { PlanView } from "../../graph/reads.ts";
import { findDevices } from "../devices/find-device.ts";
import type { RequestContext } from "../request-context.ts";
import { planLine } from "./plan-detail.ts";
import { type Grouping, plansBy, readKeys } from "./groups/plans-by.ts";
import { BY_AUTHOR, BY_DEVICE, BY_SERVICE } from "./groups/groupings.ts";
import { inCreationOrder } from "../../graph/plans/plan-view.ts";
import type { PlanClass } from "../../graph/plans/plan-index.ts";
import { inGroups } from "../in-groups.ts";
import { OPEN_PLAN_STATES } from "../../contract/plan-state.ts";

/** A plan must have one of the keys. */
interface Criterion {
  readonly grouping: Grouping;
  readonly keys: ReadonlySet<string>;
}

/** So many plans are tested one by one. The first use of a grouping reads the documents of all plans. */
const MAX_TESTED = 200;

/** Oldest first. */
export async function listPlans(context: RequestContext, filter: PlanFilter): Promise<readonly PlanSummary[]> {
  const { state, limit = Infinity } = filter;
  const states = state === "open" ? OPEN_PLAN_STATES : state && [state];
  const criteria = await criteriaOf(context, filter);
  const found = new Set<PlanView>();
  for (const group of await candidates(context, states ?? ["all"], criteria)) {
    let count = 0;
    for (const view of group) {
      if (count === limit) break;
      if (states?.includes(view.state) === false) continue;
      if (!found.has(view) && !(await meetsAll(context, view, criteria))) continue;
      found.add(view);
      count += 1;
    }
  }
  return inGroups(inCreationOrder([...found]).slice(-limit), (view) => planLine(context, view));
}

async function criteriaOf(
  { store }: RequestContext,
  { service, device, author }: PlanFilter,
): Promise<readonly Criterion[]> {
  const criteria: Criterion[] = [];
  if (service !== undefined) criteria.push({ grouping: BY_SERVICE, keys: new Set([service]) });
  if (device !== undefined) {
    const devices = await findDevices(store, [device]);
    criteria.push({ grouping: BY_DEVICE, keys: new Set(devices.map(({ name }) => name)) });
  }
  if (author !== undefined) criteria.push({ grouping: BY_AUTHOR, keys: new Set([author]) });
  return criteria;
}

/** Groups that together hold every matching plan, each newest first. */
async function candidates(
  context: RequestContext,
  names: readonly PlanClass[],
  [criterion]: readonly Criterion[],
): Promise<readonly Iterable<PlanView>[]> {
  const { classes } = await context.store.planIndex();
  if (criterion === undefined || names.every((name) => classes.count(name) <= MAX_TESTED))
    return names.map((name) => classes.newestFirst(name));
  const groups = await plansBy(context, criterion.grouping);
  return [...criterion.keys].map((key) => groups.newestFirst(key));
}

async function meetsAll(context: RequestContext, view: PlanView, criteria: readonly Criterion[]): Promise<boolean> {
  for (const { grouping, keys } of criteria) {
    const own = await readKeys(context, grouping, view);
    if (!own?.some((key) => keys.has(key))) return false;
  }
  return true;
}
