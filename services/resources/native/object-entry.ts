/** The list entry from which the relative paths of an object's native settings start. */
import { type Location, parentOf } from "../../../resources/mapping/location.ts";

/** These objects are several entries of one list. */
const WITHOUT_ENTRY: ReadonlySet<string> = new Set(["NTP", "DNS", "Syslog", "SNMP"]);
/** So is a route map of FRR, whose first entry changes with its statements. */
const ROUTE_MAP_ENTRY = "/tenure-cli:route-map[";

/** `nodes` are those that the family reads for the object. The entry of a LAG is its interface. */
export function objectEntry(kind: string, [first]: readonly Location[]): Location | undefined {
  if (first === undefined || WITHOUT_ENTRY.has(kind) || first.text.startsWith(ROUTE_MAP_ENTRY)) return undefined;
  return entryAtOrAbove(first);
}

/** Starts the path of a setting at a part of the object, whichever name it has: `@vxlan-interface/egress`. */
export const PART_MARK = "@";

/** Of the object's entries in that list, the first besides its own. */
export function partEntry<Node extends Pick<Location, "path">>(list: string, nodes: readonly Node[]): Node | undefined {
  return nodes.slice(1).find(({ path }) => path.at(-1)?.kind === "entry" && path.at(-1)?.name === list);
}

export function entryAtOrAbove({ path, text, schema }: Location): Location | undefined {
  let at: Location = { path, text, schema };
  while (at.path.length > 0 && at.path.at(-1)?.kind !== "entry") at = parentOf(at);
  return at.path.length === 0 ? undefined : at;
}
