import { compareText } from "../../model/compare-text.ts";
import { grouped } from "../../model/grouped.ts";
import type { DesiredItem } from "../../services/desired-state.ts";
import { schemaHash, schemaPathOf } from "../apply/forms.ts";
import { decodeBaseline, overlaid, partIds } from "../baseline/baseline.ts";
import { type AcceptValue, valueOf } from "../baseline/column.ts";
import { graphParts } from "../baseline/graph-nodes.ts";
import { nodeVersions } from "../baseline/node-store.ts";
import type { Catalog } from "../catalog/catalog.ts";
import { batches } from "../database/ladybug.ts";
import { VERSIONS_OF_COLUMNS } from "../statements/reads.ts";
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
}

const DEVICES_A_BATCH = 50;

export function createColumnReads({ rows, parseAll, inOneGraph }: Reader, { lookAt }: Timeline): ColumnReads {
  async function itemsIn(
    { baselines }: Catalog,
    { devices, schemaPaths, acceptValue: accept }: ColumnQuery,
    revision: number,
  ): Promise<ReadonlyMap<string, readonly DesiredItem[]>> {
    const found = new Map<string, readonly DesiredItem[]>();
    if (schemaPaths.length === 0) return found;
    const selection = { schemaPaths: new Set(schemaPaths), accept };
    const changed = await rows(VERSIONS_OF_COLUMNS, { hashes: schemaPaths.map(schemaHash), revision });
    const changedByDevice = grouped(changed, (row) => String(row["device"]));
    for (const batch of batches(devices, DEVICES_A_BATCH)) {
      const ids = batch
        .flatMap((device) => baselines.at(device, revision) ?? [])
        .flatMap((each) => partIds(each, selection));
      const parts = await graphParts(rows)(ids);
      for (const device of batch) {
        const baseline = baselines.at(device, revision);
        const later = (await nodeVersions(changedByDevice.get(device) ?? [], parseAll))
          .filter(({ from, path }) => from > (baseline?.revision ?? 0) && selection.schemaPaths.has(schemaPathOf(path)))
          .map((each) =>
            each.form && accept?.(valueOf(each.form.item)) === false ? { ...each, form: undefined } : each,
          );
        const base = baseline === undefined ? [] : await decodeBaseline(baseline, parts, selection);
        const items = overlaid(base, later)
          .map(({ form }) => form)
          .filter((form) => form !== undefined);
        if (items.length > 0)
          found.set(
            device,
            items.sort((a, b) => compareText(a.item.path, b.item.path)),
          );
      }
    }
    return found;
  }

  return {
    itemsAt: (query, at) => lookAt(at, (revision) => inOneGraph((catalog) => itemsIn(catalog, query, revision))),
  };
}
