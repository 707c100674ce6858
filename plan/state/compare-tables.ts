/** The difference between two reads of a device's state tables. */
import { type ExpectedState, belongsTo, isExcepted } from "./expected-state.ts";
import { covers } from "./gained-rows.ts";
import {
  type RowName,
  type StateRow,
  type StateTable,
  TABLE_NAMES,
  type TableName,
  isPrefixTable,
  isUp,
} from "./tables.ts";

export const VERDICTS = ["loss", "other", "expected"] as const;

export interface StateChange {
  readonly table: TableName;
  readonly key: string;
  /** Absent: there was no such row. */
  readonly before?: StateRow["value"] | undefined;
  readonly after?: StateRow["value"] | undefined;
  readonly verdict: (typeof VERDICTS)[number];
}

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
}

export interface Expectations {
  readonly expected?: ExpectedState | undefined;
  readonly except?: readonly string[] | undefined;
  /** In a revert: the rows that the reverted change brought up on this device. */
  readonly gained?: readonly RowName[] | undefined;
  /** A drain may have moved the device's best paths between eBGP and iBGP. */
  readonly mayMovePaths?: boolean;
}

interface Pair {
  readonly table: TableName;
  readonly row: StateRow;
  readonly before: StateRow["value"] | undefined;
  readonly after: StateRow["value"] | undefined;
  /** Of eBGP routes: how many iBGP has gained, and the other way round. */
  readonly moved?: number;
}

const NO_ENTRIES = "the device reports no entries";
/** A full routing table changes by a few prefixes at any time. */
const NOISE_PERCENT = 1;
/** These follow from the configuration, and from interfaces, which have their own table. */
const LOCAL_ROUTES = /^(?:connected|direct|local|static|kernel)/iu;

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
  // The received prefixes show whether routes have moved because a peer no longer sends them.
  if (expectations.mayMovePaths === true && compared.includes("bgp-received")) pairs = withMovedRoutes(pairs);
  return { compared, notCompared, changes: judged(withoutEchoes(pairs), expectations) };
}

function tableIn(tables: readonly StateTable[], name: TableName): StateTable {
  return tables.find((each) => each.name === name) ?? { name };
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

/** FRR counts only best paths, and those of eBGP and iBGP apart. A drained router prefers the same routes from its partner. */
function withMovedRoutes(pairs: readonly Pair[]): readonly Pair[] {
  const routes = new Map(pairs.filter(({ table }) => table === "routes").map((pair) => [pair.row.key, pair]));
  return pairs.map((pair) => {
    const otherKey = pair.row.key.replace(/^[ei]bgp/u, (source) => (source === "ebgp" ? "ibgp" : "ebgp"));
    const other = routes.get(otherKey);
    if (pair.table !== "routes" || other === undefined || other === pair) return pair;
    return { ...pair, moved: Math.max(0, Number(other.after ?? 0) - Number(other.before ?? 0)) };
  });
}

function isLoss({ table, row, before, after, moved = 0 }: Pair): boolean {
  if (typeof row.value === "string") return isUp(before) && !isUp(after);
  if (table === "routes" && LOCAL_ROUTES.test(row.key)) return false;
  return (Number(after ?? 0) + moved) * 2 < Number(before ?? 0);
}

function isFall({ row, before, after }: Pair): boolean {
  if (typeof row.value === "number") return Number(after ?? 0) < Number(before ?? 0);
  return before !== undefined && !isUp(after);
}

function judged(pairs: readonly Pair[], { expected, except = [], gained = [] }: Expectations): readonly StateChange[] {
  const isPlanned = (pair: Pair): boolean =>
    expected !== undefined && belongsTo(isFall(pair) ? expected.down : expected.up, pair.table, pair.row);
  // The routes over a link or session go with it, and are no longer sent to other peers.
  const losesPaths = pairs.some((pair) => isLoss(pair) && isPlanned(pair));
  const follows = (pair: Pair): boolean => losesPaths && isFall(pair) && ["routes", "bgp-sent"].includes(pair.table);
  const isIgnored = ({ table, row }: Pair): boolean =>
    isExcepted(except, table, row) || gained.some((gain) => covers(gain, table, row));
  const changes = pairs.map((pair): StateChange => {
    const { table, row, before, after } = pair;
    const isExpected = isPlanned(pair) || follows(pair) || isIgnored(pair);
    const unexpected = isLoss(pair) ? "loss" : "other";
    return { table, key: row.key, before, after, verdict: isExpected ? "expected" : unexpected };
  });
  return changes.sort((a, b) => VERDICTS.indexOf(a.verdict) - VERDICTS.indexOf(b.verdict));
}
