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
}

export function createReader({ read, catalog }: GraphSource, documents: DocumentStore): Reader {
  const rows = createRowReader(read, documents);
  return { ...rows, catalog: catalog ?? (() => Catalog.load(rows)) };
}
