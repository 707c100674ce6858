import { setImmediate as nextTurn } from "node:timers/promises";
import { compareText } from "../../model/compare-text.ts";
import { grouped } from "../../model/grouped.ts";
import type { Item } from "../../model/item.ts";
import type { DesiredItem, ServiceLink } from "../../services/desired-state.ts";
import { WHOLE_DEVICE, type WholeDeviceForm, schemaHash, schemaPathOf } from "../apply/forms.ts";
import { type FilterOf, decodeBaseline, overlaid, partIds, readBaseline } from "../baseline/baseline.ts";
import { type AcceptValue, type NodeVersion, valueOf } from "../baseline/column.ts";
import { graphParts } from "../baseline/graph-nodes.ts";
import { nodeVersions } from "../baseline/node-store.ts";
import type { Catalog } from "../catalog/catalog.ts";
import { batches } from "../database/ladybug.ts";
import { OWNS_INTO_DEVICES, VERSIONS_AT, VERSIONS_OF_COLUMNS } from "../statements/reads.ts";
import type { Reader } from "./reader.ts";
import type { AtRevision, Timeline } from "./revision-reads.ts";

export interface ColumnQuery {
  /** Device ids. */
  readonly devices: readonly string[];
  /** Paths without keys, as `schemaPathOf` gives them. That of a list selects its entries and its order. */
  readonly schemaPaths: readonly string[];
  /** Must be pure: nodes with the same value share one call. */
  readonly acceptValue?: AcceptValue | undefined;
}

export interface ColumnReads {
  /**
   * The items of `desiredDevice` that match, by device id and sorted by path, without reading the rest of the devices.
   * Devices without a match are left out. Ask for many devices at once: each call scans the changed nodes of all.
   */
  itemsAt(query: ColumnQuery, at?: AtRevision): Promise<ReadonlyMap<string, readonly DesiredItem[]>>;
  /** The items of one device that pass the filter of their schema path, in no order. The others are not built. */
  itemsWhere(device: string, filterOf: FilterOf, at?: AtRevision): Promise<readonly Item[]>;
  /** Calls `visit` with the newest version of each node, deleted ones included. Without `schemaPaths`, of all nodes. */
  visitVersions(
    query: { readonly devices: readonly string[]; readonly schemaPaths: readonly string[] | undefined },
    at: AtRevision,
    visit: Visit,
  ): Promise<void>;
  /** The module set of every device that was imported by then, removed ones included. By device id. */
  moduleSetsAt(at?: AtRevision): Promise<ReadonlyMap<string, ModuleSetVersion>>;
  /** The `owns` links into these devices. */
  ownersAt(devices: readonly string[], at?: AtRevision): Promise<readonly ServiceLink[]>;
}

export interface ModuleSetVersion {
  readonly moduleSet: string;
  readonly from: number;
}

/** May be called again for a device if history is pruned meanwhile. */
type Visit = (device: string, versions: readonly NodeVersion[]) => void;

const DEVICES_A_BATCH = 50;
/** About 5 ms. */
const NODES_A_TURN = 5000;

export function createColumnReads({ rows, forms, parseAll, inOneGraph }: Reader, { lookAt }: Timeline): ColumnReads {
  async function visitColumns(
    { baselines }: Catalog,
    { devices, schemaPaths, acceptValue: accept }: ColumnQuery,
    revision: number,
    visit: Visit,
  ): Promise<void> {
    if (schemaPaths.length === 0) return;
    const selection = { schemaPaths: new Set(schemaPaths), filterOf: () => ({ value: accept }) };
    const changed = await rows(VERSIONS_OF_COLUMNS, { hashes: schemaPaths.map(schemaHash), revision });
    const changedByDevice = grouped(changed, (row) => String(row["device"]));
    let decoded = 0;
    for (const batch of batches(devices, DEVICES_A_BATCH)) {
      const ids = batch
        .flatMap((device) => baselines.at(device, revision) ?? [])
        .flatMap((each) => partIds(each, selection));
      const parts = await graphParts(rows)(ids);
      for (const device of batch) {
        const baseline = baselines.at(device, revision);
        const later = (await nodeVersions(changedByDevice.get(device) ?? [], parseAll))
          .filter(({ from, path }) => from > (baseline?.revision ?? 0) && selection.schemaPaths.has(schemaPathOf(path)))
          .map((each) => filtered(each, selection.filterOf));
        const base = baseline === undefined ? [] : await decodeBaseline(baseline, parts, selection);
        visit(device, overlaid(base, later));
        decoded += base.length + later.length;
        if (decoded < NODES_A_TURN) continue;
        decoded = 0;
        await nextTurn();
      }
    }
  }

  async function versionsOf(
    { baselines }: Catalog,
    device: string,
    revision: number,
    filterOf: FilterOf = () => ({}),
  ): Promise<readonly NodeVersion[]> {
    const baseline = baselines.at(device, revision);
    const changed = await rows(VERSIONS_AT, { device, revision, after: baseline?.revision ?? 0 });
    const base = baseline === undefined ? [] : await readBaseline(baseline, graphParts(rows), { filterOf });
    return overlaid(
      base,
      (await nodeVersions(changed, parseAll)).map((each) => filtered(each, filterOf)),
    );
  }

  async function visitDevices(
    catalog: Catalog,
    devices: readonly string[],
    revision: number,
    visit: Visit,
  ): Promise<void> {
    for (const device of devices) visit(device, await versionsOf(catalog, device, revision));
  }

  async function itemsIn(
    catalog: Catalog,
    query: ColumnQuery,
    revision: number,
  ): Promise<ReadonlyMap<string, readonly DesiredItem[]>> {
    const found = new Map<string, readonly DesiredItem[]>();
    await visitColumns(catalog, query, revision, (device, versions) => {
      const items = versions.map(({ form }) => form).filter((form) => form !== undefined);
      items.sort((a, b) => compareText(a.item.path, b.item.path));
      if (items.length > 0) found.set(device, items);
    });
    return found;
  }

  async function moduleSetsIn(revision: number): Promise<ReadonlyMap<string, ModuleSetVersion>> {
    const found = await rows(VERSIONS_OF_COLUMNS, { hashes: [schemaHash(WHOLE_DEVICE)], revision });
    const parsed = await parseAll<Partial<WholeDeviceForm>>(found);
    return new Map(
      found.flatMap((row, index) => {
        const moduleSet = parsed[index]?.moduleSet;
        return moduleSet === undefined ? [] : [[String(row["device"]), { moduleSet, from: Number(row["valid_from"]) }]];
      }),
    );
  }

  return {
    itemsAt: (query, at) => lookAt(at, (revision) => inOneGraph((catalog) => itemsIn(catalog, query, revision))),
    itemsWhere: (device, filterOf, at) =>
      lookAt(at, async (revision) => {
        const versions = await inOneGraph((catalog) => versionsOf(catalog, device, revision, filterOf));
        return versions.flatMap(({ form }) => form?.item ?? []);
      }),
    visitVersions: ({ devices, schemaPaths }, at, visit) =>
      lookAt(at, (revision) =>
        inOneGraph((catalog) =>
          schemaPaths === undefined
            ? visitDevices(catalog, devices, revision, visit)
            : visitColumns(catalog, { devices, schemaPaths }, revision, visit),
        ),
      ),
    moduleSetsAt: (at) => lookAt(at, moduleSetsIn),
    ownersAt: (devices, at) =>
      lookAt(at, async (revision) =>
        devices.length === 0 ? [] : forms<ServiceLink>(OWNS_INTO_DEVICES, { devices: [...devices], revision }),
      ),
  };
}

/** A version that fails its filter counts as a deletion, since it still replaces the one in the baseline. */
function filtered(version: NodeVersion, filterOf: FilterOf): NodeVersion {
  const { path, form } = version;
  if (form === undefined) return version;
  const [filter, value] = [filterOf(schemaPathOf(path)), valueOf(form.item)];
  const passes = filter !== undefined && filter.value?.(value) !== false && filter.node?.(value, path) !== false;
  return passes ? version : { ...version, form: undefined };
}
