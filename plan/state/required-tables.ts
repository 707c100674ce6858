/** The tables that a state check cannot do without: the interfaces, and the neighbors, routes and prefixes of a router. */
import { readPrefixName } from "./prefix-names.ts";
import { StateRead } from "./state-read.ts";
import type { StateSubject } from "./state-report.ts";
import { titlesText } from "./state-text.ts";
import {
  NOT_CONFIGURED,
  NO_MODEL,
  NO_SESSIONS,
  PROTOCOLS,
  type Protocol,
  type StateTable,
  type TableName,
  baselineProblem,
  isFailedRead,
  isPrefixTable,
  tableIn,
} from "./tables.ts";

/** What the configuration of a device says about its tables. */
export interface Routing {
  readonly protocols: readonly Protocol[];
  /** A BGP peer is enabled, so an empty table means that access control hides it, or that the model is not filled. */
  readonly mustListSessions: boolean;
}

/** A device whose configuration was not read may run any protocol. */
export const UNKNOWN_ROUTING: Routing = { protocols: PROTOCOLS, mustListSessions: false };

const READ_CONFIGURATION = "Import the device, so that Tenure knows which protocols it runs";

/** Why a check cannot start from these tables. Nothing stops an undo: the change may be what has made a table unreadable. */
export function startProblem(
  tables: readonly StateTable[],
  routing: Routing,
  { except, prefixes, isUndo }: Pick<StateSubject, "except" | "prefixes" | "isUndo">,
): string | undefined {
  if (isUndo) return undefined;
  return (
    baselineProblem(tables) ?? requiredTableProblem(tables, routing, except) ?? namedPrefixProblem([tables], prefixes)
  );
}

/** Why a check would miss a loss, and what to do. Undefined if each required table was read, or is in `except`. */
export function requiredTableProblem(
  tables: readonly StateTable[],
  routing: Routing,
  except: readonly string[] = [],
): string | undefined {
  const required = requiredTables(routing);
  const failed = tables.filter((table) => required.includes(table.name) && readFailure(table, routing) !== undefined);
  // Without the sessions, their prefixes are not even asked for.
  const lacksSessions = failed.some(({ name }) => name === "bgp");
  const unread = failed.filter(({ name }) => !except.includes(name) && !(lacksSessions && isPrefixTable(name)));
  const [first] = unread;
  if (first === undefined) return undefined;
  const names = unread.map(({ name }) => name);
  const repair = routing === UNKNOWN_ROUTING ? READ_CONFIGURATION : "Make this state readable";
  const remedy = `${repair}, or add except: [${names.join(", ")}] to each state check in the procedure or check file`;
  return `could not read ${titlesText(names)} (${readFailure(first, routing) ?? ""}). ${remedy}`;
}

/** For the default check: only the tables that the configuration calls for are missed. */
export function withRelevance(tables: readonly StateTable[], routing: Routing): readonly StateTable[] {
  const required = requiredTables(routing);
  return tables.map((table) => {
    const { name, problem } = table;
    if (problem === undefined) return table;
    if (!required.includes(name))
      return isFailedRead(table) && name !== "lldp" ? { name, problem: NOT_CONFIGURED } : table;
    return problem === NO_MODEL ? { name, problem: "the device has no state model for it" } : table;
  });
}

export function requiredTables({ protocols }: Routing): readonly TableName[] {
  const prefixes: readonly TableName[] = protocols.includes("bgp") ? ["bgp-received", "bgp-sent"] : [];
  return protocols.length === 0 ? ["interfaces"] : ["interfaces", ...protocols, ...prefixes, "routes"];
}

/** A check would pass without a named prefix that has no route to begin with. One of the devices must have it. */
export function namedPrefixProblem(
  devices: readonly (readonly StateTable[])[],
  prefixes: readonly string[] = [],
): string | undefined {
  const reads = devices.map((tables) => new StateRead(tables));
  const unknown = prefixes.filter((name) => !reads.some((read) => hasRoute(read, name)));
  if (unknown.length === 0) return undefined;
  const isCounted = devices.every((tables) => tableIn(tables, "routes").lists === undefined);
  if (isCounted)
    return "could not look up the prefixes that the check names, because Tenure has only counts of routes. Remove prefixes from the check";
  return `found no route to ${unknown.join(", ")}, which the check names. For a VRF, write PREFIX@VRF`;
}

function hasRoute(read: StateRead, name: string): boolean {
  const { prefix, vrf, family } = readPrefixName(name);
  const totals = [...read.totals("routes").values()].filter((total) => total.vrf === vrf && total.family === family);
  return totals.some(({ key }) => read.has("routes", key, prefix));
}

function readFailure(table: StateTable, { mustListSessions }: Routing): string | undefined {
  if (table.name === "bgp" && mustListSessions && table.rows?.length === 0) return NO_SESSIONS;
  // IOS answers a forbidden command as it does on a switch without routing. Every router has a connected route.
  if (table.name === "routes" && table.lists !== undefined && table.rows?.length === 0)
    return "the device reports no route";
  return isFailedRead(table) ? table.problem : undefined;
}
