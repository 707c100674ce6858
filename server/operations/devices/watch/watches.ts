/** Starts and stops drift watches, and reports their status. */
import type { WatchRequest } from "../../../../contract/api/devices/requests.ts";
import type { DriftWatch, DriftWatchStatus, WatchView } from "../../../../contract/api/devices/watches.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { isSelector, namesIn } from "../../../../model/device-selector.ts";
import { badRequest, notFound } from "../../../base/request-error.ts";
import { deviceNames, deviceViews } from "../../../inventory/devices/device-views.ts";
import { failedReads } from "../../../inventory/devices/reach.ts";
import { findDevice, findDevices } from "../../../inventory/devices/find-device.ts";
import type { WatchService } from "./watch-service.ts";
import { devicesBeingChanged, watchedDevices } from "./watched-devices.ts";

/** Names are stored as ids, so that a watch follows a renamed device. */
export async function startWatch(
  store: GraphStore,
  service: WatchService | undefined,
  request: WatchRequest,
  startedBy: string,
): Promise<WatchView> {
  const { name, every: everyMs, debounce: debounceMs, notifications } = request;
  const jitterMs = request.jitter ?? Math.round(everyMs / 10_000) * 1000;
  if (jitterMs >= everyMs) throw badRequest("--jitter must be shorter than --every");
  // A selector that matches nothing now is most likely a typing error.
  await findDevices(store, request.devices);
  const devices = await Promise.all(
    request.devices
      .flatMap(namesIn)
      .map(async (each) => (isSelector(each) ? each : (await findDevice(store, each)).id)),
  );
  const since = new Date().toISOString();
  const watch = { name, devices, everyMs, jitterMs, debounceMs, notifications, startedBy, since };
  await requireWatches(service).registry.start(watch);
  return watchView(store, watch);
}

export async function stopWatch(
  store: GraphStore,
  service: WatchService | undefined,
  name: string,
): Promise<WatchView> {
  return watchView(store, await requireWatches(service).registry.stop(name));
}

export function requireWatches(service: WatchService | undefined): WatchService {
  if (service === undefined) throw notFound("unknown-watch", "this server runs no drift watches");
  return service;
}

export async function watchStatus(store: GraphStore, given: WatchService | undefined): Promise<DriftWatchStatus> {
  const service = requireWatches(given);
  await service.dropRemovedDevices();
  const { watches, schedules } = service.registry;
  const problem = store.space.shortage()?.message;
  const described = watches.map(async (watch) => ({
    ...(await watchView(store, watch)),
    ...(await schedules.describe(watch.name)),
    problem,
  }));
  return { watches: await Promise.all(described), devices: await deviceLines(store, service) };
}

async function watchView(store: GraphStore, watch: DriftWatch): Promise<WatchView> {
  const names = await deviceNames(store);
  const { size } = await watchedDevices(store, [watch]);
  return { ...watch, devices: watch.devices.map((each) => names.get(each) ?? each), matched: size };
}

async function deviceLines(store: GraphStore, service: WatchService): Promise<DriftWatchStatus["devices"]> {
  const records = [...(await watchedDevices(store, service.registry.watches)).values()].map(({ record }) => record);
  const subscribable = await service.subscribable();
  const reports = service.leases.reports(performance.now());
  const failed = failedReads(await store.conditions());
  const stopped = store.space.shortage() && "not checked: the Tenure server lacks disk space";
  const deferred = new Map(
    [...(await devicesBeingChanged(store))].map(([id, plan]) => [id, `not checked while plan ${plan} is applying`]),
  );
  return (await deviceViews(store, records)).map(({ id, name, sync }) => ({
    name,
    sync,
    notifications: subscribable.has(id) ? (reports.get(id)?.state ?? "unassigned") : "off",
    problem: stopped ?? deferred.get(id) ?? failed.get(id) ?? reports.get(id)?.error,
  }));
}
