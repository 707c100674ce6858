/** The neighbors, sessions and routes that a change has brought. Its revert takes them away, which is no loss. */
import { isSameInterface } from "./expected-state.ts";
import { type RowName, type StateRow, type StateTable, type TableName, isPrefixTable, isUp } from "./tables.ts";

/** Each is compared with every row, and listed in the review. */
const MAX_GAINS = 100;

/**
 * The rows of one device that are in use, and were not before. A table that was not read before has none.
 * A row is left out if it would also cover one that was in use, as a port that was down may have had an LLDP neighbor.
 */
export function gainedRows(before: readonly StateTable[], after: readonly StateTable[]): readonly RowName[] {
  const hidesLoss = (gain: RowName): boolean =>
    before.some(({ name, rows = [] }) => rows.some((row) => isInUse(row) && covers(gain, name, row)));
  return after
    .flatMap((table) => newRows(before, table))
    .slice(0, MAX_GAINS)
    .filter((gain) => !hidesLoss(gain));
}

/** Is the row the gain itself, a neighbor on a gained interface, or a prefix count of a gained BGP session? */
export function covers(gain: RowName, table: TableName, row: StateRow): boolean {
  if (isSameRow(gain, { table, key: row.key })) return true;
  if (row.of === undefined) return false;
  if (isPrefixTable(table)) return gain.table === "bgp" && row.of === gain.key;
  return gain.table === "interfaces" && isSameInterface(row.of, gain.key);
}

export function isSameRow(a: RowName, b: RowName): boolean {
  return a.table === b.table && a.key === b.key;
}

function newRows(before: readonly StateTable[], { name, rows = [] }: StateTable): readonly RowName[] {
  const old = before.find((table) => table.name === name)?.rows;
  if (old === undefined) return [];
  const known = new Set(keysInUse(old));
  return keysInUse(rows).flatMap((key) => (known.has(key) ? [] : { table: name, key }));
}

function keysInUse(rows: readonly StateRow[]): readonly string[] {
  return rows.filter(isInUse).map(({ key }) => key);
}

function isInUse({ value }: StateRow): boolean {
  return typeof value === "number" ? value > 0 : isUp(value);
}
