/** Whether the change of a step's plan is still in the network. No device is contacted. */
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { isWithin, pathsAndAncestors } from "../../../../model/path.ts";
import type { DeviceWrites } from "../../../../services/desired-state.ts";
import { sameValue } from "../../../../services/ownership/revert.ts";
import { unsentRevisions } from "../../changes/own-changes.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import { planContents, revisionBody } from "../../../base/stored/stored-plan.ts";
import { type ProcedureRun, effectsOf } from "./procedure-run.ts";

/** By device id, the paths of the plan's operations. */
export async function writtenPaths(
  store: GraphStore,
  { plan }: PlanView,
): Promise<ReadonlyMap<string, ReadonlySet<string>>> {
  const paths = new Map<string, ReadonlySet<string>>();
  for (const { device, section, operations } of (await planContents(store, plan)).sections)
    if (operations > 0)
      paths.set(device, new Set((await storedSection(store, section)).operations.map(({ path }) => path)));
  return paths;
}

/** The ids of the devices on which any of these plans has an operation. */
export async function writtenDevices(store: GraphStore, views: readonly PlanView[]): Promise<Set<string>> {
  const contents = await Promise.all(views.map(({ plan }) => planContents(store, plan)));
  const written = contents.flatMap(({ sections }) => sections).filter(({ operations }) => operations > 0);
  return new Set(written.map(({ device }) => device));
}

/** The ids of the devices that may still have a part of the plan's change. */
export async function devicesWithChange(store: GraphStore, view: PlanView): Promise<readonly string[]> {
  const written = await writtenPaths(store, view);
  const body = await revisionBody(store, view.plan.body);
  if (body === undefined) return (await isReverted(store, view)) ? [] : [...written.keys()];
  const devices: string[] = [];
  for (const [device, paths] of written) {
    if ((await store.device(device))?.state === "removed") continue;
    const writes = body.devices.find((each) => each.device === device);
    const { kept, lost } = await desiredNodes(store, writes, paths);
    // A move has no node of its own, so nothing shows that it was undone.
    const isDesired = kept.length > 0 || lost.length === 0;
    // `--record` takes a change out of desired state and leaves it on the device.
    if (isDesired || (await unsentRevisions(store, device)).length > 0) devices.push(device);
  }
  return devices;
}

/** The ids of the devices on which another plan has undone a part of the change. The steps of the run do not count. */
export async function devicesThatLost(
  store: GraphStore,
  run: ProcedureRun,
  view: PlanView,
): Promise<readonly string[]> {
  const body = await revisionBody(store, view.plan.body);
  const devices: string[] = [];
  for (const [device, paths] of await writtenPaths(store, view)) {
    const writes = body?.devices.find((each) => each.device === device);
    const { lost } = await desiredNodes(store, writes, paths);
    if (lost.length === 0) continue;
    const own = await pathsOfLaterSteps(store, run, view, device);
    const above = pathsAndAncestors([...own]);
    if (lost.some((path) => !isWithin(path, own) && !above.has(path))) devices.push(device);
  }
  return devices;
}

/** Without those of a step whose way back was taken, since that restores the earlier values. */
async function pathsOfLaterSteps(
  store: GraphStore,
  run: ProcedureRun,
  { plan }: PlanView,
  device: string,
): Promise<ReadonlySet<string>> {
  const own = plan.step?.procedure === run.view.plan.plan ? plan.step : { round: 0, index: -1 };
  const paths = new Set<string>();
  for (let { round } = own; round <= run.progress.round; round += 1)
    for (const [index, effect] of effectsOf(run, round)) {
      const isLater = round > own.round || index > own.index;
      const later = isLater && effect.state === "applied" ? await store.plan(effect.plan) : undefined;
      if (later !== undefined) for (const path of (await writtenPaths(store, later)).get(device) ?? []) paths.add(path);
    }
  return paths;
}

async function isReverted(store: GraphStore, { plan }: PlanView): Promise<boolean> {
  return (await store.planIndex()).followers(plan.plan).some(({ state }) => state === PlanState.applied);
}

/** The nodes within `paths` that the plan wrote, by whether desired state still has them as it left them. */
async function desiredNodes(
  store: GraphStore,
  writes: DeviceWrites | undefined,
  paths: ReadonlySet<string>,
): Promise<{ readonly kept: readonly string[]; readonly lost: readonly string[] }> {
  const kept: string[] = [];
  const lost: string[] = [];
  const items = writes && (await store.desiredDevice(writes.device))?.items;
  if (writes === undefined || items === undefined) return { kept, lost };
  for (const { item } of writes.put.filter((each) => isWithin(each.item.path, paths))) {
    const present = items.get(item.path)?.item;
    if (present !== undefined && sameValue(present, item)) kept.push(item.path);
    else lost.push(item.path);
  }
  for (const path of writes.remove.filter((each) => isWithin(each, paths))) {
    if (items.has(path)) lost.push(path);
    else kept.push(path);
  }
  return { kept, lost };
}

export function namesOf(store: GraphStore, ids: readonly string[]): Promise<readonly string[]> {
  return Promise.all(ids.map(async (id) => (await store.device(id))?.name ?? id));
}
