/** The temporary changes of a procedure, such as a drain, and whether they are still in the network. */
import { PlanState } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { isWithin } from "../../../model/path.ts";
import type { DeviceWrites } from "../../../services/desired-state.ts";
import { sameValue } from "../../../services/ownership/revert.ts";
import { unsentRevisions } from "../../changes/own-changes.ts";
import { storedSection } from "../../plans/plan-document.ts";
import { planContents, revisionBody } from "../../plans/stored-plan.ts";
import { type ProcedureRun, effectsOf, presentSteps } from "./procedure-run.ts";

/** The plans that have written to devices, and that a step of this round has yet to revert. */
export async function awaitingRevert(store: GraphStore, run: ProcedureRun): Promise<readonly PlanView[]> {
  const effects = effectsOf(run);
  const views: PlanView[] = [];
  for (const [index, step] of presentSteps(run).entries()) {
    if (step.kind !== "change" || effects.get(index)?.state === "applied") continue;
    const target = effects.get(step.reverts ?? -1);
    const view = await store.plan(step.revertsPlan ?? (target?.state === "reverted" ? "" : (target?.plan ?? "")));
    if (view !== undefined && view.plan.operations > 0) views.push(view);
  }
  return views;
}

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

/** The ids of the devices from which no later change has taken that of the plan. No device is contacted. */
export async function devicesWithChange(store: GraphStore, view: PlanView): Promise<readonly string[]> {
  const written = await writtenPaths(store, view);
  const body = await revisionBody(store, view.plan.body);
  if (body === undefined) return (await isReverted(store, view)) ? [] : [...written.keys()];
  const devices: string[] = [];
  for (const [device, paths] of written) {
    if ((await store.device(device))?.state === "removed") continue;
    const writes = body.devices.find((each) => each.device === device);
    // `--record` takes a change out of desired state and leaves it on the device.
    const hasChange = (await isDesired(store, writes, paths)) || (await unsentRevisions(store, device)).length > 0;
    if (hasChange) devices.push(device);
  }
  return devices;
}

async function isReverted(store: GraphStore, { plan }: PlanView): Promise<boolean> {
  return (await store.planIndex()).followers(plan.plan).some(({ state }) => state === PlanState.applied);
}

async function isDesired(
  store: GraphStore,
  writes: DeviceWrites | undefined,
  paths: ReadonlySet<string>,
): Promise<boolean> {
  const items = writes && (await store.desiredDevice(writes.device))?.items;
  if (writes === undefined || items === undefined) return true;
  const put = writes.put.map(({ item }) => item).filter(({ path }) => isWithin(path, paths));
  const removed = writes.remove.filter((path) => isWithin(path, paths));
  // A move has no node of its own, so nothing shows that it was undone.
  if (put.length + removed.length === 0) return true;
  const isKept = put.some((item) => {
    const present = items.get(item.path)?.item;
    return present !== undefined && sameValue(present, item);
  });
  return isKept || removed.some((path) => !items.has(path));
}
