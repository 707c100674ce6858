import type { DeviceView, SyncState } from "../../../contract/api/devices/views.ts";
import { formatAddress } from "../../../contract/device-reference.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { ConditionView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { grouped } from "../../../model/grouped.ts";
import { SECRET_UNCONFIRMED } from "./behaviour/unconfirmed-secrets.ts";
import { contactOf, failedReads } from "./reach.ts";
import { overdueTest } from "./read-ages.ts";
import { IMPORTED } from "./record-condition.ts";
import { syncStatus } from "./sync-status.ts";
import { unrecordedChecks } from "../disk/skipped-checks.ts";

export const IN_SYNC = "InSync";
export const NEEDS_ATTENTION: readonly string[] = ["Quarantined", "NotSaved", SECRET_UNCONFIRMED];

/** Devices with their sync status, in the order given. */
export async function deviceViews(store: GraphStore, devices: readonly DeviceRecord[]): Promise<readonly DeviceView[]> {
  const newest = await store.newestRevisions();
  const all = await store.conditions();
  const ofType = (wanted: string): ReadonlyMap<string, ConditionView> =>
    new Map(
      all.flatMap((each) => (each.type === wanted && each.subject.kind === "device" ? [[each.subject.id, each]] : [])),
    );
  const conditions = new Map(ofType(IN_SYNC));
  // A pending commit can look like the desired configuration and still roll back.
  for (const { type, status, subject } of all)
    if (type === "Quarantined" && status === "true" && subject.kind === "device") conditions.delete(subject.id);
  for (const { id } of devices) if (store.transactions.unresolved(id) !== undefined) conditions.delete(id);
  if (store.losses.unaccepted !== undefined) conditions.clear();
  const isUnrecorded = unrecordedChecks(store);
  for (const [id, { status }] of conditions) if (status === "true" && isUnrecorded(id)) conditions.delete(id);
  const attention = grouped(
    all.filter(({ type, status }) => status === "true" && NEEDS_ATTENTION.includes(type)),
    ({ subject }) => (subject.kind === "device" ? subject.id : ""),
  );
  const failed = failedReads(all);
  const reach = ofType("Reachable");
  const recorded = ofType(IN_SYNC);
  const imports = ofType(IMPORTED);
  const overdue = overdueTest(store, devices);
  const syncOf = (id: string): SyncState =>
    syncStatus({
      newest: newest.get(id),
      condition: conditions.get(id),
      readFailed: failed.has(id),
      overdueMs: overdue(id, store.running.reads.all.get(id)?.comparedAt, (recorded.get(id) ?? imports.get(id))?.time),
    });
  return devices.map((device) => ({
    ...viewOf(device, syncOf(device.id)),
    ...contactOf(store, device.id, reach.get(device.id)),
    attention: attention.get(device.id)?.map(({ type }) => type),
  }));
}

export async function deviceView(store: GraphStore, device: DeviceRecord): Promise<DeviceView> {
  const [view] = await deviceViews(store, [device]);
  if (view === undefined) throw new RangeError("one device gives one view");
  return view;
}

function viewOf(device: DeviceRecord, sync: SyncState): DeviceView {
  return {
    id: device.id,
    name: device.name,
    labels: device.labels,
    variables: device.variables,
    providerConfigRef: device.providerConfigRef,
    ...(device.commitClass === "read-only" && { isReadOnly: true }),
    provider: device.provider,
    address: formatAddress(device),
    credentials: device.credentials,
    hostKey: device.hostKey,
    profile: {
      name: device.profile ?? device.chosenProfile,
      chosen: device.profile === undefined ? "announced" : "named",
      for: device.profileFor,
    },
    moduleSet: device.moduleSet,
    state: device.state,
    sync,
  };
}

/** Names by id. A removed device keeps its name, unless another one has taken it. */
export async function deviceNames(store: GraphStore): Promise<ReadonlyMap<string, string>> {
  const all = await store.everyDevice();
  const taken = new Map<string, number>();
  for (const { name } of all) taken.set(name, (taken.get(name) ?? 0) + 1);
  return new Map(
    all.filter(({ name, state }) => state !== "removed" || taken.get(name) === 1).map(({ id, name }) => [id, name]),
  );
}
