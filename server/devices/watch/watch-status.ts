import type { DriftWatch, DriftWatchStatus } from "../../../contract/api/devices/watches.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { deviceNames, deviceViews } from "../device-views.ts";
import type { WatchService } from "./watch-service.ts";
import { devicesBeingChanged, watchedDevices } from "./watched-devices.ts";

export async function watchStatus(store: GraphStore, service: WatchService): Promise<DriftWatchStatus> {
  const { watches, schedules } = service.registry;
  const described = watches.map(async (watch) => ({
    ...(await watchView(store, watch)),
    ...(await schedules.describe(watch.name)),
  }));
  return { watches: await Promise.all(described), devices: await deviceLines(store, service) };
}

export async function watchView(
  store: GraphStore,
  watch: DriftWatch,
): Promise<DriftWatch & { readonly matched: number }> {
  const names = await deviceNames(store);
  const { size } = await watchedDevices(store, [watch]);
  return { ...watch, devices: watch.devices.map((each) => names.get(each) ?? each), matched: size };
}

async function deviceLines(store: GraphStore, service: WatchService): Promise<DriftWatchStatus["devices"]> {
  const records = [...(await watchedDevices(store, service.registry.watches)).values()].map(({ record }) => record);
  const subscribable = await service.subscribable();
  const reports = service.leases.reports(performance.now());
  const failedReads = new Map(
    (await store.conditions()).flatMap(({ subject, type, status, message }) =>
      subject.kind === "device" && type === "Reachable" && status !== "true" ? [[subject.id, message] as const] : [],
    ),
  );
  const deferred = new Map(
    [...(await devicesBeingChanged(store))].map(([id, plan]) => [id, `not checked while plan ${plan} is applying`]),
  );
  return (await deviceViews(store, records)).map(({ id, name, sync }) => ({
    name,
    sync,
    notifications: subscribable.has(id) ? (reports.get(id)?.state ?? "unassigned") : "off",
    problem: deferred.get(id) ?? failedReads.get(id) ?? reports.get(id)?.error,
  }));
}
