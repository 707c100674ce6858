/** The devices that a selector names at a revision, each with the model that it had then. */
import type { ExtraRead } from "../../../codec/cli/extra-reads.ts";
import type { RevisionQuery } from "../../../contract/api/history/requests.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { ModuleSetVersion } from "../../../graph/reads/column-reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { isSelector } from "../../../model/device-selector.ts";
import { grouped } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import type { Gap, QueryModel } from "../../../analysis/query/subject.ts";
import type { DeviceRead } from "../../../contract/api/queries/views.ts";
import type { DataTree } from "../../../model/tree.ts";
import type { ScopeReport } from "../../../plan/device/scope/scope-report.ts";
import { findDevice, findDeviceAt, selected } from "../../inventory/devices/find-device.ts";
import { revisionOf } from "../../inventory/history/revision-query.ts";
import { badRequest } from "../../base/request-error.ts";
import type { ServerContext } from "../../inventory/server-context.ts";

export type FleetContext = Pick<ServerContext, "store" | "caches" | "schemaOf" | "profileOf">;

export interface FleetDevice {
  /** Its name, labels and profile are today's: they have no history. Its state may be `removed`. */
  readonly record: DeviceRecord;
  /** Undefined if it was not imported by then. Devices with equal modules and profile share the object. */
  readonly model: QueryModel | undefined;
  /** If present, it takes the place of the desired configuration, and `model` is that of the read. */
  readonly running?: RunningSource;
}

export interface RunningSource {
  readonly read: DeviceRead;
  /** Equal as long as `load` gives the same. */
  readonly stamp: string;
  /** A gap says why there is no configuration. */
  readonly load: () => Promise<RunningData | Gap>;
}

export interface RunningData {
  readonly tree: DataTree;
  /** The deactivated nodes with their ancestors, if there are any. */
  readonly loadDeactivated: () => Promise<DataTree | undefined>;
  readonly scope: ScopeReport | undefined;
  /** Why it may be outdated. */
  readonly gaps: readonly Gap[];
  /** The separate reads whose lines the tree lacks. */
  readonly skipped: readonly ExtraRead[];
}

export interface Fleet {
  readonly revision: number;
  /** In natural order. */
  readonly devices: readonly FleetDevice[];
  /** Each device has `running`. */
  readonly isRunning?: true;
}

interface FleetOptions {
  /** Replaces the revision that `at` selects. */
  readonly pinned?: number | undefined;
  /** Whether devices that were removed since count. Default: for a time, and for any revision but the newest. */
  readonly isPast?: boolean;
}

/** Without a selector, all devices. Errors: those of `revisionOf` and of selectors; `unknown-device`; `pruned`. */
export async function fleetAt(
  context: FleetContext,
  selector: string | undefined,
  at: RevisionQuery,
  options: FleetOptions = {},
): Promise<Fleet> {
  const { store } = context;
  if (at.revision !== undefined && at.at !== undefined) throw badRequest("give either a revision or a time");
  const revision = options.pinned ?? (await revisionOf(store, at));
  const moduleSets = await store.moduleSetsAt({ revision });
  const isPast = options.isPast ?? (at.at !== undefined || revision < (await store.currentRevision()));
  const all = isPast ? await inventoryAt(store, revision, moduleSets) : await store.devices();
  const records =
    selector === undefined
      ? all
      : isSelector(selector)
        ? selected(selector, all)
        : [await named(store, selector, all, isPast ? revision : undefined)];
  const models = new Map<string, QueryModel>();
  const devices: FleetDevice[] = [];
  for (const record of records) {
    const moduleSet = wasRemovedBy(record, revision) ? undefined : moduleSets.get(record.id)?.moduleSet;
    const first = record.firstModuleSet;
    const key = JSON.stringify([moduleSet, first, record.provider, record.chosenProfile ?? record.profile]);
    if (moduleSet !== undefined && !models.has(key)) {
      const firstSchema = first === undefined ? undefined : await context.schemaOf(first);
      models.set(key, { schema: await context.schemaOf(moduleSet), firstSchema, profile: context.profileOf(record) });
    }
    devices.push({ record, model: models.get(key) });
  }
  return { revision, devices: sortNaturally(devices, ({ record }) => record.name) };
}

async function named(
  store: GraphStore,
  name: string,
  inventory: readonly DeviceRecord[],
  past: number | undefined,
): Promise<DeviceRecord> {
  if (past === undefined) return findDevice(store, name);
  return inventory.find((each) => each.name === name) ?? findDeviceAt(store, name, past);
}

/** Present devices, and removed ones that had configuration then. Of several with one name, the one imported last. */
async function inventoryAt(
  store: GraphStore,
  revision: number,
  moduleSets: ReadonlyMap<string, ModuleSetVersion>,
): Promise<readonly DeviceRecord[]> {
  const candidates = (await store.everyDevice()).filter(
    (each) => each.state !== "removed" || (moduleSets.has(each.id) && !wasRemovedBy(each, revision)),
  );
  const imported = ({ id }: DeviceRecord): number => moduleSets.get(id)?.from ?? 0;
  return [...grouped(candidates, ({ name }) => name).values()].flatMap((namesakes) => {
    const last = Math.max(...namesakes.map(imported));
    return namesakes.filter(
      (each) => imported(each) === last || (each.decommissionedAt ?? each.removedAfter) !== undefined,
    );
  });
}

/** Releases before 0.4 did not record when `device remove` ran; such a device counts at all earlier revisions. */
function wasRemovedBy(
  { decommissionedAt = Infinity, removedAfter = Infinity }: DeviceRecord,
  revision: number,
): boolean {
  return decommissionedAt <= revision || removedAfter < revision;
}
