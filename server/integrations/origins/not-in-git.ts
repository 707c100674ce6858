/** The devices whose desired configuration has changes that the files of an origin lack. */
import type { ChangedService, DevicesNotInGit, OriginStatus } from "../../../contract/api/system/origins.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import { overridesOf } from "../../../services/overrides/overrides.ts";
import type { CacheContext, CacheKind } from "../../base/caches.ts";

/** By device id, the revisions that changed it, newest first. */
type Writes = ReadonlyMap<string, readonly number[]>;

const WRITES: CacheKind<Writes> = {
  name: "device-writes",
  bytes: (writes) => [...writes.values()].reduce((sum, { length }) => sum + 100 + 8 * length, 0),
};

export async function notInGit(context: CacheContext, origins: readonly OriginStatus[]): Promise<DevicesNotInGit> {
  const ids = await devicesOfChangedServices(context, origins);
  const unpulled = new Set(origins.flatMap(({ notPulled }) => notPulled?.devices ?? []));
  const devices = (await context.store.devices()).filter(({ id, name }) => ids.has(id) || unpulled.has(name));
  const names = devices.map(({ name }) => name);
  return { devices: sortNaturally(names, String), isComplete: origins.every(({ unknown }) => unknown.length === 0) };
}

async function devicesOfChangedServices(
  { store, caches }: CacheContext,
  origins: readonly OriginStatus[],
): Promise<ReadonlySet<string>> {
  if (origins.every(({ changedServices }) => changedServices.length === 0)) return new Set();
  const writes = await caches.load(WRITES, String(await store.currentRevision()), () => store.writesOfColumns("all"));
  const services = await servicesByName(store);
  const ids = origins.flatMap(({ changedServices, lastPut = 0 }) =>
    changedServices.flatMap((changed) => changedDevices(changed, services.get(changed.name), { writes, lastPut })),
  );
  return new Set(ids);
}

async function servicesByName(store: GraphStore): Promise<ReadonlyMap<string, ServiceState>> {
  return new Map((await store.services()).map((service) => [service.name, service]));
}

/** A service may have many devices, of which an edit changed one. A removed service has none any more. */
function changedDevices(
  { difference, cause }: ChangedService,
  service: ServiceState | undefined,
  { writes, lastPut }: { readonly writes: Writes; readonly lastPut: number },
): readonly string[] {
  if (service === undefined) return [...writes.keys()].filter((id) => writes.get(id)?.includes(cause?.revision ?? -1));
  if (difference === "overridden") return overridesOf(service).map(({ device }) => device);
  if (difference === "no-file") return service.targets;
  const since = Math.min(lastPut + 1, service.revision);
  return service.targets.filter((id) => (writes.get(id)?.[0] ?? 0) >= since);
}
