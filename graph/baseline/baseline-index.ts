import { LRUCache } from "lru-cache";
import { grouped } from "../../model/grouped.ts";
import { schemaPathOf } from "../apply/forms.ts";
import { nodeBytes } from "../reads/device-cache.ts";
import { type Baseline, type ReadParts, decodeBaseline, partIds } from "./baseline.ts";
import type { NodeVersion } from "./column.ts";
import { cacheBytes } from "../../runtime/cache-budget.ts";

type Column = ReadonlyMap<string, NodeVersion>;

const COLUMN_CACHE_BYTES = cacheBytes("columns");

/** The baselines of one graph, and the columns in which nodes were looked up recently. */
export class BaselineIndex {
  readonly #byDevice = new Map<string, readonly Baseline[]>();
  readonly #columns = new LRUCache<string, Column>({
    maxSize: COLUMN_CACHE_BYTES,
    sizeCalculation: (column, key) =>
      [...column.values()].reduce((sum, { form }) => sum + nodeBytes(form?.item), nodeBytes(undefined) + key.length),
  });

  add(baseline: Baseline): void {
    const all = [baseline, ...this.of(baseline.device)].sort((a, b) => b.revision - a.revision);
    this.#byDevice.set(baseline.device, all);
  }

  /** Newest first. */
  of(device: string): readonly Baseline[] {
    return this.#byDevice.get(device) ?? [];
  }

  /** The baseline on which the device at this revision builds. */
  at(device: string, revision = Infinity): Baseline | undefined {
    return this.of(device).find((baseline) => baseline.revision <= revision);
  }

  /** The versions that a baseline has of these paths. */
  async find(baseline: Baseline, paths: readonly string[], readParts: ReadParts): Promise<NodeVersion[]> {
    const keyOf = (schemaPath: string): string => JSON.stringify([baseline.device, baseline.revision, schemaPath]);
    const wanted = [...grouped(paths, schemaPathOf)].map(([schemaPath, inColumn]) => ({
      schemaPath,
      inColumn,
      cached: this.#columns.get(keyOf(schemaPath)),
    }));
    const unread = wanted.filter(({ cached }) => cached === undefined).map(({ schemaPath }) => schemaPath);
    const parts = await readParts(partIds(baseline, { schemaPaths: new Set(unread) }));
    const found: NodeVersion[] = [];
    for (const { schemaPath, inColumn, cached } of wanted) {
      let column = cached;
      if (column === undefined) {
        const versions = await decodeBaseline(baseline, parts, { schemaPaths: new Set([schemaPath]) });
        column = new Map(versions.map((version) => [version.path, version]));
        this.#columns.set(keyOf(schemaPath), column);
      }
      for (const path of inColumn) {
        const version = column.get(path);
        if (version !== undefined) found.push(version);
      }
    }
    return found;
  }
}
