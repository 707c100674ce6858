import { compareText } from "../../model/compare-text.ts";
import { grouped } from "../../model/grouped.ts";
import type { Item } from "../../model/item.ts";
import type { DesiredItem, ServiceLink } from "../../services/desired-state.ts";
import { WHOLE_DEVICE, type WholeDeviceForm, schemaHash, schemaPathOf } from "../apply/forms.ts";
import { type Selection, decodeBaseline, partIds, readBaseline } from "../baseline/baseline.ts";
import { type AcceptValue, type NodeVersion, valueOf } from "../baseline/column.ts";
import { type FilterOf, overlaid } from "../baseline/columns.ts";
import { graphParts } from "../baseline/graph-nodes.ts";
import { nodeVersions } from "../baseline/node-store.ts";
import type { Catalog } from "../catalog/catalog.ts";
import { batches } from "../database/batches.ts";
import type { ResultRow } from "../database/ladybug.ts";
import { OWNS_INTO_DEVICES, VERSIONS_AT, VERSIONS_OF_COLUMNS, VERSIONS_OF_DEVICES } from "../statements/reads.ts";
import type { Reader } from "./reader.ts";
import type { AtRevision, Timeline } from "./revision-reads.ts";
import { breathe } from "../../runtime/in-turns.ts";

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
  /** By device id, the items that pass the filter of their schema path, in no order. The others are not built. */
  itemsWhere(filters: ReadonlyMap<string, FilterOf>, at?: AtRevision): Promise<ReadonlyMap<string, readonly Item[]>>;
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

interface Selected {
  /** By device id. */
  readonly selections: ReadonlyMap<string, Selection & { readonly filterOf: FilterOf }>;
  /** At least the selected versions that are newer than each baseline. */
  readonly changed: readonly ResultRow[];
}

const DEVICES_A_BATCH = 50;

export function createColumnReads({ rows, forms, parseAll, inOneGraph }: Reader, { lookAt }: Timeline): ColumnReads {
  async function visitColumns(
    catalog: Catalog,
    { devices, schemaPaths, acceptValue: value }: ColumnQuery,
    revision: number,
    visit: Visit,
  ): Promise<void> {
    if (schemaPaths.length === 0) return;
    const changed = await rows(VERSIONS_OF_COLUMNS, { hashes: schemaPaths.map(schemaHash), revision });
    const selection = { schemaPaths: new Set(schemaPaths), filterOf: () => ({ value }) };
    await visitSelected(
      catalog,
      { selections: new Map(devices.map((device) => [device, selection])), changed },
      revision,
      visit,
    );
  }

  async function visitSelected(
    { baselines }: Catalog,
    { selections, changed }: Selected,
    revision: number,
    visit: Visit,
  ): Promise<void> {
    const changedByDevice = grouped(changed, (row) => String(row["device"]));
    for (const batch of batches([...selections], DEVICES_A_BATCH)) {
      const ids = batch.flatMap(([device, selection]) => {
        const baseline = baselines.at(device, revision);
        return baseline === undefined ? [] : partIds(baseline, selection);
      });
      const parts = await graphParts(rows)(ids);
      for (const [device, selection] of batch) {
        const baseline = baselines.at(device, revision);
        const later = (await nodeVersions(changedByDevice.get(device) ?? [], parseAll))
          .filter(
            ({ from, path }) =>
              from > (baseline?.revision ?? 0) && selection.schemaPaths?.has(schemaPathOf(path)) !== false,
          )
          .map((each) => filtered(each, selection.filterOf));
        const base = baseline === undefined ? [] : await decodeBaseline(baseline, parts, selection);
        visit(device, overlaid(base, later));
        await breathe();
      }
    }
  }

  async function visitDevices(
    { baselines }: Catalog,
    devices: readonly string[],
    revision: number,
    visit: Visit,
  ): Promise<void> {
    for (const device of devices) {
      const baseline = baselines.at(device, revision);
      const changed = await rows(VERSIONS_AT, { device, revision, after: baseline?.revision ?? 0 });
      const base = baseline === undefined ? [] : await readBaseline(baseline, graphParts(rows));
      visit(device, overlaid(base, await nodeVersions(changed, parseAll)));
    }
  }

  async function filteredItems(
    catalog: Catalog,
    filters: ReadonlyMap<string, FilterOf>,
    revision: number,
  ): Promise<ReadonlyMap<string, readonly Item[]>> {
    const found = new Map<string, readonly Item[]>();
    if (filters.size === 0) return found;
    const changed = await rows(VERSIONS_OF_DEVICES, { devices: [...filters.keys()], revision });
    const selections = new Map([...filters].map(([device, filterOf]) => [device, { filterOf }]));
    await visitSelected(catalog, { selections, changed }, revision, (device, versions) => {
      found.set(
        device,
        versions.map(({ form }) => form?.item).filter((item) => item !== undefined),
      );
    });
    return found;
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
    itemsWhere: (filters, at) =>
      lookAt(at, (revision) => inOneGraph((catalog) => filteredItems(catalog, filters, revision))),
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
