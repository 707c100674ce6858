/** Adds the prefixes to the tables that count them. The counts are read first, so a large table is never listed. */
import { groupBy } from "../../model/grouped.ts";
import { readPrefixName } from "./prefix-names.ts";
import type { PrefixSource, RoutePath, RouteScope } from "./prefix-source.ts";
import {
  MOST_LISTED,
  type PrefixGroup,
  type PrefixList,
  type StateTable,
  internalSessions,
  tableIn,
} from "./tables.ts";
import { type Total, isSameScope, keyParts, sumOf, totalsOf } from "./totals.ts";

/** One read must fit into the time of a check, also on a router with hundreds of peers. */
const BUDGET = { prefixes: 3 * MOST_LISTED, commands: 100 };

export interface Listing {
  readonly source: PrefixSource;
  /** They are looked up one by one in a routing table that is too large to list. */
  readonly named: readonly string[];
  /** The text of a failed read. It may throw instead. */
  readonly describe: (error: unknown) => string;
  /** Whether a table keeps its counts after this failure of a list. By default it is unreadable. */
  readonly keepsCounts?: ((error: unknown) => boolean) | undefined;
}

export class Budget {
  #prefixes = BUDGET.prefixes;
  #commands = BUDGET.commands;

  /** False if a list of this size is not affordable. */
  take(size: number): boolean {
    if (size > Math.min(MOST_LISTED, this.#prefixes) || this.#commands === 0) return false;
    this.#prefixes -= size;
    this.#commands -= 1;
    return true;
  }
}

export async function withPrefixLists(tables: readonly StateTable[], listing: Listing): Promise<readonly StateTable[]> {
  const { source, describe } = listing;
  const budget = new Budget();
  const internal = internalSessions(tables);
  const withLists = async (table: StateTable, read: () => Promise<readonly PrefixList[]>): Promise<StateTable> => {
    if (table.rows === undefined) return table;
    try {
      return { ...table, lists: await read() };
    } catch (error) {
      return listing.keepsCounts?.(error) === true ? table : { name: table.name, problem: describe(error) };
    }
  };

  const routeCounts = tableIn(tables, "routes");
  const routes = await withLists(routeCounts, () => routeLists(totalsOf(routeCounts), listing, budget));

  const sentCounts = tableIn(tables, "bgp-sent");
  const external = (sentCounts.rows ?? []).filter(({ of = "" }) => !internal.has(of));
  const sent = await withLists(sentCounts, () => peerLists(external, (scope) => source.sent(scope), budget));

  // These say only which session supplies a listed route.
  const receivedCounts = tableIn(tables, "bgp-received");
  const listed = (routes.lists ?? []).filter(({ named }) => named === undefined).map(({ key }) => keyParts(key));
  const suppliers = (receivedCounts.rows ?? []).filter(
    ({ key, value }) => value !== 0 && listed.some((each) => isSameScope(each, keyParts(key))),
  );
  const received = await withLists(receivedCounts, () =>
    peerLists(suppliers, (scope) => source.received(scope), budget),
  );

  const replaced = [routes, sent, received.rows === undefined ? receivedCounts : received];
  return tables.map((table) => replaced.find(({ name }) => name === table.name) ?? table);
}

async function routeLists(totals: readonly Total[], listing: Listing, budget: Budget): Promise<readonly PrefixList[]> {
  const lists: PrefixList[] = [];
  for (const { key, vrf, family, rows } of totals) {
    const size = sumOf(rows);
    if (family === undefined || size === 0) continue;
    const scope = { vrf, family };
    if (budget.take(size)) lists.push({ key, groups: groupsOf(await listing.source.routes(scope)) });
    else lists.push({ key, ...(await namedRoutes(scope, listing)) });
  }
  return lists;
}

async function namedRoutes(scope: RouteScope, listing: Listing): Promise<Omit<PrefixList, "key">> {
  const inScope = listing.named
    .map(readPrefixName)
    .filter(({ vrf, family }) => vrf === scope.vrf && family === scope.family);
  const named = inScope.map(({ prefix }) => prefix);
  const paths: RoutePath[] = [];
  for (const prefix of named) paths.push(...(await listing.source.route(scope, prefix)));
  return { groups: groupsOf(paths), named };
}

function groupsOf(paths: readonly RoutePath[]): readonly PrefixGroup[] {
  return groupBy(paths, ({ protocol, port = "" }) => `${protocol} ${port}`).map((own) => ({
    protocol: own[0].protocol,
    port: own[0].port,
    prefixes: [...new Set(own.map(({ prefix }) => prefix))],
  }));
}

async function peerLists(
  rows: NonNullable<StateTable["rows"]>,
  read: PrefixSource["sent"],
  budget: Budget,
): Promise<readonly PrefixList[]> {
  const lists: PrefixList[] = [];
  for (const { key, value } of rows) {
    const { name: peer, vrf, family } = keyParts(key);
    if (family === undefined || !budget.take(Number(value))) continue;
    lists.push({ key, groups: [{ prefixes: await read({ peer, vrf, family }) }] });
  }
  return lists;
}
