/** The operational state of a device as keyed tables. An undisturbed device repeats their keys and values. */

export const TABLE_NAMES = ["interfaces", "bgp", "bgp-received", "bgp-sent", "ospf", "isis", "lldp", "routes"] as const;
export type TableName = (typeof TABLE_NAMES)[number];

/** The tables of routing sessions and neighbors. */
export const PROTOCOLS = ["bgp", "ospf", "isis"] as const;
export type Protocol = (typeof PROTOCOLS)[number];

export interface StateRow {
  readonly key: string;
  /** A status in lower case, or a number of prefixes or routes. */
  readonly value: string | number;
  /** The BGP session of a prefix count; the local interface of a neighbor. */
  readonly of?: string | undefined;
  /** Of a BGP session: the device says that the peer is in its own AS. Any other peer counts as external. */
  readonly internal?: true | undefined;
  /** Of a BGP session: its negotiated hold time and its age in seconds, and its counts of messages. */
  readonly uptime?: number | undefined;
  readonly hold?: number | undefined;
  readonly messages?: { readonly sent: number; readonly received: number } | undefined;
  /** Of an adjacency: the seconds until it ends without a hello. */
  readonly expires?: number | undefined;
}

/** A row of one device, whatever its value. */
export interface RowName {
  readonly table: TableName;
  readonly key: string;
}

/** It has either `rows` or a `problem`. */
export interface StateTable {
  readonly name: TableName;
  readonly rows?: readonly StateRow[] | undefined;
  readonly problem?: string | undefined;
  /** The prefixes that its rows count. Absent if the device gives only counts. */
  readonly lists?: readonly PrefixList[] | undefined;
}

/** The prefixes of one routing table, or those received from or sent to one peer. */
export interface PrefixList {
  /** `all sources vrf red (ipv4)`, or the key of the peer's row. */
  readonly key: string;
  readonly groups: readonly PrefixGroup[];
  /** The table is too large to list, so only these prefixes were looked up. */
  readonly named?: readonly string[] | undefined;
}

/** Routes with the same source and outgoing interface. The prefixes of a peer are one group, which has neither. */
export interface PrefixGroup {
  readonly protocol?: string | undefined;
  readonly port?: string | undefined;
  readonly prefixes: readonly string[];
}

/** A larger table is only counted. */
export const MOST_LISTED = 20_000;
/** The percentage by which a count may fall, where it decides in place of its prefixes. */
export const DEFAULT_TOLERANCE = 5;

/** One read of one device. */
export interface DeviceTables {
  readonly device: string;
  readonly name: string;
  /** ISO 8601. Absent if the device was not read. */
  readonly time?: string | undefined;
  readonly tables: readonly StateTable[];
}

/** The parts of a row, as a parser or a YANG model gives them. */
export interface RowFields {
  /** An interface, a peer address, a neighbor or a source of routes. */
  readonly name: string;
  readonly value: string | number;
  /** Absent for the default VRF. */
  readonly vrf?: string | undefined;
  /** An address family, an IS-IS level or the port of an LLDP neighbor. */
  readonly detail?: string | undefined;
  readonly interface?: string | undefined;
  /** Of a BGP session. */
  readonly isInternal?: boolean | undefined;
}

/** These two are codes in stored baselines, snapshots and API replies. Do not reword them. */
export const NO_MODEL = "no supported state model";
export const SKIPPED = "skipped by the provider option skipReads";

export const NOT_CONFIGURED = "not configured";
export const NO_SESSIONS = "the device reports none of its configured BGP sessions";

const UP_STATES: ReadonlySet<unknown> = new Set(["up", "established", "full", "2-way", "present"]);

export function isUp(value: StateRow["value"] | undefined): boolean {
  return UP_STATES.has(value);
}

export function isSameRow(a: RowName, b: RowName): boolean {
  return a.table === b.table && a.key === b.key;
}

export function tableIn(tables: readonly StateTable[], name: TableName): StateTable {
  return tables.find((each) => each.name === name) ?? { name };
}

export function listedPrefixes(tables: readonly StateTable[]): number {
  const groups = tables.flatMap(({ lists = [] }) => lists).flatMap((list) => list.groups);
  return groups.reduce((sum, { prefixes }) => sum + prefixes.length, 0);
}

export function withoutLists(tables: readonly StateTable[]): readonly StateTable[] {
  return tables.map(({ lists: _lists, ...table }) => table);
}

/** They are evidence only for the check that has just read them. */
export function withoutTimers(tables: readonly StateTable[]): readonly StateTable[] {
  const lasting = ({
    hold: _hold,
    uptime: _uptime,
    messages: _messages,
    expires: _expires,
    ...row
  }: StateRow): StateRow => row;
  return tables.map((table) => (table.rows === undefined ? table : { ...table, rows: table.rows.map(lasting) }));
}

export function internalSessions(tables: readonly StateTable[]): ReadonlySet<string> {
  const { rows = [] } = tableIn(tables, "bgp");
  return new Set(rows.filter(({ internal }) => internal).map(({ key }) => key));
}

export function isPrefixTable(name: TableName): boolean {
  return name === "bgp-received" || name === "bgp-sent";
}

/** Keys look like `192.0.2.1 vrf red (ipv4 unicast)` and `spine1 (L2) on Ethernet1`. */
export function stateRow(table: TableName, fields: RowFields): StateRow {
  const { name, value, vrf, detail, interface: port, isInternal } = fields;
  const subject = vrf === undefined ? name : `${name} vrf ${vrf}`;
  const key = [subject, detail && `(${detail})`, port && `on ${port}`].filter(Boolean).join(" ");
  const of = isPrefixTable(table) ? subject : port;
  return {
    key,
    value: typeof value === "number" ? value : statusWord(value),
    ...(of !== undefined && { of }),
    ...(isInternal === true && { internal: true }),
  };
}

function statusWord(text: string): string {
  const word = text.toLowerCase().replaceAll("_", "-");
  return /^(?:2|two)[- ]?ways?$/u.test(word) ? "2-way" : word;
}

export function unreadTables(problem: string): readonly StateTable[] {
  return TABLE_NAMES.map((name) => ({ name, problem }));
}

/** A table that the platform lacks, or that the operator has turned off, is no failed read. */
export function isFailedRead({ problem }: StateTable): boolean {
  return problem !== undefined && problem !== NO_MODEL && problem !== SKIPPED;
}

export function hasReadTable(tables: readonly StateTable[]): boolean {
  return tables.some(({ rows }) => rows !== undefined);
}

/** Why a check cannot start from these tables: it would pass whatever happens. Undefined if it can. */
export function baselineProblem(tables: readonly StateTable[]): string | undefined {
  if (tables.some(({ rows = [] }) => rows.length > 0)) return undefined;
  const problem = firstProblem(tables);
  return problem === NO_MODEL && hasReadTable(tables) ? undefined : problem;
}

/** Why nothing could be read. A failed read says more than a missing model. */
export function firstProblem(tables: readonly StateTable[]): string {
  return tables.find(({ problem }) => problem !== undefined && problem !== NO_MODEL)?.problem ?? NO_MODEL;
}
