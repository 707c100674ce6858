/** The neighbors, sessions and routes that a change has brought. Its revert takes them away, which is no loss. */
import { isExcepted } from "./expected-state.ts";
import { type StateRow, type StateTable, TABLE_NAMES, type TableName, isFailedRead, isUp } from "./tables.ts";

export interface ReadPair {
  readonly before: readonly StateTable[];
  readonly after: readonly StateTable[];
}

/** Each is compared with every row, and listed in the review. */
const MAX_GAINS = 100;

/**
 * Their keys, for the `except` of a check. An exception holds in every table and on every device of its check,
 * so a key is left out if it would also match a row that was in use before.
 * A table that the first read of one device missed may have had any row there, so it has no gains on any device.
 */
export function gainedKeys(devices: readonly ReadPair[]): readonly string[] {
  const earlier = devices.flatMap(({ before }) => before);
  const hidesLoss = (key: string): boolean =>
    earlier.some(({ name, rows = [] }) => rows.some((row) => isInUse(row) && isExcepted([key], name, row)));
  const unknown = new Set(devices.flatMap(missedTables));
  const keys = [...new Set(devices.flatMap((pair) => gainsOf(pair, unknown)))];
  return keys
    .filter(isLiteral)
    .slice(0, MAX_GAINS)
    .filter((key) => !hidesLoss(key));
}

/**
 * The tables whose first read failed. One that fails again with the same error is left out: the device does not serve
 * it, as a layer 2 switch may refuse to list routes, so no check compares it.
 */
function missedTables({ before, after }: ReadPair): readonly TableName[] {
  const failsAgain = ({ name, problem }: StateTable): boolean =>
    after.some((table) => table.name === name && table.problem === problem);
  return before.filter((table) => isFailedRead(table) && !failsAgain(table)).map(({ name }) => name);
}

/** As an exception, a wildcard or the name of a table would match other rows. */
function isLiteral(key: string): boolean {
  return !key.includes("*") && TABLE_NAMES.every((name) => name !== key);
}

function gainsOf({ before, after }: ReadPair, unknown: ReadonlySet<TableName>): readonly string[] {
  return after.flatMap(({ name, rows = [] }) => {
    const old = before.find((table) => table.name === name)?.rows;
    if (old === undefined || unknown.has(name)) return [];
    const known = new Set(keysInUse(old));
    return keysInUse(rows).filter((key) => !known.has(key));
  });
}

function keysInUse(rows: readonly StateRow[]): readonly string[] {
  return rows.filter(isInUse).map(({ key }) => key);
}

function isInUse({ value }: StateRow): boolean {
  return typeof value === "number" ? value > 0 : isUp(value);
}
