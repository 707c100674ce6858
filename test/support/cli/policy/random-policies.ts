/** Seeded pairs of FRR configurations that differ in a few edits of their routing policy. */
import { createHash } from "node:crypto";

export const FEEDER = "198.51.100.2";
export const WATCHERS = ["198.51.100.3", "198.51.100.4"];

const PREFIXES = [
  "10.0.0.0/16 le 24",
  "10.1.0.0/16 le 25",
  "10.2.0.0/16 ge 25",
  "10.0.0.0/15 le 25",
  "10.2.0.0/15 le 24",
  "10.0.0.0/8 le 25",
];
const LISTS = {
  "ip prefix-list P1": PREFIXES,
  "ip prefix-list P2": PREFIXES,
  "bgp community-list standard C": ["64500:1", "64500:2", "64500:1 64500:2"],
  "bgp as-path access-list A": ["_64510$", "_64511$", ".*"],
};
const MAPS = ["M1", "M2"];
const GROUPS = ["G1", "G2"];
const CLAUSES = {
  "match ip address prefix-list": ["P1", "P2"],
  "match community": ["C"],
  "match as-path": ["A"],
  "set metric": ["10", "20"],
};
const BINDINGS = { "route-map": MAPS, "prefix-list": ["P1", "P2"], "filter-list": ["A"] };
const ACTIONS = ["permit", "permit", "deny"];
const NUMBERS = [10, 20, 30, 40];

function setRule({ lists }, pick, name = pick(Object.keys(LISTS))) {
  const rule = `${pick(ACTIONS)} ${pick(LISTS[name])}`;
  const others = Object.entries(lists[name] ?? {}).filter(([, each]) => each !== rule);
  lists[name] = { ...Object.fromEntries(others), [pick(NUMBERS)]: rule };
}

function setEntry({ maps }, pick, name = pick(MAPS)) {
  const names = [pick(Object.keys(CLAUSES)), pick(Object.keys(CLAUSES))];
  const clauses = Object.fromEntries(names.map((each) => [each, pick(CLAUSES[each])]));
  maps[name] = { ...maps[name], [pick(NUMBERS)]: { action: pick(ACTIONS), clauses } };
}

function setClause({ maps }, pick) {
  const name = pick(Object.keys(CLAUSES));
  pick(Object.values(maps[pick(MAPS)])).clauses[name] = pick([...CLAUSES[name], undefined]);
}

function removeEntry({ lists, maps }, pick) {
  const entries = pick([...Object.values(lists), ...Object.values(maps)]);
  if (Object.keys(entries).length > 1) Reflect.deleteProperty(entries, pick(Object.keys(entries)));
}

function bind({ bindings }, pick, peer = pick([...WATCHERS, ...GROUPS])) {
  const kinds = [pick(["route-map", "route-map", "prefix-list"]), pick(["route-map", ...Object.keys(BINDINGS)])];
  bindings[peer] = Object.fromEntries(kinds.map((kind) => [kind, pick(BINDINGS[kind])]));
}

function movePeer({ places, bindings }, pick, peer = pick(WATCHERS)) {
  places[peer] = pick(["alone", "alone", "absent", ...GROUPS]);
  if (GROUPS.includes(places[peer])) bindings[peer] = pick([{}, {}, bindings[peer]]);
}

const EDITS = [setRule, setRule, setEntry, setEntry, setClause, removeEntry, bind, movePeer];

export function picker(seed) {
  let draws = 0;
  return (choices) =>
    choices[
      createHash("sha256")
        .update(`${seed} ${(draws += 1)}`)
        .digest()[0] % choices.length
    ];
}

/** `regrouped` are the peers that stay, but join, leave or change a group. */
export function policyPair(seed) {
  const pick = picker(seed);
  const old = { lists: {}, maps: {}, bindings: {}, places: {} };
  for (let count = 0; count < 3; count += 1) {
    for (const name of Object.keys(LISTS)) setRule(old, pick, name);
    for (const name of MAPS) setEntry(old, pick, name);
  }
  for (const peer of [...WATCHERS, ...GROUPS]) bind(old, pick, peer);
  for (const peer of WATCHERS) movePeer(old, pick, peer);
  const next = structuredClone(old);
  for (let count = pick([2, 3, 4, 6]); count > 0; count -= 1) pick(EDITS)(next, pick);
  const staying = WATCHERS.filter((peer) => old.places[peer] !== "absent" && next.places[peer] !== "absent");
  return {
    before: textOf(old),
    after: textOf(next),
    regrouped: staying.filter((peer) => old.places[peer] !== next.places[peer]),
  };
}

/** One peer switches its list and map at once, which leaks in either order. The other hands its list over to a group. */
export function switchingPair() {
  const [first, second] = WATCHERS;
  const only = (clauses) => ({ 10: { action: "permit", clauses } });
  const filters = {
    lists: {
      "ip prefix-list P1": { 10: "permit 10.0.0.0/15 le 25" },
      "ip prefix-list P2": { 10: "permit 10.0.0.0/8 le 24" },
      "bgp community-list standard C": { 10: "permit 64500:1" },
      "bgp as-path access-list A": { 10: "permit _64510$" },
    },
    maps: { M1: only({ "match community": "C" }), M2: only({ "match as-path": "A" }) },
  };
  const side = (number, holder, place) => {
    const switched = { "prefix-list": `P${number}`, "route-map": `M${number}` };
    const bindings = { G1: {}, G2: {}, [second]: {}, [first]: switched, [holder]: { "prefix-list": "P1" } };
    return textOf({ ...filters, bindings, places: { [first]: "alone", [second]: place } });
  };
  return { before: side(1, second, "alone"), after: side(2, "G1", "G1"), regrouped: [second] };
}

function textOf({ lists, maps, bindings, places }) {
  const each = (object, lines) =>
    Object.entries(object).flatMap(([key, value]) => (value === undefined ? [] : lines(key, value)));
  const peers = WATCHERS.filter((peer) => places[peer] !== "absent");
  return [
    ...each(lists, (name, rules) => each(rules, (seq, rule) => `${name} seq ${seq} ${rule}`)),
    ...each(maps, (name, entries) =>
      each(entries, (seq, { action, clauses }) => [
        `route-map ${name} ${action} ${seq}`,
        ...each(clauses, (clause, value) => ` ${clause} ${value}`),
      ]),
    ),
    "router bgp 64500",
    " no bgp ebgp-requires-policy",
    " coalesce-time 0",
    ` neighbor ${FEEDER} remote-as 64502`,
    ...GROUPS.map((group) => ` neighbor ${group} peer-group`),
    ...peers.map((peer) => ` neighbor ${peer} remote-as 6450${peer.at(-1)}`),
    ...peers.filter((peer) => places[peer] !== "alone").map((peer) => ` neighbor ${peer} peer-group ${places[peer]}`),
    " address-family ipv4 unicast",
    ...[...GROUPS, ...peers].flatMap((peer) =>
      each(bindings[peer], (kind, name) => `  neighbor ${peer} ${kind} ${name} out`),
    ),
  ].join("\n");
}
