/** The tables that a state check cannot do without: the interfaces, and the neighbors of each configured routing protocol. */
import { titlesText } from "./state-text.ts";
import { NO_SESSIONS, PROTOCOLS, type Protocol, type StateTable, type TableName, isFailedRead } from "./tables.ts";

/** What the configuration of a device says about its tables. */
export interface Routing {
  readonly protocols: readonly Protocol[];
  /** A BGP peer is enabled, so an empty table means that access control hides it, or that the model is not filled. */
  readonly mustListSessions: boolean;
}

/** A device whose configuration was not read may run any protocol. */
export const UNKNOWN_ROUTING: Routing = { protocols: PROTOCOLS, mustListSessions: false };

const READ_CONFIGURATION = "Import the device, so that Tenure knows which protocols it runs";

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
  const names = unread.map(({ name }) => name);
  const repair = routing === UNKNOWN_ROUTING ? READ_CONFIGURATION : "Make this state readable";
  const remedy = `${repair}, or add except: [${names.join(", ")}] to each state check in the procedure or check file`;
  return `could not read ${titlesText(names)} (${readFailure(first, routing) ?? ""}). ${remedy}`;
}

function readFailure(table: StateTable, { mustListSessions }: Routing): string | undefined {
  if (table.name === "bgp" && mustListSessions && table.rows?.length === 0) return NO_SESSIONS;
  return isFailedRead(table) ? table.problem : undefined;
}
