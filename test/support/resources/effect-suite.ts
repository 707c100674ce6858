/** What plans say on every model family. Each side of a change is made from resources on an empty device. */
import { beforeAll, expect, test } from "vitest";
import type { Schema } from "../../../model/schema.ts";
import { type Specs, changeOf, configured } from "./effects.ts";
import { type ModuleSet, compileSet } from "./module-set.ts";
import { type FamilyName, NAMING } from "./samples.ts";

/** Objects that a family creates for a resource and removes with it. */
const HELPER_REMOVED = /^(?:interface \S+ is removed|routing policy tenure-\S+ is (?:removed|no longer in use))$/u;

export function effectSuite(set: ModuleSet & { readonly family: FamilyName }): void {
  const { port, lag } = NAMING[set.family];
  const [p1, p2] = [`${port}1`, `${port}2`];
  let schema: Schema;
  beforeAll(async () => {
    schema = await compileSet(set);
  });

  const vlans: Specs = [10, 11, 12, 30].map((id) => ["VLAN", { id }]);
  const trunk = (more: object): Specs => [
    ...vlans,
    ["Interface", { name: p1, switchport: { mode: "trunk", ...more } }],
  ];
  const routed = (more: object = {}): Specs => [
    ["Interface", { name: p1, ipv4: ["192.0.2.2/24"], ...more }],
    ["Interface", { name: p2, ipv4: ["198.51.100.2/24"] }],
  ];
  const bgp: Specs = [["BGP", { asn: 65001, routerId: "10.0.0.1", addressFamilies: ["ipv4", "ipv6"] }]];
  const some = [{ name: "10", match: { prefixList: "own" }, action: "accept" }];
  const peer = (more: object, statements: object[] = some, entry: object = { prefix: "10.0.0.0/8" }): Specs => [
    ...bgp,
    ["PrefixList", { name: "own", entries: [entry] }],
    ["RoutingPolicy", { name: "edge", statements }],
    ["BGPPeer", { address: "192.0.2.1", peerAs: 65002, ...more }],
  ];
  const preferAll = [{ name: "10", set: { localPreference: 200 }, action: "accept" }];
  const edge = { importPolicy: "edge" };
  const acl = (ports: string[], source = "10.0.0.0/8"): Specs => {
    const attach = ports.map((each) => ({ interface: each, direction: "in" }));
    return [...routed(), ["ACL", { name: "guard", entries: [{ action: "permit", source }], attach }]];
  };
  const route = (prefix: string, address: string): Specs => [
    ...routed(),
    ["StaticRoute", { prefix, nextHops: [{ address }] }],
  ];
  const lone: Specs = [...routed(), ["VRF", { name: "oob" }]];
  const loneRoute: Specs = [
    ["StaticRoute", { prefix: "10.0.0.0/8", vrf: "oob", nextHops: [{ address: "192.0.2.1" }] }],
  ];
  const users = (...names: string[]): Specs => [
    ...routed(),
    ...names.map((name) => ["User", { name, role: "admin" }] as const),
  ];
  const members = (...names: string[]): Specs => [["LAG", { name: lag, members: names }]];
  const ntp = (...addresses: string[]): Specs => [["NTP", { servers: addresses.map((address) => ({ address })) }]];

  // Cases 211 and 212. An SR Linux trunk cannot carry all VLANs.
  const allVlans: [Specs, Specs, string][] = [
    [trunk({}), trunk({ vlans: [30] }), `${p1} no longer carries any VLAN but 30`],
    [trunk({ vlans: [30] }), trunk({}), `${p1} now carries all VLANs`],
  ];
  const lost: [Specs, Specs, ...string[]][] = [
    [trunk({ vlans: ["10-12"] }), trunk({ vlans: [30] }), `${p1} no longer carries VLANs 10-12`],
    ...(set.family === "srlinux" ? [] : allVlans),
    [routed(), routed({ enabled: false }), `${p1} is shut down`],
    [routed(), routed({ ipv4: ["192.0.2.3/24"] }), `${p1} loses address 192.0.2.2/24`],
    [peer(edge), peer({}), "now accepts any IPv4 route other than 10.0.0.0/8"],
    [peer({}), peer(edge), "no longer accepts any IPv4 route other than 10.0.0.0/8"],
    [peer(edge), peer({ ...edge, enabled: false }), "peer 192.0.2.1 is shut down"],
    [peer({ addressFamilies: ["ipv4", "ipv6"] }), peer({}), "peer 192.0.2.1 no longer exchanges IPv6 routes"],
    [peer(edge), peer(edge, [{ name: "10", action: "accept" }]), "now accepts any IPv4 route other than 10.0.0.0/8"],
    [peer(edge), peer(edge, []), "no longer accepts 10.0.0.0/8"],
    [peer(edge), peer(edge, some, { prefix: "0.0.0.0/0", le: 32 }), "now accepts any IPv4 route other than 10.0.0.0/8"],
    [peer(edge), peer(edge).slice(0, -1), "peer 192.0.2.1 is removed"],
    [peer({}, preferAll), peer(edge, preferAll), 'now applies "set local preference 200" to any IPv4 route'],
    [peer({ multihop: 3 }), peer({}), "peer 192.0.2.1 loses multihop TTL 3"],
    [acl([p1]), acl([]), "now permits any traffic from outside 10.0.0.0/8"],
    [acl([]), acl([p1]), "no longer permits any traffic from outside 10.0.0.0/8"],
    [acl([p1]), acl([p1], "10.1.0.0/16"), "no longer permits any traffic from 10.0.0.0/8 except 10.1.0.0/16"],
    [route("10.0.0.0/8", "192.0.2.1"), routed(), "static route 10.0.0.0/8 is removed"],
    [
      route("10.0.0.0/8", "192.0.2.1"),
      route("10.0.0.0/8", "192.0.2.9"),
      "static route 10.0.0.0/8 loses next hop 192.0.2.1",
    ],
    [
      route("10.0.0.0/8", "192.0.2.1"),
      [...routed({ ipv4: ["203.0.113.2/24"] }), ...route("10.0.0.0/8", "192.0.2.1").slice(-1)],
      `${p1} loses address 192.0.2.2/24`,
      "no connected subnet remains for next hop 192.0.2.1 of static route 10.0.0.0/8",
    ],
    [
      [...routed(), ...peer({})],
      [...routed({ ipv4: ["192.0.2.2/31"] }), ...peer({})],
      `${p1} loses address 192.0.2.2/24`,
      "no connected subnet remains for peer 192.0.2.1",
    ],
    [
      [...routed(), ...peer({})],
      [...routed({ ipv4: ["192.0.2.3/25"] }), ...peer({})],
      `${p1} loses address 192.0.2.2/24`,
    ],
    [members(p1, p2), members(p1), `LAG ${lag} loses member ${p2}`],
    [users("anna", "ben"), users("anna"), "user ben is removed"],
    [ntp("192.0.2.7", "192.0.2.8"), ntp("192.0.2.7"), "NTP no longer uses server 192.0.2.8"],
  ];

  const change = async (before: Specs, after: Specs, localAddress?: string) =>
    changeOf(await configured(schema, before), await configured(schema, after), {
      address: "192.0.2.2",
      localAddress,
      user: "anna",
    });

  test.each(lost.map(([before, after, ...said]) => [said.join("; "), before, after, said] as const))(
    "%s",
    async (_, before, after, said) => {
      const { effects } = await change(before, after);
      const messages = effects
        .flatMap(({ message, filter }) => filter?.findings ?? message)
        .map((message) => message.replace(/ in place of .*|, for example .*/u, ""));
      expect(messages).toEqual(expect.arrayContaining(said));
      expect(messages.filter((each) => !said.includes(each) && !HELPER_REMOVED.test(each))).toEqual([]);
      expect(effects.filter(({ operations }) => operations.length === 0)).toEqual([]);
    },
  );

  test.each<[string, Specs, Specs]>([
    ["a VLAN on a trunk", trunk({ vlans: [10] }), trunk({ vlans: [10, 30] })],
    ["a description", peer(edge), peer({ ...edge, description: "transit" })],
    ["an unused policy", peer({}), peer({}, [])],
    ["a route", routed(), route("10.0.0.0/8", "192.0.2.1")],
    ["a LAG member", members(p1), members(p1, p2)],
  ])("no effect: %s", async (_, before, after) => {
    const { operations, effects } = await change(before, after);
    expect(operations).not.toEqual([]);
    expect(effects).toEqual([]);
  });

  test("a new peer has its findings and may open, but no operation is disruptive or resets a session", async () => {
    const { effects, newPeers } = await change(peer(edge).slice(0, -1), peer(edge));
    expect(effects).toMatchObject(
      [/^now accepts 10.0.0.0\/8$/u, /^now advertises any IPv4 route/u].map((finding) => ({
        operations: [],
        filter: { findings: [expect.stringMatching(finding)], mayOpen: true },
      })),
    );
    expect(newPeers).toContainEqual(expect.stringContaining("192.0.2.1"));
  });

  test("a new internal peer is reported only if it lacks the filter of the others", async () => {
    const client = { peerAs: 65001, routeReflectorClient: true };
    const second: Specs = [["BGPPeer", { address: "192.0.2.3", ...client }]];
    const messages = async (before: Specs, added: Specs) =>
      (await change(before, [...before, ...added])).effects.map(({ message }) => message);
    expect(await messages(bgp, second)).toEqual([]);
    expect(await messages(peer(client), second)).toEqual([]);
    expect(await messages(peer({ peerAs: 65001, ...edge }), second)).toEqual([]);
    expect(await messages(peer({ ...client, ...edge }), second)).toEqual([
      expect.stringContaining("(new session), used by peer 192.0.2.3 (ipv4 in): now accepts any IPv4 route"),
    ]);
  });

  test("case 328: a new address that its subnet reserves is reported, but no operation is disruptive", async () => {
    const reserved = routed({ ipv6: ["2001:db8:7::/64", "2001:db8:8::/127"] });
    const message = `${p1} gets 2001:db8:7::/64, which is the subnet-router anycast address of its subnet`;
    for (const before of [routed(), routed().slice(1)])
      expect((await change(before, reserved)).effects).toEqual([
        { kind: "Interface", code: "reserved-address", values: [p1, "2001:db8:7::/64"], message, operations: [] },
      ]);
    const more = routed({ ipv6: ["2001:db8:7::/64", "2001:db8:8::/127", "2001:db8:9::1/64"] });
    expect((await change(reserved, more)).effects).toEqual([]);
  });

  test("only the operation behind an effect is disruptive", async () => {
    const { operations, effects } = await change(routed(), routed({ enabled: false, description: "spare" }));
    expect(effects.map((each) => each.operations)).toEqual([
      operations.filter((path) => !path.endsWith("description")),
    ]);
  });

  test("equal attachments are one effect, which lists only their own operations", async () => {
    const { effects } = await change(acl([p1]), acl([p1, p2]));
    expect(effects.map(({ filter }) => filter.usedBy)).toEqual([[`interface ${p2} in`]]);
    expect(effects[0].operations).not.toEqual([]);
    expect(effects[0].operations.filter((path) => path.includes(`'${p1}`) || path.includes("'10'"))).toEqual([]);
    expect((await change(routed(), acl([p1, p2]))).effects).toHaveLength(1);
  });

  test("an ACL without a use is compared, but is not disruptive", async () => {
    const { effects } = await change(acl([], "10.1.0.0/16"), acl([]));
    expect(effects).toMatchObject([{ operations: [], filter: { usedBy: [], verdict: "changed", mayOpen: true } }]);
  });

  test("a reordering that changes nothing is not disruptive", async () => {
    const entries = [22, 80].map((destinationPort) => ({ action: "permit", protocol: "tcp", destinationPort }));
    const attach = [{ interface: p1, direction: "in" }];
    const [before, after] = [entries, entries.toReversed()].map(
      (each): Specs => [...routed(), ["ACL", { name: "guard", entries: each, attach }]],
    );
    const { operations, effects } = await change(before, after);
    expect(operations).not.toEqual([]);
    expect(effects).toEqual([]);
  });

  test("a sequence number is no use of a numbered ACL", async () => {
    const named = (name: string): Specs => [["ACL", { name, entries: [{ action: "permit", source: "10.0.0.0/8" }] }]];
    expect((await change(named("10"), [...named("10"), ...named("guard")])).effects).toEqual([]);
  });

  test.each<[string, boolean, Specs, Specs]>([
    ["the login user", true, users("anna", "ben"), users("ben")],
    ["another user", false, users("anna", "ben"), users("anna")],
    ["a new ACL on the interface", true, routed(), acl([p1])],
    ["the entries of that ACL", true, acl([p1]), acl([p1], "10.1.0.0/16")],
    ["that ACL on another interface", false, acl([p1]), acl([p1, p2])],
    ["the entries of another ACL", false, acl([p2]), acl([p2], "10.1.0.0/16")],
    ["the default route", true, route("0.0.0.0/0", "198.51.100.1"), routed()],
    ["a route through the interface's subnet", true, route("10.0.0.0/8", "192.0.2.1"), routed()],
    ["that route in a VRF without interfaces", true, [...lone, ...loneRoute], lone],
    ["a new route to the worker", true, routed(), route("203.0.113.0/24", "198.51.100.1")],
    ["another route", false, route("10.0.0.0/8", "198.51.100.1"), routed()],
  ])("management access: %s: %s", async (_, isManagement, before, after) => {
    const { operations, management } = await change(before, after, "203.0.113.5");
    expect(operations).not.toEqual([]);
    expect(management).toEqual(isManagement ? operations : []);
  });
}
