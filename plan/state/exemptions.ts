/** What may be lost: all that `except` names, what the plan deletes or takes down, and the prefixes that only those supplied. */
import { getOrCreate } from "../../model/grouped.ts";
import type { Reach } from "../documents/health-check.ts";
import { type ExpectedState, belongsTo, isExcepted, isPartOf } from "./expected-state.ts";
import { PrefixNames } from "./prefix-names.ts";
import type { Prefixes, Reads } from "./state-read.ts";
import { type PrefixGroup, type StateRow, TABLE_NAMES, type TableName, isPrefixTable } from "./tables.ts";
import { type KeyParts, type Total, isOverlay, isSameScope, keyParts, sumOf } from "./totals.ts";

export interface ExemptionTerms {
  readonly expected?: ExpectedState | undefined;
  readonly except?: readonly string[] | undefined;
  /** The prefixes of the static routes and addresses that the plan deletes. */
  readonly deleted?: readonly string[] | undefined;
  /** The counts of received prefixes of the stated peers of other devices. */
  readonly statedElsewhere?: readonly StateRow[] | undefined;
  /** If present, a port or session that the plan takes down excuses no prefix but the port's own: a mistake would excuse its harm. */
  readonly reach?: Reach | undefined;
}

interface Supplier {
  /** Undefined if they were only counted, so that it may have any. */
  readonly prefixes: Prefixes | undefined;
  readonly isExempt: boolean;
}

export class Exemptions {
  readonly excepted: PrefixNames;
  readonly deleted: PrefixNames;
  readonly #reads: Reads;
  readonly #terms: ExemptionTerms;
  /** The exempt ports and sessions that have gone down. */
  readonly #downPorts: readonly string[];
  readonly #downSessions: ReadonlySet<string>;
  readonly #suppliers = new Map<Total, readonly Supplier[]>();
  readonly #exemptPaths = new Map<PrefixGroup, boolean>();

  constructor(reads: Reads, terms: ExemptionTerms) {
    this.#reads = reads;
    this.#terms = terms;
    this.excepted = new PrefixNames(terms.except);
    this.deleted = new PrefixNames(terms.deleted);
    this.#downPorts = this.#goneDown("interfaces");
    this.#downSessions = new Set(this.#goneDown("bgp"));
  }

  isExcepted(table: TableName, row: StateRow): boolean {
    return isExcepted(this.#terms.except ?? [], table, row) || this.#isRemovedService(table, row);
  }

  /** The number of prefixes that the stated peers of other devices supply. */
  statedElsewhere(scope: KeyParts): number {
    return sumOf(this.#terms.statedElsewhere?.filter(({ key }) => isSameScope(keyParts(key), scope)) ?? []);
  }

  /** The number of deleted prefixes that this device may have learned, such as the subnet of a neighbor's link. */
  learnedDeletions(scope: KeyParts): number {
    return this.#terms.reach === undefined ? 0 : this.deleted.countIn(scope);
  }

  coversRow(table: TableName, row: StateRow): boolean {
    return this.isExcepted(table, row) || this.#isTakenDown(table, row);
  }

  /** The number of prefixes that the exempt sessions supplied, and the most that one of the others did. */
  supplied(scope: KeyParts): { readonly gone: number; readonly kept: number } {
    const rows = this.#reads.before.received(scope);
    const isGone = ({ of = "" }: StateRow): boolean => this.#downSessions.has(of);
    const kept = rows.filter((row) => !isGone(row)).reduce((most, { value }) => Math.max(most, Number(value)), 0);
    return { gone: sumOf(rows.filter(isGone)), kept };
  }

  /** Whether the prefix has lost its route, and all its suppliers are exempt. */
  coversRoute(routes: Total, prefix: string): boolean {
    const { before, after } = this.#reads;
    const paths = before.prefixes("routes", routes.key)?.paths.get(prefix);
    if (paths === undefined || after.has("routes", routes.key, prefix) !== false) return false;
    const others = paths.filter(({ protocol }) => protocol !== "bgp");
    if (!others.every((path) => this.#coversPath(routes, path))) return false;
    // The routing table shows only the best BGP paths.
    const sessions = this.#suppliersOf(routes).filter(({ prefixes }) => prefixes?.paths.has(prefix) ?? true);
    if (sessions.length === 0) return others.length === paths.length;
    return sessions.every(({ isExempt }) => isExempt);
  }

  /**
   * An exception for the whole table does not count, since it says nothing about one supplier. Nor does a port or session
   * that the reverted change has brought up: the network may have come to depend on it.
   */
  #goneDown(table: TableName): readonly string[] {
    const { before, after, original } = this.#reads;
    const named = this.#terms.except?.filter((each) => !TABLE_NAMES.some((name) => name === each)) ?? [];
    const isNew = (key: string): boolean => original?.isDown(table, key) === true;
    const lost = before.rows(table).filter(({ key }) => before.isUp(table, key) && after.isDown(table, key));
    const exempt = lost.filter(
      (row) =>
        isExcepted(named, table, row) ||
        (this.#terms.reach === undefined && this.#isTakenDown(table, row) && !isNew(row.key)),
    );
    return exempt.map(({ key }) => key);
  }

  /** The row is in a VRF that the plan removes, or counts the routes of a VPN or EVPN that loses a member. */
  #isRemovedService(table: TableName, { key }: StateRow): boolean {
    const { removesVrfs = [], movesOverlay } = this.#terms.reach ?? {};
    const parts = keyParts(key);
    if (parts.vrf !== undefined && removesVrfs.includes(parts.vrf)) return true;
    return movesOverlay === true && isPrefixTable(table) && isOverlay(parts);
  }

  #isTakenDown(table: TableName, row: StateRow): boolean {
    const { expected } = this.#terms;
    return expected !== undefined && belongsTo(expected.down, table, row);
  }

  #suppliersOf(routes: Total): readonly Supplier[] {
    const { before } = this.#reads;
    const supplier = ({ key, of = "" }: StateRow): Supplier => {
      const source = before.row("bgp", of)?.internal ? "ibgp" : "ebgp";
      const isExempt = this.#downSessions.has(of) || this.#exceptsSource(routes, ["bgp", source]);
      return { prefixes: before.prefixes("bgp-received", key), isExempt };
    };
    return getOrCreate(this.#suppliers, routes, () => before.received(routes).map(supplier));
  }

  #coversPath(routes: Total, path: PrefixGroup): boolean {
    const { protocol = "", port } = path;
    return getOrCreate(this.#exemptPaths, path, () => {
      const isDown = port !== undefined && this.#downPorts.some((name) => isPartOf(port, name));
      // A port that the plan readdresses, moves to a VRF or shuts down takes its subnet along. Its own loss is a row.
      const touched = this.#terms.reach?.ports ?? [];
      const isOwn = protocol === "connected" && port !== undefined && touched.some((name) => isPartOf(port, name));
      return isDown || isOwn || this.#exceptsSource(routes, [protocol]);
    });
  }

  /** `except` may name the count of one source of routes, such as `ospf` or `ebgp (ipv4)`. */
  #exceptsSource({ rows }: Total, names: readonly string[]): boolean {
    const sourceOf = ({ key }: StateRow): string => keyParts(key).name.split(" ")[0] ?? "";
    // As a whole, the table of routes does not excuse what is advertised.
    const ofRows = this.#terms.except?.filter((each) => each !== "routes") ?? [];
    return rows.some((row) => names.includes(sourceOf(row)) && isExcepted(ofRows, "routes", row));
  }
}
