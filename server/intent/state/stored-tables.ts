import type { StateOutcome } from "../../../contract/workflows/state.ts";
import { readFormat } from "../../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { TABLES_FORMAT, type TablesDocument, type TablesRead } from "../../../plan/state/state-report.ts";
import { unreadTables } from "../../../plan/state/tables.ts";

export function storedTables(store: GraphStore, digest: string): Promise<TablesDocument> {
  return readFormat<TablesDocument>((each) => store.documents.getText(each), digest, TABLES_FORMAT);
}

/** Of a failed read, every table has the error as its problem. */
export async function tablesRead(store: GraphStore, read: StateOutcome | undefined): Promise<TablesRead> {
  if (read?.kind !== "read") return { tables: unreadTables(read?.message ?? "not read") };
  return { digest: read.state, tables: (await storedTables(store, read.state)).tables };
}
