import { Catalog } from "../catalog/catalog.ts";
import type { DocumentStore } from "../documents/document-store.ts";
import type { Run } from "../database/ladybug.ts";
import { type RowReader, createRowReader } from "./row-reader.ts";

export type { Recorded } from "./row-reader.ts";

export interface GraphSource {
  readonly read: Run;
  /** The catalog that the database's writer maintains. Without one, each read loads its own. */
  readonly catalog?: () => Promise<Catalog>;
}

export interface Reader extends RowReader {
  readonly catalog: () => Promise<Catalog>;
  /**
   * For a read that combines the catalog with rows. After a prune the graph has other baselines, so the read is repeated
   * if the graph was replaced meanwhile.
   */
  readonly inOneGraph: <T>(read: (catalog: Catalog) => Promise<T>) => Promise<T>;
}

export function createReader({ read, catalog }: GraphSource, documents: DocumentStore): Reader {
  const rows = createRowReader(read, documents);
  const current = catalog ?? (() => Catalog.load(rows));
  async function inOneGraph<T>(work: (catalog: Catalog) => Promise<T>): Promise<T> {
    const used = await current();
    const answer = work(used);
    await answer.catch(() => undefined);
    return catalog === undefined || (await catalog()) === used ? answer : inOneGraph(work);
  }
  return { ...rows, catalog: current, inOneGraph };
}
