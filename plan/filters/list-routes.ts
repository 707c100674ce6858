/** Lists the present routes of the BGP sessions whose policy changes. The counts are read first, so a large table is never listed. */
import { getOrCreate } from "../../model/grouped.ts";
import { ipv6Address } from "../../model/values/canonical-address.ts";
import { type TableSource, collectTables } from "../state/collect-tables.ts";
import { Budget } from "../state/list-prefixes.ts";
import type { PeerScope, PrefixSource, RouteScope } from "../state/prefix-source.ts";
import { type StateRow, type StateTable, type TableName, isUp, tableIn } from "../state/tables.ts";
import { inVrf, isSameScope, keyParts, sumOf, totalsOf } from "../state/totals.ts";
import type { RoutingChange, Session } from "./filter-change.ts";

export interface RouteReader {
  readonly tables: TableSource;
  readonly prefixes: Pick<PrefixSource, "received" | "sent" | "known">;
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
  /** Outbound, if the change may permit routes: the routing table. */
  readonly table?: Listed | undefined;
}

/** A session that is not established has no routes, and is left out. It does not throw. */
export async function listRoutes(
  changes: readonly RoutingChange[],
  reader: RouteReader,
): Promise<readonly SessionRoutes[]> {
  const changed = changes.filter(({ verdict }) => verdict !== "same");
  const wanted = changed.flatMap((change) => change.sessions.map((session) => ({ change, session })));
  const needed = new Set(wanted.flatMap(neededTables));
  const tables = await collectTables((name) => (needed.has(name) ? reader.tables(name) : undefined), reader.describe);
  const lister = new Lister(tables, reader);
  const listed: SessionRoutes[] = [];
  for (const each of wanted) listed.push(...(await lister.routesOf(each)));
  return listed;
}

type Subject = Pick<SessionRoutes, "change" | "session">;

function neededTables({ change, session }: Subject): readonly TableName[] {
  if (session.direction === "in") return ["bgp", "bgp-received"];
  return ["bgp", "bgp-received", "bgp-sent", ...(change.mayOpen ? (["routes"] as const) : [])];
}

const NO_COUNT = "the device reports no count";

class Lister {
  readonly #tables: readonly StateTable[];
  readonly #reader: RouteReader;
  readonly #budget = new Budget();
  readonly #lists = new Map<string, Promise<Listed>>();

  constructor(tables: readonly StateTable[], reader: RouteReader) {
    this.#tables = tables;
    this.#reader = reader;
  }

  async routesOf(subject: Subject): Promise<readonly SessionRoutes[]> {
    const { change, session } = subject;
    const { vrf, family, direction } = session;
    // IOS configures addresses in upper case.
    const peer = ipv6Address(session.peer);
    const unlisted = (problem: string): readonly SessionRoutes[] => [{ ...subject, passing: { problem } }];
    const { rows, problem = NO_COUNT } = tableIn(this.#tables, "bgp");
    if (rows === undefined) return unlisted(problem);
    const state = rows.find(({ key }) => key === inVrf(peer, vrf));
    if (state === undefined) return unlisted("the device reports no such session");
    if (!isUp(state.value)) return [];
    if (family !== "ipv4" && family !== "ipv6") return unlisted("Tenure lists only unicast routes");

    const scope: PeerScope = { peer, vrf, family };
    const kind = direction === "in" ? "received" : "sent";
    const passing = await this.#ofPeer(kind, scope);
    const routes = { ...subject, passing, row: this.#rowOf(kind, scope), isInternal: state.internal === true };
    if (direction === "in" || "problem" in passing) return [routes];
    const mayDeny = change.denies.length > 0 || change.verdict === "unknown";
    const supplied = mayDeny && !routes.isInternal ? await this.#ofPeer("received", scope) : undefined;
    return [{ ...routes, supplied, table: change.mayOpen ? await this.#routingTable(scope) : undefined }];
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

  async #routingTable({ vrf, family }: RouteScope): Promise<Listed> {
    const counts = tableIn(this.#tables, "routes");
    const total = totalsOf(counts).find((each) => isSameScope(each, { name: "", vrf, detail: family, family }));
    if (total === undefined) return { problem: counts.problem ?? NO_COUNT };
    return this.#list(total.key, sumOf(total.rows), () => this.#reader.prefixes.known({ vrf, family }));
  }

  #list(key: string, size: number, read: () => Promise<readonly string[]>): Promise<Listed> {
    return getOrCreate(this.#lists, key, async (): Promise<Listed> => {
      if (!this.#budget.take(size)) return { problem: "they exceed the limits of a listing" };
      try {
        return { prefixes: await read() };
      } catch (error) {
        return { problem: this.#reader.describe(error) };
      }
    });
  }
}
