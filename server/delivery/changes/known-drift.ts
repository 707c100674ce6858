/** The services whose nodes the last recorded read of a device lacks. Contacts no device. */
import { isBackendError, isStoreError } from "../../../graph/store-error.ts";
import { formatInstancePath, isWithin, listPathText, subtreeRoots } from "../../../model/path.ts";
import type { Operation } from "../../../plan/operation.ts";
import type { DeviceId, ServiceLink } from "../../../services/desired-state.ts";
import type { KnownDrift } from "../../../services/put/present-state.ts";
import { compareStoredRead } from "../../inventory/devices/comparable-goal.ts";
import { IN_SYNC } from "../../inventory/devices/device-views.ts";
import type { ServerContext } from "../../inventory/server-context.ts";

export async function knownDrift(context: ServerContext, device: DeviceId): Promise<KnownDrift> {
  const { store } = context;
  const sync = await store.condition({ kind: "device", id: device }, IN_SYNC);
  if (sync?.status === "true" && sync.describes === "current") return { services: new Set(), reason: "drift" };
  const observation = sync?.status === "unknown" ? undefined : sync?.observation;
  const operations = observation === undefined ? undefined : await differences(context, observation);
  const asserted = ((await store.desiredDevice(device))?.links ?? []).filter(
    ({ relation, insert }) => relation === "owns" || insert !== undefined,
  );
  const broken = operations === undefined ? asserted : brokenLinks(asserted, operations);
  return { services: new Set(broken.map(({ service }) => service)), reason: operations ? "drift" : "unverified" };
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
  return links.filter(({ path, relation, absent, exclusive }) => {
    if (relation === "owns" && isWithin(path, written)) return true;
    if (exclusive !== undefined) return lists.has(path);
    return absent === true ? containing.has(path) : reordered.has(listPathText(path));
  });
}
