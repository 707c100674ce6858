/** The devices that a running or partial plan has left different from desired state. */
import { PlanState } from "../../contract/plan-state.ts";
import type { PlanView } from "../../graph/reads.ts";
import type { GraphStore } from "../../graph/store.ts";
import type { DeviceId, RevisionBody } from "../../services/desired-state.ts";
import { IN_SYNC } from "../devices/device-views.ts";
import { seenRevision } from "../devices/record-condition.ts";
import { changesDevice } from "./plan-scope.ts";
import { committedRevision, revisionBody, unlessPruned } from "./stored-plan.ts";

interface UnfinishedPlan {
  readonly view: PlanView;
  readonly body: RevisionBody;
  /** Undefined if the body was not committed. */
  readonly revision: number | undefined;
}

/** Those that change desired state, unless they were pruned. */
export async function* unfinishedPlans(store: GraphStore): AsyncGenerator<UnfinishedPlan> {
  for (const view of await store.plans([PlanState.applying, PlanState.partial])) {
    const body = await unlessPruned(revisionBody(store, view.plan.body));
    if (body !== undefined) yield { view, body, revision: await committedRevision(store, view) };
  }
}

const UNDONE: ReadonlySet<string> = new Set(["not-applied", "rolled-back", "compensated"]);

/** Which of these devices may be on the other side of the plan than desired state is. */
export async function devicesBehind(
  store: GraphStore,
  { view: { plan, latest }, revision }: Omit<UnfinishedPlan, "body">,
  devices: readonly DeviceId[],
): Promise<ReadonlySet<DeviceId>> {
  const behind = new Set<DeviceId>();
  if (devices.length === 0) return behind;
  const outcomes = new Map((await store.outcomes(plan.plan)).map(({ device, outcome }) => [device, outcome.kind]));
  for (const id of new Set(devices)) {
    const outcome = outcomes.get(id) ?? "not-applied";
    if (revision === undefined ? UNDONE.has(outcome) : outcome === "applied") continue;
    if (await isBehind(store, id, revision ?? { time: latest.time })) behind.add(id);
  }
  return behind;
}

/** Whether a device was not seen to match desired state since a revision or a time. */
export async function isBehind(
  store: GraphStore,
  id: DeviceId,
  since: number | { readonly time: string },
): Promise<boolean> {
  if (((await store.device(id))?.state ?? "removed") === "removed") return false;
  // Later drift does not put a device behind again.
  if (typeof since === "number" && ((await seenRevision(store, id)) ?? 0) >= since) return false;
  const sync = await store.condition({ kind: "device", id }, IN_SYNC);
  if (sync?.status !== "true") return true;
  return typeof since === "number" ? (sync.revision ?? 0) < since : sync.time < since.time;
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
  const revision = await committedRevision(store, view);
  if (revision === undefined) return undefined;
  const body = await unlessPruned(revisionBody(store, view.plan.body));
  const devices = body ? changedDevices(body) : (await store.outcomes(view.plan.plan)).map(({ device }) => device);
  return [...(await devicesBehind(store, { view, revision }, devices))];
}
