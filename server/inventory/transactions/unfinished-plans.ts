/** The devices that a running or partial plan has left different from desired state. */
import { PlanState } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { DeviceId, RevisionBody } from "../../../services/desired-state.ts";
import { IN_SYNC } from "../devices/device-views.ts";
import { seenRevision } from "../devices/record-condition.ts";
import { changesDevice } from "../../base/stored/plan-scope.ts";
import { committedRevision, revisionBody, unlessPruned, appliedDevices } from "../../base/stored/stored-plan.ts";
import { isFoundAfter } from "../../../graph/reads/condition-reads.ts";
import { type Moment, changedAt, inCreationOrder } from "../../../graph/plans/plan-view.ts";
import type { PlanLookup } from "../../../graph/plans/plan-index.ts";
import { getOrCreate } from "../../../model/grouped.ts";

interface UnfinishedPlan {
  readonly view: PlanView;
  readonly body: RevisionBody;
  /** Undefined if the body was not committed. */
  readonly revision: number | undefined;
}

/** Those that change desired state, unless they were pruned or their devices have caught up. */
export async function* unfinishedPlans(store: GraphStore): AsyncGenerator<UnfinishedPlan> {
  for (const view of await unresolvedPlans(store)) {
    if (await hasCaughtUp(store, view)) continue;
    const body = await unlessPruned(revisionBody(store, view.plan.body));
    if (body !== undefined) yield { view, body, revision: await committedRevision(store, view) };
  }
}

/** Partial plans are never pruned, so the resolved ones are set aside. */
const unresolved = new WeakMap<PlanLookup, { readonly views: Set<PlanView>; version: number }>();
const UNFINISHED: readonly PlanState[] = [PlanState.applying, PlanState.partial];

/** The partial plans whose change a device may still lack, oldest first. */
export async function unresolvedPartialPlans(store: GraphStore): Promise<readonly PlanView[]> {
  return (await unresolvedPlans(store)).filter(({ state }) => state === PlanState.partial);
}

async function unresolvedPlans(store: GraphStore): Promise<readonly PlanView[]> {
  const index = await store.planIndex();
  const { version } = index;
  const known = getOrCreate(unresolved, index, () => ({ views: new Set(index.classes.of(UNFINISHED)), version }));
  for (const view of index.changedSince(known.version)) if (UNFINISHED.includes(view.state)) known.views.add(view);
  for (const view of known.views) if (index.get(view.plan.plan) !== view) known.views.delete(view);
  known.version = version;
  const found: PlanView[] = [];
  for (const view of inCreationOrder([...known.views])) {
    if (await isResolved(store, view)) {
      known.views.delete(view);
      remainders.delete(view);
    } else found.push(view);
  }
  return found;
}

/** Unlike `hasCaughtUp`, this stays true whatever outcome or drift is recorded later. */
async function isResolved(store: GraphStore, view: PlanView): Promise<boolean> {
  const remainder = await remainderOf(store, view);
  if (remainder === undefined) return false;
  for (const id of remainder.concerned) {
    const isSeen = ((await seenRevision(store, id)) ?? 0) >= remainder.revision;
    if (!isSeen && (await store.device(id))?.state !== "removed") return false;
  }
  return true;
}

/** The devices that a partial plan's revision concerns and that did not apply it. */
interface Remainder {
  readonly revision: number;
  readonly devices: readonly DeviceId[];
  /** Also those that applied it. */
  readonly concerned: readonly DeviceId[];
}

/** Each partial plan is read once. A retry replaces the view; recovery adds an outcome. */
const remainders = new WeakMap<PlanView, { readonly remainder: Remainder; readonly lastOutcome: number }>();

/** True for a partial plan whose other devices have matched desired state since. */
async function hasCaughtUp(store: GraphStore, view: PlanView): Promise<boolean> {
  const remainder = await remainderOf(store, view);
  if (remainder === undefined) return false;
  for (const id of remainder.devices) if (await isBehind(store, id, remainder.revision)) return false;
  return true;
}

async function remainderOf(store: GraphStore, view: PlanView): Promise<Remainder | undefined> {
  if (view.state !== PlanState.partial) return undefined;
  const lastOutcome = (await store.planIndex()).outcomeSpans(view.plan.plan).at(-1)?.last ?? 0;
  const known = remainders.get(view);
  const remainder = known?.lastOutcome === lastOutcome ? known.remainder : await readRemainder(store, view);
  if (remainder !== undefined) remainders.set(view, { remainder, lastOutcome });
  return remainder;
}

async function readRemainder(store: GraphStore, view: PlanView): Promise<Remainder | undefined> {
  const revision = await committedRevision(store, view);
  if (revision === undefined) return undefined;
  const body = await unlessPruned(revisionBody(store, view.plan.body));
  if (body === undefined) return undefined;
  const ofPools = body.basis.pools?.moves.flatMap(({ devices }) => devices) ?? [];
  const concerned = [...new Set([...body.devices.map(({ device }) => device), ...ofPools])];
  const applied = await appliedDevices(store, view.plan.plan);
  return { revision, concerned, devices: concerned.filter((id) => !applied.has(id)) };
}

const UNDONE: ReadonlySet<string> = new Set(["not-applied", "rolled-back", "compensated"]);

/** Which of these devices may be on the other side of the plan than desired state is. */
export async function devicesBehind(
  store: GraphStore,
  { view, revision }: Omit<UnfinishedPlan, "body">,
  devices: readonly DeviceId[],
): Promise<ReadonlySet<DeviceId>> {
  const behind = new Set<DeviceId>();
  if (devices.length === 0) return behind;
  const outcomes = new Map((await store.outcomes(view.plan.plan)).map(({ device, outcome }) => [device, outcome.kind]));
  const reached = revision === undefined ? undefined : await reachedByRefreshes(store, view.plan.plan);
  for (const id of new Set(devices)) {
    if (reached?.has(id) === true) continue;
    const outcome = outcomes.get(id) ?? "not-applied";
    if (revision === undefined ? UNDONE.has(outcome) : outcome === "applied") continue;
    if (await isBehind(store, id, revision ?? changedAt(view))) behind.add(id);
  }
  return behind;
}

/** The devices that got a committed change from a refresh of its plan. With unrelated drift, they still do not match desired state. */
export async function reachedByRefreshes(store: GraphStore, plan: string): Promise<ReadonlySet<DeviceId>> {
  const reached = new Set<DeviceId>();
  for (const { plan: refresh } of (await store.planIndex()).refreshes(plan)) {
    if (refresh.direction !== "enforce") continue;
    for (const id of await appliedDevices(store, refresh.plan)) reached.add(id);
    for (const id of await reachedByRefreshes(store, refresh.plan)) reached.add(id);
  }
  return reached;
}

/** Whether a device was not seen to match desired state since a revision or an event of a plan. */
export async function isBehind(store: GraphStore, id: DeviceId, since: number | Moment): Promise<boolean> {
  if (((await store.device(id))?.state ?? "removed") === "removed") return false;
  // Later drift does not put a device behind again.
  if (typeof since === "number" && ((await seenRevision(store, id)) ?? 0) >= since) return false;
  const sync = await store.condition({ kind: "device", id }, IN_SYNC);
  if (sync?.status !== "true") return true;
  return typeof since === "number" ? (sync.revision ?? 0) < since : !isFoundAfter(sync, since);
}

export function changedDevices({ devices }: RevisionBody): readonly DeviceId[] {
  return devices.filter(changesDevice).map(({ device }) => device);
}

/** Which of these devices have yet to get a change that a plan has committed. */
export async function devicesLackingChange(
  store: GraphStore,
  ids: readonly DeviceId[],
): Promise<ReadonlySet<DeviceId>> {
  const [asked, lacking] = [new Set(ids), new Set<DeviceId>()];
  for await (const plan of unfinishedPlans(store)) {
    if (plan.revision === undefined || plan.view.plan.direction !== "change") continue;
    const changed = changedDevices(plan.body).filter((id) => asked.has(id));
    for (const id of await devicesBehind(store, plan, changed)) lacking.add(id);
  }
  return lacking;
}

/** The devices that have yet to get a running or partial plan's change. Undefined unless it has committed one. */
export async function devicesLacking(store: GraphStore, view: PlanView): Promise<readonly DeviceId[] | undefined> {
  if (view.state !== PlanState.partial && view.state !== PlanState.applying) return undefined;
  if (await hasCaughtUp(store, view)) return [];
  const revision = await committedRevision(store, view);
  if (revision === undefined) return undefined;
  const body = await unlessPruned(revisionBody(store, view.plan.body));
  const devices = body ? changedDevices(body) : (await store.outcomes(view.plan.plan)).map(({ device }) => device);
  return [...(await devicesBehind(store, { view, revision }, devices))];
}
