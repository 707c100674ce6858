/** One read of a device's tables, with the lookups that a comparison needs. */
import { getOrCreate } from "../../model/grouped.ts";
import type { PrefixName } from "./prefix-names.ts";
import type { RouteScope } from "./prefix-source.ts";
import { type PrefixGroup, type StateRow, type StateTable, type TableName, isUp, tableIn } from "./tables.ts";
import { type KeyParts, type Total, isSameScope, keyParts, sumOf, totalsOf } from "./totals.ts";

/** The prefixes of one routing table or peer. */
export interface Prefixes {
  /** Each prefix, with the groups that have it. */
  readonly paths: ReadonlyMap<string, readonly PrefixGroup[]>;
  /** Only these were looked up. Undefined if all were listed. */
  readonly named: readonly string[] | undefined;
}

export interface Reads {
  readonly before: StateRead;
  readonly after: StateRead;
  /** In a revert: the read before the reverted change. Only what worked then too can be lost. */
  readonly original: StateRead | undefined;
}

type Scope = KeyParts | RouteScope;

const NONE: Prefixes = { paths: new Map(), named: undefined };

export class StateRead {
  readonly #tables: readonly StateTable[];
  readonly #rows = new Map<TableName, ReadonlyMap<string, StateRow>>();
  readonly #totals = new Map<TableName, ReadonlyMap<string, Total>>();
  readonly #prefixes = new Map<TableName, Map<string, Prefixes | undefined>>();

  constructor(tables: readonly StateTable[]) {
    this.#tables = tables;
  }

  isRead(table: TableName): boolean {
    return tableIn(this.#tables, table).rows !== undefined;
  }

  rows(table: TableName): readonly StateRow[] {
    return tableIn(this.#tables, table).rows ?? [];
  }

  row(table: TableName, key: string): StateRow | undefined {
    return getOrCreate(this.#rows, table, () => new Map(this.rows(table).map((row) => [row.key, row]))).get(key);
  }

  isUp(table: TableName, key: string): boolean {
    return isUp(this.row(table, key)?.value);
  }

  /** The row is down or absent. False if the table was not read. */
  isDown(table: TableName, key: string): boolean {
    return this.isRead(table) && !this.isUp(table, key);
  }

  totals(table: TableName): ReadonlyMap<string, Total> {
    const byKey = () => new Map(totalsOf(tableIn(this.#tables, table)).map((total) => [total.key, total]));
    return getOrCreate(this.#totals, table, byKey);
  }

  /** The counts of received prefixes in this VRF and address family, one for each established session. */
  received(scope: Scope): readonly StateRow[] {
    const totals = [...this.totals("bgp-received").values()];
    return totals.filter((total) => isSameScope(total, partsOf(scope))).flatMap(({ rows }) => rows);
  }

  /** Undefined unless the whole routing table was listed. */
  routes(scope: Scope): Prefixes | undefined {
    const total = this.totals("routes")
      .values()
      .find((each) => isSameScope(each, partsOf(scope)));
    const listed = total && this.prefixes("routes", total.key);
    if (total === undefined) return tableIn(this.#tables, "routes").lists && NONE;
    return listed?.named === undefined ? listed : undefined;
  }

  /**
   * Whether a BGP route without a supplier may come from another VRF or a VPN. Otherwise its peer has withdrawn it between
   * two commands of this read.
   */
  mayImport(): boolean {
    if (tableIn(this.#tables, "bgp-received").lists === undefined) return true;
    const totals = [...this.totals("routes").values(), ...this.totals("bgp-received").values()];
    return totals.some(({ vrf, family }) => vrf !== undefined || family === undefined);
  }

  /** Empty without a route, and undefined if the read does not tell. */
  pathsTo(name: PrefixName): readonly PrefixGroup[] | undefined {
    const routes = this.routes(name);
    return routes && (routes.paths.get(name.prefix) ?? []);
  }

  /** `key` is that of a total, or of a row of received prefixes. Undefined if they were only counted, or not read. */
  prefixes(table: TableName, key: string): Prefixes | undefined {
    const byKey = getOrCreate(this.#prefixes, table, () => new Map());
    if (!byKey.has(key)) byKey.set(key, this.#listed(table, key));
    return byKey.get(key);
  }

  /** Undefined if the read does not tell. */
  has(table: TableName, key: string, prefix: string): boolean | undefined {
    const prefixes = this.prefixes(table, key);
    if (prefixes === undefined || prefixes.named?.includes(prefix) === false) return undefined;
    return prefixes.paths.has(prefix);
  }

  #listed(table: TableName, key: string): Prefixes | undefined {
    const { lists } = tableIn(this.#tables, table);
    if (lists === undefined || keyParts(key).family === undefined) return undefined;
    const list = lists.find((each) => each.key === key);
    if (list === undefined) return this.#isEmpty(table, key) ? NONE : undefined;
    return { paths: pathsOf(list.groups), named: list.named };
  }

  /** Some releases do not count an originated default route among the sent prefixes. */
  #isEmpty(table: TableName, key: string): boolean {
    if (table === "routes") return sumOf(this.totals(table).get(key)?.rows ?? []) === 0;
    const row = this.row(table, key);
    return row === undefined || (table === "bgp-received" && row.value === 0);
  }
}

function partsOf(scope: Scope): KeyParts {
  return "detail" in scope ? scope : { name: "", vrf: scope.vrf, detail: scope.family, family: scope.family };
}

function pathsOf(groups: readonly PrefixGroup[]): Prefixes["paths"] {
  const paths = new Map<string, readonly PrefixGroup[]>();
  for (const group of groups) {
    // Most prefixes are in one group, and share this array.
    const alone = [group];
    for (const prefix of group.prefixes) paths.set(prefix, paths.get(prefix)?.concat(alone) ?? alone);
  }
  return paths;
}
