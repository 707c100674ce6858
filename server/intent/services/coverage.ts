import type { CoverageView } from "../../../contract/api/services/views.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { compareNames } from "../../../plan/review/device-ranges.ts";
import { areaCoverage, totalCoverage } from "../../../services/ownership/coverage.ts";
import { desiredNow } from "../../inventory/devices/current-desired.ts";
import { listDevices } from "../../inventory/devices/find-device.ts";
import { deviceScope } from "../../inventory/devices/import/device-scope.ts";
import { inGroups } from "../../base/in-groups.ts";

/** From desired state and each device's latest import or drift check. Reads no device. */
export async function coverage(
  store: GraphStore,
  query: { readonly selector?: string | undefined },
): Promise<CoverageView> {
  const now = await desiredNow(store);
  const records = [...(await listDevices(store, query))].sort((a, b) => compareNames(a.name, b.name));
  const counted = await inGroups(records, async ({ id, name }) => {
    const desired = await now.desiredDevice(id);
    const unmanaged = (await deviceScope(store, id))?.unmanaged.map(({ path }) => path) ?? [];
    return { name, areas: desired && areaCoverage(desired, unmanaged) };
  });
  const devices = counted.flatMap(({ name, areas }) =>
    areas === undefined ? [] : [{ name, ...totalCoverage(areas), areas }],
  );
  const notImported = counted.filter(({ areas }) => areas === undefined).map(({ name }) => name);
  return { ...totalCoverage(devices), devices, notImported };
}
