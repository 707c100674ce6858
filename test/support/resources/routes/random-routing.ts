/** Generated prefix lists, policies and peers, edits of them, and routes that tell them apart. */
import * as fc from "fast-check";
import type { ListDocument, PeerDocument, PolicyDocument, Routing, Statement } from "./intended-route.ts";
import { type Route, lengthOf, maximumLength } from "./route.ts";

export const LOCAL_AS = 64_500;
const PREFIXES = {
  4: ["0.0.0.0/0", "10.0.0.0/8", "10.1.0.0/16", "10.1.1.0/24", "10.1.1.1/32", "172.16.0.0/12", "198.51.100.0/24"],
  6: ["::/0", "2001:db8::/32", "2001:db8:1::/48", "2001:db8:1::1/128", "fc00::/7"],
} as const;
const OTHER_PREFIXES = ["10.2.0.0/16", "10.1.2.0/23", "10.1.1.128/25", "172.20.0.0/20", "2001:db8:2::/64", "fd00::/48"];
type Version = keyof typeof PREFIXES;

export const ROUTES: readonly Route[] = [...PREFIXES[4], ...PREFIXES[6], ...OTHER_PREFIXES].flatMap((prefix) => [
  { prefix, protocol: "bgp", path: [64_510, 64_511] },
  ...(["static", "connected", "ospf"] as const).map((protocol) => ({ prefix, protocol })),
]);

const optional = <Value>(values: fc.Arbitrary<Value>): fc.Arbitrary<Value | undefined> =>
  fc.oneof(fc.constant(undefined), values);
const action = fc.constantFrom("accept", "accept", "reject");

function entry(version: Version): fc.Arbitrary<ListDocument["entries"][number]> {
  return fc.constantFrom(...PREFIXES[version]).chain((prefix) => {
    const [length, longest] = [lengthOf(prefix), maximumLength(prefix)];
    const [near, far] = [Math.min(length + 8, longest), Math.min(length + 16, longest)];
    const ranges = length === longest ? [] : [{ le: longest }, { le: near }, { ge: length + 1 }, { ge: near, le: far }];
    const rarely = fc.constantFrom(...Array<"permit">(11).fill("permit"), "deny");
    return fc
      .tuple(fc.constantFrom({}, ...ranges), rarely)
      .map(([range, result]) => ({ prefix, ...range, action: result }));
  });
}

function statement(version: Version, isExternal: boolean): fc.Arbitrary<Omit<Statement, "name">> {
  const prepend = fc.record({ asn: fc.constantFrom(LOCAL_AS, 64_999), count: fc.constantFrom(1, 3) });
  return fc.record({
    match: fc.record({
      prefixList: fc.constantFrom(undefined, `a${version}`, `b${version}`),
      protocol: optional(fc.constantFrom("bgp", "static", "connected")),
    }),
    set: fc.record({
      localPreference: optional(fc.constantFrom(50, 200)),
      med: optional(fc.constantFrom(0, 70)),
      prepend: isExternal ? optional(prepend) : fc.constant(undefined),
    }),
    action,
  });
}

const LISTS = { a4: 4, b4: 4, a6: 6, b6: 6 } as const;
const POLICIES = { in4: 4, out4: 4, in6: 6, out6: 6, internal: 4 } as const;
const PEERS: readonly PeerDocument[] = [
  { address: "192.0.2.1", peerAs: 64_501, importPolicy: "in4", exportPolicy: "out4" },
  { address: "2001:db8:ffff::1", peerAs: 64_502, importPolicy: "in6", exportPolicy: "out6" },
  { address: "192.0.2.2", peerAs: LOCAL_AS, importPolicy: "internal", exportPolicy: "internal" },
];
const redistribute = fc.subarray(["connected", "static"]);
const isDistinct = ({ prefix, ge, le }: ListDocument["entries"][number]): string => [prefix, ge, le].join();

function list(name: string, version: Version): fc.Arbitrary<ListDocument> {
  return fc
    .uniqueArray(entry(version), { minLength: 1, maxLength: 3, selector: isDistinct })
    .map((entries) => ({ name, entries }));
}

function policy(name: string, version: Version): fc.Arbitrary<PolicyDocument> {
  return fc
    .tuple(fc.array(statement(version, name !== "internal"), { maxLength: 3 }), fc.constantFrom("accept", "reject"))
    .map(([statements, otherwise]) => ({
      name,
      statements: statements.map((each, index) => ({ name: String((index + 1) * 10), ...each })),
      otherwise,
    }));
}

function peer({ importPolicy, exportPolicy, ...session }: PeerDocument): fc.Arbitrary<PeerDocument> {
  return fc
    .record({
      importPolicy: fc.constantFrom(importPolicy, importPolicy, undefined),
      exportPolicy: fc.constantFrom(exportPolicy, exportPolicy, undefined),
    })
    .map((policies) => ({ ...session, ...policies }));
}

/** Its lists have one entry, which every family can express. */
export const firstRouting: fc.Arbitrary<Routing> = fc.record({
  asn: fc.constant(LOCAL_AS),
  redistribute,
  lists: fc.tuple(
    ...Object.entries(LISTS).map(([name, version]) =>
      entry(version).map((each) => ({ name, entries: [{ ...each, action: "permit" as const }] })),
    ),
  ),
  policies: fc.tuple(...Object.entries(POLICIES).map(([name, version]) => policy(name, version))),
  peers: fc.tuple(...PEERS.map(peer)),
});

const replaced = <Item>(items: readonly Item[], index: number, item: Item): Item[] =>
  items.map((each, at) => (at === index ? item : each));

/** Changes one document. */
export const routingEdit: fc.Arbitrary<(routing: Routing) => Routing> = fc.oneof(
  redistribute.map((sources) => (routing: Routing) => ({ ...routing, redistribute: sources })),
  fc.oneof(
    ...Object.entries(LISTS).map(([name, version], index) =>
      fc.tuple(list(name, version), fc.boolean()).map(([{ entries }, adds]) => (routing: Routing) => {
        const all = [...entries, ...(adds ? routing.lists[index].entries : [])];
        const distinct = [...new Map(all.map((each) => [isDistinct(each), each])).values()];
        return { ...routing, lists: replaced(routing.lists, index, { name, entries: distinct }) };
      }),
    ),
  ),
  fc.oneof(
    ...Object.entries(POLICIES).map(([name, version], index) =>
      policy(name, version).map((next) => (routing: Routing) => ({
        ...routing,
        policies: replaced(routing.policies, index, next),
      })),
    ),
  ),
  fc.oneof(
    ...PEERS.map((each, index) =>
      peer(each).map((next) => (routing: Routing) => ({ ...routing, peers: replaced(routing.peers, index, next) })),
    ),
  ),
);
