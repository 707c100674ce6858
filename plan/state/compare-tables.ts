/** The difference between two reads of a device's state tables. Each interface, session and neighbor that was up must still be. */
import { type GainTerms, unlistedGains } from "./compare-gains.ts";
import { comparePrefixes } from "./compare-prefixes.ts";
import type { Comparing } from "./compare-totals.ts";
import { type ExemptionTerms, Exemptions } from "./exemptions.ts";
import { belongsTo } from "./expected-state.ts";
import { PrefixNames } from "./prefix-names.ts";
import { type StateChange, VERDICTS } from "./state-change.ts";
import { StateRead } from "./state-read.ts";
import {
  DEFAULT_TOLERANCE,
  type StateRow,
  type StateTable,
  TABLE_NAMES,
  type TableName,
  isPrefixTable,
  isSameRow,
  isUp,
  tableIn,
} from "./tables.ts";
import { type BlameTerms, isHostRow, unrelatedPrefixes } from "./unrelated-losses.ts";

export interface UncomparedTable {
  readonly table: TableName;
  readonly reason: string;
  /** It had rows before and is unreadable now, so it may hide a loss. */
  readonly hadRows?: true | undefined;
  /** Both reads succeeded without a row. The device may have none, or may not fill the table. */
  readonly empty?: true | undefined;
}

export interface StateComparison {
  /** The tables that have rows in either read. All others are in `notCompared`. */
  readonly compared: readonly TableName[];
  readonly notCompared: readonly UncomparedTable[];
  /** Losses first. */
  readonly changes: readonly StateChange[];
  /** The tables in which a total decided in place of its prefixes. */
  readonly counted?: readonly TableName[] | undefined;
  /** The number of prefixes that use another path. */
  readonly moved?: number | undefined;
}

export interface Expectations extends ExemptionTerms {
  /** In a revert: the tables before the reverted change. Only what worked then too can be lost. */
  readonly original?: readonly StateTable[] | undefined;
  /** In percent. */
  readonly tolerance?: number | undefined;
  /** If present, only the losses that the change may have caused count. */
  readonly blame?: BlameTerms | undefined;
  /** If present, a new advertisement that the plan does not list fails the check too. */
  readonly gains?: GainTerms | undefined;
}

interface Pair {
  readonly table: TableName;
  readonly row: StateRow;
  readonly before: StateRow["value"] | undefined;
  readonly after: StateRow["value"] | undefined;
}

const NO_ENTRIES = "the device reports no entries";
/** A full routing table changes by a few prefixes at any time. */
const NOISE_PERCENT = 1;

export function compareTables(
  before: readonly StateTable[],
  after: readonly StateTable[],
  expectations: Expectations = {},
): StateComparison {
  const compared: TableName[] = [];
  const notCompared: UncomparedTable[] = [];
  let pairs: readonly Pair[] = [];
  for (const table of TABLE_NAMES) {
    const old = tableIn(before, table);
    const now = tableIn(after, table);
    if (old.rows === undefined || now.rows === undefined) {
      const reason = old.problem ?? now.problem ?? "not read";
      notCompared.push({ table, reason, ...((old.rows?.length ?? 0) > 0 && { hadRows: true }) });
    } else if (old.rows.length + now.rows.length === 0) {
      notCompared.push({ table, reason: NO_ENTRIES, empty: true });
    } else {
      compared.push(table);
      pairs = pairs.concat(pairsOf(table, old.rows, now.rows).filter(differs));
    }
  }
  const comparing = comparingOf(before, after, expectations);
  const { changes: lost, counted, moved } = comparePrefixes(comparing);
  const ofPrefixes = [...(expectations.gains ? unlistedGains(comparing, expectations.gains) : []), ...lost];
  // A peer's count of sent prefixes is both a row and a total.
  const totals = ofPrefixes.filter(({ prefix }) => prefix === undefined);
  const rows = withoutEchoes(pairs).filter(
    ({ table, row }) => !totals.some((each) => isSameRow(each, { table, key: row.key })),
  );
  const changes = [...rows.map((pair) => changeOf(pair, comparing, expectations)), ...ofPrefixes];
  changes.sort((a, b) => VERDICTS.indexOf(a.verdict) - VERDICTS.indexOf(b.verdict));
  return {
    compared,
    notCompared,
    changes,
    ...(counted.length > 0 && { counted }),
    ...(moved > 0 && { moved }),
  };
}

function comparingOf(old: readonly StateTable[], now: readonly StateTable[], expectations: Expectations): Comparing {
  const { original, blame, tolerance = DEFAULT_TOLERANCE } = expectations;
  const reads = {
    before: new StateRead(old),
    after: new StateRead(now),
    original: original && new StateRead(original),
  };
  const found = blame && unrelatedPrefixes(reads, blame.reach);
  const own = [...(found?.withdrawn ?? []), ...(found?.unplugged ?? [])];
  return {
    ...reads,
    exemptions: new Exemptions(reads, expectations),
    tolerance,
    blame,
    excused: new PrefixNames([...own, ...(blame?.excused ?? [])]),
  };
}

function pairsOf(table: TableName, before: readonly StateRow[], after: readonly StateRow[]): readonly Pair[] {
  const pairs = new Map<string, Pair>(
    before.map((row) => [row.key, { table, row, before: row.value, after: undefined }]),
  );
  for (const row of after) pairs.set(row.key, { table, row, before: pairs.get(row.key)?.before, after: row.value });
  return [...pairs.values()];
}

function differs({ row, before, after }: Pair): boolean {
  if (before === after) return false;
  if (typeof row.value === "number") {
    const change = Math.abs(Number(after ?? 0) - Number(before ?? 0));
    return change > 0 && change * 100 >= Number(before ?? 0) * NOISE_PERCENT;
  }
  // A session that is down moves between idle, connect and active.
  return before === undefined || after === undefined || isUp(before) || isUp(after);
}

/** The prefixes of a session that went down or came up say nothing more. */
function withoutEchoes(pairs: readonly Pair[]): readonly Pair[] {
  const sessions = new Set(pairs.filter(({ table }) => table === "bgp").map(({ row }) => row.key));
  return pairs.filter(({ table, row }) => !isPrefixTable(table) || !sessions.has(row.of ?? ""));
}

function changeOf(pair: Pair, comparing: Comparing, expectations: Expectations): StateChange {
  const { table, row, before, after } = pair;
  return { table, key: row.key, before, after, verdict: verdictOf(pair, comparing, expectations) };
}

/** A count is never a loss by itself: `comparePrefixes` judges what it counts. */
function verdictOf(
  pair: Pair,
  { exemptions, original, before: first, after: second }: Comparing,
  { expected, blame }: Expectations,
): StateChange["verdict"] {
  const { table, row, before, after } = pair;
  if (!isFall(pair)) {
    const isPlanned = expected !== undefined && belongsTo(expected.up, table, row);
    return isPlanned || exemptions.isExcepted(table, row) ? "expected" : "other";
  }
  if (exemptions.coversRow(table, row)) return "expected";
  if (!isUp(before) || isUp(after)) return "other";
  if (blame !== undefined && isHostRow(first, blame.reach, table, row)) return "other";
  if (blame !== undefined && isRenamed(first, second, table, row)) return "other";
  const isNew = original?.isDown(table, row.key) === true;
  return isNew ? "expected" : "loss";
}

/** A neighbor's row has its host name or router ID. */
function isRenamed(before: StateRead, after: StateRead, table: TableName, { of }: StateRow): boolean {
  if (table !== "ospf" && table !== "isis" && table !== "lldp") return false;
  const upOnPort = (read: StateRead): number =>
    read.rows(table).filter((each) => each.of === of && isUp(each.value)).length;
  return upOnPort(after) >= upOnPort(before);
}

function isFall({ row, before, after }: Pair): boolean {
  if (typeof row.value === "number") return Number(after ?? 0) < Number(before ?? 0);
  return before !== undefined && !isUp(after);
}
