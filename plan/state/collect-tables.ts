/** Reads the tables one by one, so that a refused or unparsable one costs no other. */
import { compareText } from "../../model/compare-text.ts";
import {
  NO_MODEL,
  type StateRow,
  type StateTable,
  TABLE_NAMES,
  type TableName,
  isPrefixTable,
  isUp,
} from "./tables.ts";

const HIDDEN = "the device reports no status; check the user's read permissions";

/**
 * Undefined if the device has no source for the table. The reader throws if it cannot tell all rows.
 * For a check that has `named` the table, it ignores `skipReads` and gives the rows that it understands.
 */
export type TableSource = (name: TableName, use?: "named") => (() => Promise<readonly StateRow[]>) | undefined;

export async function collectTables(
  sourceOf: TableSource,
  describe: (error: unknown) => string,
): Promise<readonly StateTable[]> {
  const tables: StateTable[] = [];
  // A device that does not even report its interfaces may not serve state at all, so its empty tables prove nothing.
  let hidesInterfaces = false;
  for (const name of TABLE_NAMES) {
    const table = await readTable(name, sourceOf(name), tables).catch(
      (error: unknown): StateTable => ({ name, problem: describe(error) }),
    );
    const isHidden: boolean = lacksStatus(table) || (hidesInterfaces && table.rows?.length === 0);
    if (name === "interfaces") hidesInterfaces = isHidden;
    tables.push(isHidden ? { name, problem: HIDDEN } : table);
  }
  return tables;
}

async function readTable(
  name: TableName,
  read: ReturnType<TableSource>,
  earlier: readonly StateTable[],
): Promise<StateTable> {
  if (read === undefined) return { name, problem: NO_MODEL };
  if (!isPrefixTable(name)) return { name, rows: inKeyOrder(await read()) };
  const sessions = earlier.find((each) => each.name === "bgp");
  if (sessions?.rows === undefined) return { ...sessions, name };
  return { name, rows: inKeyOrder(await prefixRows(read, sessions.rows)) };
}

/** Access control hides data without an error, and every device has an interface. */
function lacksStatus({ name, rows }: StateTable): boolean {
  if (rows === undefined) return false;
  return rows.length === 0 ? name === "interfaces" : rows.every(({ value }) => value === "unknown");
}

/** Only of established sessions: a device may keep the counts of one that has ended. */
async function prefixRows(
  read: () => Promise<readonly StateRow[]>,
  sessions: readonly StateRow[],
): Promise<readonly StateRow[]> {
  const established = new Set(sessions.filter(({ value }) => isUp(value)).map(({ key }) => key));
  if (established.size === 0) return [];
  const rows = (await read()).filter(({ of = "" }) => established.has(of));
  const counted = new Set(rows.map(({ of }) => of));
  const uncounted = [...established].find((id) => !counted.has(id));
  if (uncounted !== undefined) throw new Error(`the device reports no count for BGP session ${uncounted}`);
  return rows;
}

export function inKeyOrder(rows: readonly StateRow[]): readonly StateRow[] {
  const byKey = new Map<string, StateRow>();
  // IOS lists a session once for each address family, also those that were not negotiated.
  for (const row of rows) if (!isUp(byKey.get(row.key)?.value)) byKey.set(row.key, row);
  return [...byKey.values()].sort((a, b) => compareText(a.key, b.key));
}
