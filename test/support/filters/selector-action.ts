/** What an IOS route map for policy routing or NAT does to one packet. Undefined stands for "not understood". */
import { packetAction } from "./packet-action.ts";
import { packetRules } from "./packet-rules.ts";
import { applySettings, hasValue, listsOf, permitWith, valuesOf } from "./route-action.ts";

export const rulesNamed = (filters, name) => packetRules("ios", "ipv4", filters.get("access list", name));

function holds(filters, { text }, packet) {
  if (text.startsWith("match interface ")) return hasValue(valuesOf(text), packet);
  const lists = listsOf(text);
  if (lists?.kind !== "access list") return undefined;
  const actions = lists.names.map((name) => packetAction(rulesNamed(filters, name), packet));
  return actions.includes(undefined) ? undefined : actions.includes("permit");
}

export function selectorAction(filters, name, packet) {
  for (const entry of filters.get("route map", name)?.entries ?? []) {
    const matches = entry.clauses.filter(({ text }) => text.startsWith("match "));
    const results = matches.map((clause) => holds(filters, clause, packet));
    if (results.includes(false)) continue;
    if (results.includes(undefined)) return undefined;
    if (entry.action === "deny") return "deny";
    const settings = new Map();
    applySettings(settings, entry, packet);
    return permitWith(settings);
  }
  return "deny";
}
