/** The tables that a state check cannot do without: the interfaces, and the neighbors of each configured routing protocol. */
import { TABLE_TITLES } from "./state-text.ts";
import { NO_MODEL, NO_SESSIONS, PROTOCOLS, type Protocol, SKIPPED, type StateTable, type TableName } from "./tables.ts";

/** What the configuration of a device says about its tables. */
export interface Routing {
  readonly protocols: readonly Protocol[];
  /** A BGP peer is enabled, so the device must list its session, even if that is down. */
  readonly hasBgpPeers: boolean;
}

/** A device whose configuration was not read may run any protocol. */
export const UNKNOWN_ROUTING: Routing = { protocols: PROTOCOLS, hasBgpPeers: false };

/** Why a check would miss a loss, and what to do. Undefined if each required table was read, or is in `except`. */
export function requiredTableProblem(
  tables: readonly StateTable[],
  routing: Routing,
  except: readonly string[] = [],
): string | undefined {
  const required: readonly TableName[] = ["interfaces", ...routing.protocols];
  const checked = tables.filter(({ name }) => required.includes(name) && !except.includes(name));
  const unread = checked.filter((table) => readFailure(table, routing) !== undefined);
  const [first] = unread;
  if (first === undefined) return undefined;
  const titles = unread.map(({ name }) => TABLE_TITLES[name]).join(", ");
  const names = unread.map(({ name }) => name).join(", ");
  const remedy = `Let the device's user read this state, or add except: [${names}] to each state check`;
  return `could not read ${titles} (${readFailure(first, routing) ?? ""}). ${remedy}`;
}

/** A table that the platform lacks, or that the operator has turned off, is no failed read. */
function readFailure({ name, rows, problem }: StateTable, { hasBgpPeers }: Routing): string | undefined {
  if (name === "bgp" && hasBgpPeers && rows?.length === 0) return NO_SESSIONS;
  return problem === NO_MODEL || problem === SKIPPED ? undefined : problem;
}
