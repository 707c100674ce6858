/**
 * What a filter does to one route: `deny`, or `permit` followed by the attributes that it sets.
 * Undefined stands for "not understood".
 */
import { familyOf } from "./addresses.ts";
import { listAction } from "./route-lists.ts";
import { remembered } from "./remembered.ts";

/** The action of a filter that is used but not defined, where it is established. */
const MISSING = {
  ios: { "route map": "deny", "prefix list": "permit", "access list": "permit" },
  eos: { "route map": "permit" },
  frr: {
    "route map": "deny",
    "prefix list": "deny",
    "access list": "deny",
    "as-path list": "deny",
    "community list": "deny",
  },
};

/** The lists that a match clause names. */
export const listsOf = remembered((text) => {
  const [, ip, keyword, addressLists] =
    /^match (ip|ipv6) address (prefix-list |access-list )?(?!prefix-len)(.+)$/u.exec(text) ?? [];
  const [, attribute, names] =
    /^match (as-path|(?:ext|large-)?community) (?!or-results|instances)(.+)(?<!exact-match| any)$/u.exec(text) ?? [];
  if (attribute !== undefined) return { kind: `${attribute} list`, names: names.split(" ") };
  if (ip === undefined) return undefined;
  const kind = keyword === "prefix-list " ? "prefix list" : "access list";
  return { kind, family: ip === "ip" ? "ipv4" : "ipv6", names: addressLists.split(" ") };
});

const MEMBERS = {
  tag: "tag",
  metric: "metric",
  "local-preference": "localPreference",
  origin: "origin",
  "route-type": "routeType",
  "source-protocol": "protocol",
  "source-vrf": "sourceVrf",
  rpki: "rpki",
  interface: "interfaces",
};
const UNSTATED = { tag: "0", metric: "0", origin: "igp", protocol: "bgp" };

/** The member of a route that a match clause tests, and the values that it names. */
export const valuesOf = remembered((text) => {
  const [, keyword, rest] = /^match (\S+) (.+)$/u.exec(text) ?? [];
  if (!(keyword in MEMBERS) || /\b(?:any|list|type-|level-|nssa|untagged)|\+-/u.test(rest)) return undefined;
  return { member: MEMBERS[keyword], values: rest.split(keyword === "source-protocol" ? / (?!\d)/u : " ") };
});

export function hasValue({ member, values }, route) {
  const own = [route[member] ?? UNSTATED[member] ?? []].flat();
  return own.some((each) => values.some((value) => `${each} `.startsWith(`${value} `)));
}

function holds(filters, { kind, family, names }, route) {
  if (family !== undefined && family !== familyOf(route.prefix)) return filters.platform === "frr" ? false : undefined;
  const actions = names.map((name) => routeAction(filters, { kind, family, name }, route));
  if (actions.includes(undefined)) return undefined;
  const needsAll = filters.platform === "eos" && family === undefined;
  return needsAll ? !actions.includes("deny") : actions.includes("permit");
}

function matchesEntry(filters, { clauses }, route) {
  const tests = clauses
    .filter(({ text }) => text.startsWith("match "))
    .map(({ text }) => listsOf(text) ?? valuesOf(text));
  const types = tests.filter(Boolean).map(({ kind, family, member }) => `${kind} ${family} ${member}`);
  // A second clause of one type replaces the first on some platforms, and extends it on others.
  if (new Set(types).size < types.length) return undefined;
  const results = tests.map((each) => each && (each.member ? hasValue(each, route) : holds(filters, each, route)));
  if (results.includes(false)) return false;
  return results.includes(undefined) ? undefined : true;
}

/** A later value replaces an earlier one, unless it adds to it. */
export function applySettings(settings, { clauses }, route) {
  const otherFamily = familyOf(route.prefix ?? route.source) === "ipv4" ? "set ipv6 next-hop" : "set ip next-hop";
  for (const { text } of clauses.filter((clause) => clause.text.startsWith("set "))) {
    if (text.startsWith(otherFamily)) continue;
    const [attribute] = /^set (?:(?:ip|ipv6|as-path|extcommunity) )?(?:next-hop [a-z-]+|\S+)/u.exec(text);
    const isRelative = / additive|prepend| [+-]\d/u.test(text);
    settings.set(attribute, [...(isRelative ? (settings.get(attribute) ?? []) : []), text]);
  }
}

/** The lowest sequence number at which evaluation goes on. Undefined if it ends here. */
function nextOrder({ order, clauses }) {
  const jump = clauses.find(({ text }) => /^(?:continue|on-match)/u.test(text));
  return jump && Number(jump.text.match(/\d+/u)?.[0] ?? order + 1);
}

export const permitWith = (settings) => ["permit", ...[...settings.values()].flat().sort()].join("; ");

/** The route that a later entry tests. Undefined if an attribute that the entry tests may differ in another way. */
function routeAt(platform, { clauses }, settings, route) {
  const tested = clauses.flatMap(
    ({ text }) => /^match (?:\S*(comm)unity|(\S+))/u.exec(text)?.slice(1).find(Boolean) ?? [],
  );
  const relevant = [...settings.values()]
    .flat()
    .filter((text) => tested.some((word) => text.split(" ")[1].includes(word)));
  const changes = relevant.filter((text) => !/^set ip(?:v6)? /u.test(text));
  if (changes.length === 0 || platform === "eos") return route;
  return platform === "frr"
    ? changes.reduce((changed, text) => changed && withSetting(changed, text), route)
    : undefined;
}

function withSetting(route, text) {
  const [, tag] = /^set tag (\d+)$/u.exec(text) ?? [];
  if (tag !== undefined) return { ...route, tag };
  const [, values, additive] = /^set community((?: \d+:\d+| no-export| no-advertise)+)( additive)?$/u.exec(text) ?? [];
  const kept = additive ? (route.communities ?? []) : [];
  return values && { ...route, communities: [...new Set([...kept, ...values.trim().split(" ")])] };
}

function mapAction(filters, map, route) {
  const settings = new Map();
  let first = 0;
  let isDenied = false;
  for (const entry of map.entries) {
    if (entry.order < first) continue;
    const tested = routeAt(filters.platform, entry, settings, route);
    const matches = tested && matchesEntry(filters, entry, tested);
    if (matches === false) continue;
    if (matches === undefined || entry.clauses.some(({ text }) => /^(?:call|sub-route-map)/u.test(text)))
      return undefined;
    isDenied = entry.action === "deny";
    const goesOn = isDenied && filters.platform !== "frr" && nextOrder(entry) !== undefined;
    if (isDenied && !goesOn) return "deny";
    // Only EOS is known to go on after a denial, and it is not known to keep that entry's settings.
    if (goesOn && (filters.platform !== "eos" || entry.clauses.some(({ text }) => text.startsWith("set "))))
      return undefined;
    applySettings(settings, entry, route);
    first = nextOrder(entry);
    if (first === undefined) return permitWith(settings);
    const namesTarget = entry.clauses.some(({ text }) => /^continue \d/u.test(text));
    if (filters.platform !== "frr" && namesTarget && !map.entries.some(({ order }) => order === first))
      return undefined;
  }
  // The platforms and their releases differ on a route that matches nothing after a jump.
  return first === 0 || isDenied ? "deny" : undefined;
}

export function routeAction(filters, { kind, family, name }, route) {
  const filter = filters.get(kind, name, family);
  if (filter === undefined && filters.lines.some((line) => /missing-policy .*deny/u.test(line))) return undefined;
  if (filter === undefined) return MISSING[filters.platform][kind];
  return kind === "route map" ? mapAction(filters, filter, route) : listAction(filters.platform, filter, route);
}

/** The route must pass each of the filters. Only one of them is a route map. */
export function chainAction(filters, chain, route) {
  const actions = chain.map((filter) => routeAction(filters, filter, route));
  if (actions.includes("deny")) return "deny";
  return actions.includes(undefined) ? undefined : (actions.find((action) => action !== "permit") ?? "permit");
}
