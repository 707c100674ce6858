/** Lists the present routes of the BGP sessions whose policy changes. The counts are read first, so a large table is never listed. */
import { getOrCreate } from "../../model/grouped.ts";
import { ipv6Address } from "../../model/values/canonical-address.ts";
import { type TableSource, collectTables } from "../state/collect-tables.ts";
import { Budget } from "../state/list-prefixes.ts";
import type { PeerPrefixSource, PeerScope, PrefixSource, RouteScope } from "../state/prefix-source.ts";
import { type StateRow, type StateTable, type TableName, isUp, tableIn } from "../state/tables.ts";
import { inVrf, isSameScope, keyParts, sumOf, totalsOf } from "../state/totals.ts";
import type { RoutingChange, Session } from "./filter-change.ts";

export interface RouteSources {
  readonly tables: TableSource;
  /** Without `routes`, the device lists no routing table, and a state check compares only its counts. */
  readonly prefixes: PeerPrefixSource & Partial<Pick<PrefixSource, "routes" | "bgpTable">>;
  /** The name of the default VRF in the tables, if it has one there. */
  readonly defaultVrf?: () => Promise<string | undefined>;
}

export interface RouteReader extends RouteSources {
  /** No list starts once it is true. */
  readonly isLate: () => boolean;
  /** The text of a failed read. */
  readonly describe: (error: unknown) => string;
}

export type Listed = { readonly prefixes: readonly string[] } | { readonly problem: string };

export interface SessionRoutes {
  readonly change: RoutingChange;
  readonly session: Session;
  /** The prefixes that the old policy lets pass. */
  readonly passing: Listed;
  /** The row that counts them. */
  readonly row?: StateRow | undefined;
  readonly isInternal?: boolean;
  /** Outbound, if the change may deny routes: the prefixes accepted from that peer. */
  readonly supplied?: Listed | undefined;
  /** If the change may permit routes: the prefixes before the import policy, or the BGP table. */
  readonly offered?: Listed | undefined;
  /** With the BGP table: the prefixes accepted from each external peer, as far as they were listed. */
  readonly sources?: ReadonlyMap<string, readonly string[]>;
}

/** A session that is not established has no routes, and is left out. It does not throw. */
export async function listRoutes(
  changes: readonly RoutingChange[],
  reader: RouteReader,
): Promise<readonly SessionRoutes[]> {
  const changed = changes.filter(({ verdict, isNew }) => verdict !== "same" && isNew !== true);
  const wanted = changed.flatMap((change) => change.sessions.map((session) => ({ change, session })));
  const listsTable = reader.prefixes.bgpTable !== undefined;
  const needed = new Set(wanted.flatMap((each) => neededTables(each, listsTable)));
  const tables = await collectTables((name) => (needed.has(name) ? reader.tables(name) : undefined), reader.describe);
  const defaultVrf = await reader.defaultVrf?.().catch(() => undefined);
  const lister = new Lister(tables, reader, defaultVrf);
  const listed: SessionRoutes[] = [];
  for (const each of wanted) listed.push(...(await lister.routesOf(each)));
  return listed;
}

type Subject = Pick<SessionRoutes, "change" | "session">;

function neededTables({ change, session }: Subject, listsTable: boolean): readonly TableName[] {
  if (session.direction === "in") return ["bgp", "bgp-received"];
  return ["bgp", "bgp-received", "bgp-sent", ...(change.mayOpen && listsTable ? (["routes"] as const) : [])];
}

/** Each costs a command. */
const MOST_SOURCES = 8;
const NO_COUNT = "the device reports no count";

class Lister {
  readonly #tables: readonly StateTable[];
  readonly #reader: RouteReader;
  readonly #defaultVrf: string | undefined;
  readonly #budget = new Budget();
  readonly #lists = new Map<string, Promise<Listed>>();

  constructor(tables: readonly StateTable[], reader: RouteReader, defaultVrf: string | undefined) {
    this.#tables = tables;
    this.#reader = reader;
    this.#defaultVrf = defaultVrf;
  }

  async routesOf(subject: Subject): Promise<readonly SessionRoutes[]> {
    const { session } = subject;
    const { vrf = this.#defaultVrf, family } = session;
    // IOS configures addresses in upper case.
    const peer = ipv6Address(session.peer);
    const unlisted = (problem: string): readonly SessionRoutes[] => [{ ...subject, passing: { problem } }];
    const { rows, problem = NO_COUNT } = tableIn(this.#tables, "bgp");
    if (rows === undefined) return unlisted(problem);
    const state = rows.find(({ key }) => key === inVrf(peer, vrf));
    if (state === undefined) return unlisted("the device reports no such session");
    if (!isUp(state.value)) return [];
    if (family !== "ipv4" && family !== "ipv6") return unlisted("Tenure lists only unicast routes");
    return [await this.#established(subject, { peer, vrf, family }, state.internal === true)];
  }

  async #established({ change, session }: Subject, scope: PeerScope, isInternal: boolean): Promise<SessionRoutes> {
    const kind = session.direction === "in" ? "received" : "sent";
    const passing = await this.#ofPeer(kind, scope);
    const routes = { change, session, passing, row: this.#rowOf(kind, scope), isInternal };
    if ("problem" in passing) return routes;
    if (session.direction === "in")
      return { ...routes, offered: change.mayOpen ? await this.#prePolicy(scope, passing.prefixes.length) : undefined };
    const mayDeny = change.denies.length > 0 || change.verdict === "unknown";
    const supplied = mayDeny && !isInternal ? await this.#ofPeer("received", scope) : undefined;
    const offered = change.mayOpen ? await this.#bgpTable(scope) : undefined;
    if (offered === undefined || "problem" in offered) return { ...routes, supplied, offered };
    return { ...routes, supplied, offered, sources: await this.#sources(scope) };
  }

  async #sources({ vrf, family }: RouteScope): Promise<ReadonlyMap<string, readonly string[]>> {
    const external = (tableIn(this.#tables, "bgp").rows ?? []).filter(({ internal }) => internal !== true);
    const scopes = external
      .map(({ key }) => ({ peer: keyParts(key).name, vrf, family }))
      .filter((scope) => Number(this.#rowOf("received", scope)?.value) > 0);
    const sources = new Map<string, readonly string[]>();
    for (const scope of scopes.slice(0, MOST_SOURCES)) {
      const listed = await this.#ofPeer("received", scope);
      if ("prefixes" in listed) sources.set(scope.peer, listed.prefixes);
    }
    return sources;
  }

  #rowOf(kind: "received" | "sent", { peer, vrf, family }: PeerScope): StateRow | undefined {
    const { rows = [] } = tableIn(this.#tables, `bgp-${kind}`);
    return rows.find(({ key, of }) => of === inVrf(peer, vrf) && keyParts(key).family === family);
  }

  async #ofPeer(kind: "received" | "sent", scope: PeerScope): Promise<Listed> {
    const row = this.#rowOf(kind, scope);
    if (row === undefined) return { problem: tableIn(this.#tables, `bgp-${kind}`).problem ?? NO_COUNT };
    return this.#list(`${kind} ${row.key}`, Number(row.value), () => this.#reader.prefixes[kind](scope));
  }

  /** Undefined if the device keeps no rejected prefix, which does not mean that the peer sends none. */
  async #prePolicy(scope: PeerScope, accepted: number): Promise<Listed | undefined> {
    const { prefixes, describe } = this.#reader;
    try {
      const size = await prefixes.prePolicyCount(scope);
      if (size <= accepted) return undefined;
      return await this.#list(`pre-policy ${JSON.stringify(scope)}`, size, () => prefixes.prePolicy(scope));
    } catch (error) {
      return { problem: describe(error) };
    }
  }

  /** No table counts its prefixes, but nearly all of them are in the routing table. */
  async #bgpTable({ vrf, family }: RouteScope): Promise<Listed | undefined> {
    const { bgpTable } = this.#reader.prefixes;
    if (bgpTable === undefined) return undefined;
    const counts = tableIn(this.#tables, "routes");
    const total = totalsOf(counts).find((each) => isSameScope(each, { name: "", vrf, detail: family, family }));
    if (total === undefined) return { problem: counts.problem ?? NO_COUNT };
    return this.#list(total.key, sumOf(total.rows), () => bgpTable({ vrf, family }));
  }

  #list(key: string, size: number, read: () => Promise<readonly string[]>): Promise<Listed> {
    return getOrCreate(this.#lists, key, async (): Promise<Listed> => {
      if (this.#reader.isLate()) return { problem: "the earlier lists took too long" };
      if (!this.#budget.take(size)) return { problem: "they exceed the limits of a listing" };
      try {
        return { prefixes: await read() };
      } catch (error) {
        return { problem: this.#reader.describe(error) };
      }
    });
  }
}
