import type { StateOutcome } from "../../../contract/workflows/state.ts";
import { readFormat } from "../../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../../graph/store.ts";
import {
  type ListedPrefixes,
  type LoadDocument,
  type StateReport,
  TABLES_FORMAT,
  type TablesDocument,
  type TablesRead,
  reportAfter,
} from "../../../plan/state/state-report.ts";
import { listedPrefixes, unreadTables } from "../../../plan/state/tables.ts";
import type { CacheContext, CacheKind } from "../../base/caches.ts";

const COMPARED: CacheKind<TablesDocument | ListedPrefixes> = {
  name: "compared-state",
  bytes: (document) =>
    document.format === TABLES_FORMAT
      ? 50 * listedPrefixes(document.tables) + 200 * document.tables.flatMap(({ rows = [] }) => rows).length
      : 50 * (document.deleted.length + document.announces.length),
};

/** A check needs its first reads in every round, and the later ones twice. */
export function checkDocuments({ store, caches }: CacheContext): LoadDocument {
  return <Document extends TablesDocument | ListedPrefixes>(digest: string, format: Document["format"]) =>
    caches.load<Document>(COMPARED, digest, () => readFormat((each) => store.documents.getText(each), digest, format));
}

export function storedTables(store: GraphStore, digest: string): Promise<TablesDocument> {
  return readFormat<TablesDocument>((each) => store.documents.getText(each), digest, TABLES_FORMAT);
}

/** Of a failed read, every table has the error as its problem. */
export async function tablesRead(
  store: GraphStore,
  read: StateOutcome | undefined,
  load = (digest: string): Promise<TablesDocument> => storedTables(store, digest),
): Promise<TablesRead> {
  if (read?.kind !== "read") return { tables: unreadTables(read?.message ?? "not read") };
  return { digest: read.state, tables: (await load(read.state)).tables };
}

/** Unchanged if the first read has failed. `seconds`: since the first read of the check. */
export async function compared(
  context: CacheContext,
  earlier: StateReport,
  read: StateOutcome | undefined,
  seconds?: number,
): Promise<StateReport> {
  const { before } = earlier;
  if (before === undefined) return earlier;
  const load = checkDocuments(context);
  const after = await tablesRead(context.store, read, (digest) => load(digest, TABLES_FORMAT));
  return reportAfter({ ...earlier, before }, { ...after, seconds }, load);
}
