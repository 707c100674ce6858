/** Where unchanged services are put again: where they are inconsistent, or the last read of a device lacks their nodes. */
import { isBackendError, isStoreError } from "../../graph/store-error.ts";
import { getOrCreate } from "../../model/grouped.ts";
import { formatInstancePath, isWithin, listPathText, subtreeRoots } from "../../model/path.ts";
import type { Operation } from "../../plan/operation.ts";
import type { DeviceId, ServiceLink, ServiceState } from "../../services/desired-state.ts";
import type { Repairs } from "../../services/ownership/put-effect.ts";
import { compareStoredRead } from "../devices/comparable-goal.ts";
import { IN_SYNC } from "../devices/device-views.ts";
import type { ServerContext } from "../server-context.ts";

/** Contacts no device. A paused device or service may not be written, so it gets no repair that would block the plan. */
export async function knownRepairs(context: ServerContext, services: readonly ServiceState[]): Promise<Repairs> {
  const paused = new Set((await context.store.devices()).flatMap(({ id, state }) => (state === "paused" ? [id] : [])));
  const drifted = new Map<DeviceId, ReadonlySet<string>>();
  const repairs = new Map<string, Set<DeviceId>>();
  for (const { name, targets, status } of services.filter((each) => !each.paused)) {
    const inconsistent = new Set(status.kind === "consistent" ? [] : status.because.map(({ device }) => device));
    for (const device of targets.filter((id) => !paused.has(id))) {
      const names = drifted.get(device) ?? (await driftedServices(context, device));
      drifted.set(device, names);
      if (inconsistent.has(device) || names.has(name)) getOrCreate(repairs, name, () => new Set()).add(device);
    }
  }
  return repairs;
}

/** If the state of the device is unknown, every service that owns a node on it. */
async function driftedServices(context: ServerContext, device: DeviceId): Promise<ReadonlySet<string>> {
  const { store } = context;
  const sync = await store.condition({ kind: "device", id: device }, IN_SYNC);
  if (sync?.status === "true" && sync.describes === "current") return new Set();
  const observation = sync?.status === "unknown" ? undefined : sync?.observation;
  const operations = observation === undefined ? undefined : await differences(context, observation);
  const owned = ((await store.desiredDevice(device))?.links ?? []).filter(({ relation }) => relation === "owns");
  return new Set((operations === undefined ? owned : brokenLinks(owned, operations)).map(({ service }) => service));
}

async function differences(context: ServerContext, observation: string): Promise<readonly Operation[] | undefined> {
  try {
    return (await compareStoredRead(context, observation, await context.store.currentRevision()))?.operations;
  } catch (error) {
    // The read may have been pruned, or be missing from a restored backup.
    if (isStoreError(error) && !isBackendError(error)) return undefined;
    throw error;
  }
}

function brokenLinks(links: readonly ServiceLink[], operations: readonly Operation[]): readonly ServiceLink[] {
  const pathsOf = (moves: boolean): readonly string[] =>
    operations.filter(({ op }) => (op === "move") === moves).map(({ path }) => formatInstancePath(path));
  const written = new Set(pathsOf(false));
  const containing = new Set([...written].flatMap(subtreeRoots));
  const reordered = new Set(pathsOf(true).map(listPathText));
  const lists = new Set([...written].map(listPathText));
  return links.filter(({ path, absent, exclusive }) => {
    if (isWithin(path, written)) return true;
    if (exclusive !== undefined) return lists.has(path);
    return absent === true ? containing.has(path) : reordered.has(listPathText(path));
  });
}
