import type { PlanFilter } from "../../../contract/api/plans/requests.ts";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import type { PlanView } from "../../../graph/reads.ts";
import { covers, scopeFor } from "../../../model/scoped-roles.ts";
import type { Caller } from "../../base/identity/caller.ts";
import { findDevices } from "../../inventory/devices/find-device.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { planLine } from "./plan-detail.ts";
import { type Grouping, readKeys } from "../../base/stored/groups/grouped-plans.ts";
import { candidatePlans, plansBy } from "../../base/stored/groups/plans-by.ts";
import { BY_AUTHOR, BY_DEVICE, BY_SERVICE } from "../../base/stored/groups/groupings.ts";
import { inCreationOrder } from "../../../graph/plans/plan-view.ts";
import { inGroups } from "../../base/in-groups.ts";
import { OPEN_PLAN_STATES, type PlanState } from "../../../contract/plan-state.ts";
import { currentPlan } from "../../../plan/lifecycle/change.ts";
import { findPlan } from "./find-plan.ts";
import { type ChangeReader, changeReader } from "./lifecycle/change-views.ts";
import { unfinishedChanges } from "./lifecycle/unfinished-changes.ts";

type ListedClass = PlanState | "all";

/** A plan must have one of the keys. */
interface Criterion {
  readonly grouping: Grouping;
  readonly keys: ReadonlySet<string>;
  /** For a plan whose documents cannot be read. */
  readonly recordedKeys?: (view: PlanView) => readonly string[];
}

type PlanTest = (view: PlanView) => Promise<boolean>;

/** Oldest first. `concerns` needs the `caller`. */
export async function listPlans(
  context: RequestContext,
  filter: PlanFilter,
  caller?: Caller,
): Promise<readonly PlanSummary[]> {
  const { state, per, limit = Infinity } = filter;
  const criteria = await criteriaOf(context, filter);
  const concerns = filter.concerns && caller && (await concernOf(context, caller));
  const matches: PlanTest = async (view) => (await meetsAll(context, view, criteria)) && (concerns?.(view) ?? true);
  const read = changeReader(context);
  const lines = (views: readonly PlanView[]): Promise<readonly PlanSummary[]> =>
    inGroups(inCreationOrder(views).slice(-limit), (view) => planLine(context, view, read));
  if (state === "unfinished") return lines(await unfinishedMatches(context, read, matches));
  const classes: readonly ListedClass[] = state === "open" ? OPEN_PLAN_STATES : [state ?? "all"];
  const isWanted = async (view: PlanView): Promise<boolean> =>
    (per !== "change" || (await standsForChange(view, read))) && matches(view);
  const search = { first: criteria[0], isWanted, limit };
  const isPlain = criteria.length === 0 && concerns === undefined && per !== "change";
  const index = await context.store.planIndex();
  const found = await Promise.all(
    classes.map(async (among) =>
      isPlain ? index.classes.newest(among, limit) : newestMatches(context, among, search),
    ),
  );
  return lines(found.flat());
}

async function standsForChange(view: PlanView, read: ChangeReader): Promise<boolean> {
  const { plan, step, lateDevice } = view.plan;
  return step === undefined && lateDevice === undefined && currentPlan((await read(view)).change).id === plan;
}

async function unfinishedMatches(
  context: RequestContext,
  read: ChangeReader,
  matches: PlanTest,
): Promise<readonly PlanView[]> {
  const found: PlanView[] = [];
  for (const { change } of await unfinishedChanges(context, read)) {
    const view = await findPlan(context.store, currentPlan(change).id);
    if (await matches(view)) found.push(view);
  }
  return found;
}

export async function countPlans(context: RequestContext, device: string | undefined): Promise<number> {
  const [criterion] = await criteriaOf(context, { device });
  if (criterion === undefined) return (await context.store.planIndex()).classes.count("all");
  return (await plansBy(context, criterion.grouping)).of(criterion.keys).length;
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
  if (author !== undefined) criteria.push(byAuthor(author));
  return criteria;
}

function byAuthor(author: string): Criterion {
  return { grouping: BY_AUTHOR, keys: new Set([author]), recordedKeys: ({ plan }) => [plan.author] };
}

/** Undefined for an operator of the whole network, whom every plan concerns. */
async function concernOf(context: RequestContext, caller: Caller): Promise<PlanTest | undefined> {
  const scope = scopeFor(caller, ["operator"]);
  if (scope === undefined) return undefined;
  const operated = (await context.store.devices()).filter((device) => covers(scope, device));
  const onDevices = { grouping: BY_DEVICE, keys: new Set(operated.map(({ name }) => name)) };
  return async (view) =>
    (await meetsAll(context, view, [byAuthor(caller.name ?? "")])) || meetsAll(context, view, [onDevices]);
}

interface Search {
  /** It narrows the candidates. */
  readonly first: Criterion | undefined;
  readonly isWanted: PlanTest;
  readonly limit: number;
}

async function newestMatches(
  context: RequestContext,
  among: ListedClass,
  { first, isWanted, limit }: Search,
): Promise<readonly PlanView[]> {
  const candidates =
    first === undefined
      ? (await context.store.planIndex()).classes.newestFirst(among)
      : candidatePlans(context, { among, grouping: first.grouping, isWanted: (key) => first.keys.has(key) });
  const found: PlanView[] = [];
  for await (const view of candidates) {
    if (among !== "all" && view.state !== among) continue;
    if (await isWanted(view)) found.push(view);
    if (found.length === limit) break;
  }
  return found;
}

async function meetsAll(context: RequestContext, view: PlanView, criteria: readonly Criterion[]): Promise<boolean> {
  for (const { grouping, keys, recordedKeys } of criteria) {
    const own = (await readKeys(context, grouping, view)) ?? recordedKeys?.(view);
    if (!own?.some((key) => keys.has(key))) return false;
  }
  return true;
}
