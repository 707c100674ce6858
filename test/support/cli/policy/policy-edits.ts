/** Seeded routing policies for the peers of `PolicyLab`, each with one edit, and routes that tell their entries apart. */
import { canonicalPrefix } from "../../../../model/values/canonical-address.ts";
import { ASN, GROUP, MEMBER, SINGLE } from "./policy-lab.ts";
import { picker } from "./random-policies.ts";

/** IPv6 has the same tree of prefixes, 24 bits deeper. */
function inFamily(family, text) {
  if (family === "ipv4") return text;
  const hex = (high, low) => (Number(high) * 256 + Number(low)).toString(16);
  return text
    .replace(/10\.(\d+)\.(\d+)\.(\d+)\/(\d+)/u, (_, b, c, d, length) =>
      canonicalPrefix(`2001:db8:${hex(b, c)}:${hex(d, 0)}::/${Number(length) + 24}`),
    )
    .replace("0.0.0.0/0", "::/0")
    .replaceAll(/(?<=[gl]e )\d+/gu, (length) => Number(length) + 24);
}

const NETWORKS = ["10.0.0.0", "10.1.0.0", "10.1.128.0", "10.2.0.0", "10.3.0.0", "10.128.0.0"];
const PREFIXES = [
  ...["0.0.0.0/0", "10.0.0.0/8", "10.0.0.0/15", "10.2.0.0/15", "10.0.0.0/16", "10.1.0.0/16", "10.2.0.0/16"],
  ...NETWORKS.flatMap((network) => [17, 23, 24, 25, 32].map((length) => `${network}/${length}`)),
];
const PATHS = ["64510", "64511", "64510 64511", "64511 64510", "64510 64510 64512", "64512 645100", "4200000001"];
const COMMUNITIES = [[], ["64500:1"], ["64500:2"], ["64500:1", "64500:2"], ["64500:10", "64501:1"]];

/** Each prefix twice, with other attributes. */
export function fixedRoutes(family) {
  return [...PREFIXES, ...PREFIXES].map((prefix, at) => ({
    prefix: inFamily(family, prefix),
    asPath: PATHS[at % PATHS.length],
    communities: COMMUNITIES[at % COMMUNITIES.length],
  }));
}

const RANGES = [
  ...["any", "0.0.0.0/0", "0.0.0.0/0 le 24", "10.0.0.0/8 le 32", "10.0.0.0/8 ge 24 le 24", "10.0.0.0/15 le 25"],
  ...["10.1.0.0/16", "10.1.0.0/16 le 24", "10.1.0.0/17 ge 24", "10.2.0.0/15 ge 17 le 23", "10.2.0.0/16 ge 25"],
];
/** Tenure refuses a rule that follows the same one with `exact-match`, so no network has both forms. */
const NETWORK_RULES = ["any", "10.0.0.0/8", "10.0.0.0/15", "10.1.0.0/16", "10.2.0.0/16 exact-match", "10.2.0.0/24"];
/** The rules of each kind of list, and the names of its lists. */
const LISTS = {
  prefix: { names: ["P1", "P2"], rules: RANGES },
  access: { names: ["A1"], rules: NETWORK_RULES },
  standard: { names: ["C1"], rules: ["64500:1", "64500:2", "64500:1 64500:2", "64500:10", "64500:7"] },
  expanded: { names: ["X1"], rules: ["64500:1", "_64500:1_", "^64500:[12]$", "64501:.*", "_64500:[2-7]$"] },
  path: { names: ["S1"], rules: ["_64510$", "^64510_", "_64511_", "64510", "^[0-9]+$", "_6451[12]$", ".*"] },
};
const UNDEFINED = "NONE";
const MAPS = ["M1", "M2"];
/** The other maps may call it. */
const CALLED = "SUB";
const ACTIONS = ["permit", "permit", "deny"];
const NUMBERS = [10, 20, 30, 40];

/** An entry has one line of each. FRR replaces an earlier one. */
const MATCHES = {
  prefix: ["match IP address prefix-list P1", "match IP address prefix-list P2"],
  access: ["match IP address A1"],
  community: ["match community C1", "match community X1"],
  path: ["match as-path S1"],
};
const SETTINGS = {
  metric: ["set metric 10", "set metric 20"],
  tags: ["set community 64500:7", "set community 64500:7 additive", "set community 64500:8 additive"],
  prepend: ["set as-path prepend 64511", "set as-path prepend 64520 64520"],
  preference: ["set local-preference 50", "set local-preference 200"],
  call: [`call ${CALLED}`],
  next: ["on-match next"],
};
const UNDEFINED_CLAUSES = {
  prefix: `match IP address prefix-list ${UNDEFINED}`,
  access: `match IP address ${UNDEFINED}`,
  community: `match community ${UNDEFINED}`,
  path: `match as-path ${UNDEFINED}`,
  call: `call ${UNDEFINED}`,
};
const BINDINGS = { "route-map": MAPS, "prefix-list": ["P1", "P2"], "distribute-list": ["A1"], "filter-list": ["S1"] };

const listKind = (name) => Object.keys(LISTS).find((kind) => LISTS[kind].names.includes(name));
const LIST_NAMES = Object.values(LISTS).flatMap(({ names }) => names);

/** FRR drops a rule that its list already has. */
function setRule({ lists }, pick, name) {
  const rule = `${pick(ACTIONS)} ${pick(LISTS[listKind(name)].rules)}`;
  const others = Object.entries(lists[name] ?? {}).filter(([, each]) => each !== rule);
  lists[name] = { ...Object.fromEntries(others), [pick(NUMBERS)]: rule };
}

function withClause(entry, name, choices, pick) {
  const [kind, lines] = pick(Object.entries(choices));
  if (kind !== "call" || name !== CALLED) entry.clauses[kind] = pick(lines);
}

function setEntry({ maps }, pick, name) {
  const entry = { action: pick(ACTIONS), clauses: {} };
  for (let count = pick([1, 1, 1, 2]); count > 0; count -= 1) withClause(entry, name, MATCHES, pick);
  const settings = entry.action === "deny" ? 0 : pick([0, 1, 2, 3]);
  for (let count = settings; count > 0; count -= 1) withClause(entry, name, SETTINGS, pick);
  maps[name] = { ...maps[name], [pick(NUMBERS)]: entry };
}

/** One of these filters that a peer uses, if any is. */
function usedOf(names, { maps, bindings }, pick) {
  const usedBy = (name) => {
    const lines = Object.values(maps[name] ?? {}).flatMap(({ clauses }) => Object.values(clauses));
    return [name, ...lines.flatMap((line) => line.split(" ")).flatMap(usedBy)];
  };
  const used = Object.values(bindings)
    .flatMap(usedBy)
    .filter((name) => names.includes(name));
  return pick(used.length === 0 ? names : used);
}

function anyEntry(policy, pick) {
  const name = usedOf(Object.keys(policy.maps), policy, pick);
  const entries = Object.values(policy.maps[name]);
  return [pick([entries[0], ...entries]), name];
}

/** A peer takes a prefix list or a distribute list, and FRR refuses both. */
function bind(
  policy,
  pick,
  kind = pick(["route-map", "route-map", policy.listBinding, "filter-list"]),
  name = undefined,
) {
  policy.bindings[`${pick([SINGLE, GROUP, MEMBER])} ${kind} @ ${pick(["in", "out"])}`] = name ?? pick(BINDINGS[kind]);
}

function anyTable(policy, pick) {
  const tables = pick([policy.lists, policy.maps]);
  return [tables, usedOf(Object.keys(tables), policy, pick)];
}

const EDITS = {
  "sets a rule": (policy, pick) => setRule(policy, pick, usedOf(LIST_NAMES, policy, pick)),
  "sets a rule of a prefix list": (policy, pick) => setRule(policy, pick, usedOf(LISTS.prefix.names, policy, pick)),
  "sets an entry": (policy, pick) => setEntry(policy, pick, usedOf(Object.keys(policy.maps), policy, pick)),
  "sets a match": (policy, pick) => withClause(...anyEntry(policy, pick), MATCHES, pick),
  "sets an action": (policy, pick) => {
    const [entry, name] = anyEntry(policy, pick);
    entry.action = "permit";
    withClause(entry, name, SETTINGS, pick);
  },
  "removes a clause": (policy, pick) => {
    const [{ clauses }] = anyEntry(policy, pick);
    Reflect.deleteProperty(clauses, pick(Object.keys(clauses)));
  },
  "removes an entry": (policy, pick) => {
    const [tables, name] = anyTable(policy, pick);
    Reflect.deleteProperty(tables[name], pick(Object.keys(tables[name])));
  },
  "deletes a filter": (policy, pick) => Reflect.deleteProperty(...anyTable(policy, pick)),
  reorders: (policy, pick) => {
    const [tables, name] = anyTable(policy, pick);
    const entries = Object.values(tables[name]).reverse();
    tables[name] = Object.fromEntries(Object.keys(tables[name]).map((number, at) => [number, entries[at]]));
  },
  renumbers: (policy, pick) => {
    const [tables, name] = anyTable(policy, pick);
    tables[name] = Object.fromEntries(Object.values(tables[name]).map((entry, at) => [15 * (at + 1), entry]));
  },
  binds: (policy, pick) => bind(policy, pick),
  unbinds: ({ bindings }, pick) => Reflect.deleteProperty(bindings, pick(Object.keys(bindings))),
  "binds an undefined filter": (policy, pick) => bind(policy, pick, undefined, UNDEFINED),
  "matches exactly": (policy, pick) => (anyEntry(policy, pick)[0].clauses.community = "match community C1 exact-match"),
  "uses an undefined filter": (policy, pick) => {
    const [kind, line] = pick(Object.entries(UNDEFINED_CLAUSES));
    pick(Object.values(policy.maps[usedOf(MAPS, policy, pick)])).clauses[kind] = line;
  },
};

function randomPolicy(pick) {
  const listBinding = pick(["prefix-list", "prefix-list", "distribute-list"]);
  const policy = { lists: {}, maps: {}, bindings: {}, listBinding, requiresPolicy: pick([true, false]) };
  for (const name of LIST_NAMES) for (let count = pick([2, 3, 4]); count > 0; count -= 1) setRule(policy, pick, name);
  for (const name of [...MAPS, CALLED]) {
    for (let count = pick([2, 3, 4]); count > 0; count -= 1) setEntry(policy, pick, name);
    if (pick([true, true, false])) policy.maps[name][60] = { action: "permit", clauses: {} };
  }
  for (let count = 4; count > 0; count -= 1) bind(policy, pick, "route-map");
  for (let count = pick([1, 2, 3]); count > 0; count -= 1) bind(policy, pick);
  return policy;
}

function policyText({ lists, maps, bindings, requiresPolicy }, family) {
  const ip = family === "ipv4" ? "ip" : "ipv6";
  const heads = {
    prefix: `${ip} prefix-list`,
    access: family === "ipv4" ? "access-list" : "ipv6 access-list",
    standard: "bgp community-list standard",
    expanded: "bgp community-list expanded",
    path: "bgp as-path access-list",
  };
  const ruleLines = ([name, rules]) =>
    Object.entries(rules).map(([seq, rule]) => `${heads[listKind(name)]} ${name} seq ${seq} ${inFamily(family, rule)}`);
  const entryLines = ([name, entries]) =>
    Object.entries(entries).flatMap(([seq, { action, clauses }]) => [
      `route-map ${name} ${action} ${seq}`,
      ...Object.values(clauses).map((line) => ` ${line.replace("IP", ip)}`),
      "exit",
    ]);
  return [
    ...Object.entries(lists).flatMap(ruleLines),
    ...Object.entries(maps).flatMap(entryLines),
    `router bgp ${ASN}`,
    ...(requiresPolicy ? [] : [" no bgp ebgp-requires-policy"]),
    ` address-family ${family} unicast`,
    ...Object.entries(bindings).map(([binding, name]) => `  neighbor ${binding.replace("@", name)}`),
    " exit-address-family",
    "exit",
  ].join("\n");
}

/** Consecutive seeds go through all kinds of edit. */
export function policyEdit(seed) {
  const pick = picker(seed);
  const family = pick(["ipv4", "ipv6"]);
  const [kind, edit] = Object.entries(EDITS).at(seed % Object.keys(EDITS).length);
  const policy = randomPolicy(pick);
  const before = policyText(policy, family);
  for (let attempt = 0; attempt < 20 && policyText(policy, family) === before; attempt += 1) edit(policy, pick);
  const [old, now] = pick([true, true, false])
    ? [before, policyText(policy, family)]
    : [policyText(policy, family), before];
  return { seed, kind: old === before ? kind : `undoes what ${kind}`, family, before: old, after: now };
}
