import type { DriftWatch } from "../../../../contract/api/devices/watches.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import type { DeviceRecord } from "../../../../graph/journal/device-record.ts";
import { appliedDevices, planContents } from "../../../base/stored/stored-plan.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { selectedBy } from "../../../inventory/devices/read-ages.ts";

export interface WatchedDevice {
  readonly record: DeviceRecord;
  readonly watch: DriftWatch;
}

/** The imported devices that the watches select now, by id. Where watches overlap, the newest one counts. */
export async function watchedDevices(
  store: GraphStore,
  watches: readonly DriftWatch[],
): Promise<ReadonlyMap<string, WatchedDevice>> {
  if (watches.length === 0) return new Map();
  const imported = await importedDevices(store);
  return new Map(
    watches.flatMap((watch) => selectedBy(watch, imported).map((record) => [record.id, { record, watch }])),
  );
}

export async function importedDevices(store: GraphStore): Promise<readonly DeviceRecord[]> {
  const revisions = await store.newestRevisions();
  return (await store.devices()).filter(({ id }) => revisions.has(id));
}

/**
 * Plan ids by device id. A rollout changes desired state first, so a device that waits for its batch differs without
 * having drifted.
 */
export async function devicesBeingChanged(store: GraphStore): Promise<ReadonlyMap<string, string>> {
  const devices = new Map<string, string>();
  for (const { plan } of await store.plans([PlanState.applying])) {
    // Between its steps, a procedure leaves its devices in sync.
    if (plan.isProcedure) continue;
    const done = plan.policy === "per-device" ? await appliedDevices(store, plan.plan) : undefined;
    for (const { device } of (await planContents(store, plan)).sections)
      if (!done?.has(device)) devices.set(device, plan.plan);
  }
  return devices;
}
