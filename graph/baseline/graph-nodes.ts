import { itemOfVersion, versionId } from "../apply/forms.ts";
import { batches } from "../database/batches.ts";
import type { ResultRow, Run } from "../database/ladybug.ts";
import type { RowReader } from "../reads/row-reader.ts";
import { OPEN_END } from "../schema/migrations.ts";
import { BASELINE_PARTS, ITEMS, VERSIONS, VERSIONS_AT } from "../statements/reads.ts";
import type { BaselineIndex } from "./baseline-index.ts";
import type { ReadParts } from "./baseline.ts";
import type { NodeStore } from "./node-store.ts";

export function graphNodes({ rows, parseAll }: RowReader, baselines: BaselineIndex): NodeStore {
  return {
    baselines,
    parseAll,
    readParts: graphParts(rows),
    rowsAfter: (device, after) => rows(VERSIONS_AT, { device, after, revision: OPEN_END - 1 }),
    async newestRows(ids) {
      const newest = new Map<string, ResultRow | undefined>();
      for (const batch of batches(ids)) {
        const versions: string[] = [];
        for (const row of await rows(ITEMS, { ids: batch })) {
          const id = String(row["item"]);
          newest.set(id, undefined);
          if (row["current"] !== 0) versions.push(versionId(id, Number(row["current"])));
        }
        // An empty list does not bind.
        if (versions.length === 0) continue;
        for (const row of await rows(VERSIONS, { ids: versions })) newest.set(itemOfVersion(String(row["id"])), row);
      }
      return newest;
    },
  };
}

export function graphParts(run: Run): ReadParts {
  return async (ids) => {
    const parts = new Map<string, string>();
    for (const batch of batches(ids))
      for (const row of await run(BASELINE_PARTS, { ids: batch })) parts.set(String(row["id"]), String(row["text"]));
    return parts;
  };
}
