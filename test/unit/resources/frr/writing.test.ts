import { describe, expect, test } from "vitest";
import { cliLab } from "../../../support/resources/cli-lab.ts";
import { adopt } from "../../../support/resources/imported.ts";
import { FRR_CONFIG } from "../../../support/resources/frr-config.ts";

const frrLab = (config = FRR_CONFIG) => cliLab("frr", config);
const policy = (...statements: object[]): object => ({
  name: "NEW",
  statements: statements.map((each, index) => ({ name: 10 * (index + 1), action: "accept", ...each })),
});
const peer = (fields: object): object => ({ address: "192.0.2.77", peerAs: 65077, ...fields });
const hops = (...nextHops: object[]): object => ({ prefix: "10.77.0.0/16", nextHops });

/** Adopts an object, changes its document, and gives the lines that the configuration loses and gains. */
async function edited(kind: string, name: string, change: (spec) => void, config = FRR_CONFIG) {
  const { lab, text, commandsOf } = await frrLab(config);
  const document = await adopt(lab, kind, name);
  const before = text().split("\n");
  change(document.spec);
  await commandsOf(() => lab.put([document]));
  const after = text().split("\n");
  const only = (own: string[], other: string[]): string[] => own.filter((line) => !other.includes(line));
  const lines = [
    ...only(before, after).map((line) => `- ${line.trim()}`),
    ...only(after, before).map((line) => `+ ${line.trim()}`),
  ];
  return { lines, warnings: lab.warnings };
}

describe("a field that FRR cannot express is refused", () => {
  test.for([
    ["StaticRoute", { ...hops({ address: "10.0.0.9" }), description: "x" }, "no description for a route"],
    ["StaticRoute", hops({ address: "10.0.0.8", tag: 1 }, { address: "10.0.0.9" }), "one tag for all next hops"],
    ["PrefixList", { name: "P", entries: [{ prefix: "10.0.0.0/8" }], forPackets: true }, "filters no packets"],
    ["PrefixList", { name: "CUST", entries: [{ prefix: "::/0" }] }, "has an ipv4 prefix list named CUST"],
    ["CommunityList", { name: "C", members: ["large:1:2:3"] }, "not a standard community"],
    ["CommunityList", { name: "C", members: ["0:0"] }, "takes 0:0 for internet"],
    ["CommunityList", { name: 100, members: ["1:2"] }, "names a list of regular expressions"],
    ["RoutingPolicy", policy({ match: { protocol: "static" } }), "FRR 8 ignores match source-protocol"],
    ["RoutingPolicy", policy({ match: { protocol: "ospf" } }), "cannot express match.protocol ospf"],
    ["RoutingPolicy", policy({ match: { policy: "IN" } }), "cannot express match.policy"],
    ["RoutingPolicy", policy({ match: { family: "ipv4" } }), "cannot express match.family"],
    ["RoutingPolicy", policy({ match: { communityList: ["DROP", "B"] } }), "several match.communityList"],
    ["RoutingPolicy", policy({ set: { nextHopSelf: true } }), "cannot express set.nextHopSelf"],
    ["RoutingPolicy", policy({ set: { removeCommunityList: "DROP", addCommunities: ["1:2"] } }), "in the order"],
    ["RoutingPolicy", policy({ action: "next-policy" }), "cannot express action next-policy"],
    ["RoutingPolicy", policy({ action: "continue" }), "continues past the last entry"],
    ["RoutingPolicy", policy({ name: "first" }), "ascending numbers from 1 to 65535"],
    ["RoutingPolicy", policy({ name: 0 }), "ascending numbers from 1 to 65535"],
    ["RoutingPolicy", { ...policy(), otherwise: "continue" }, "accepts or rejects every route"],
    ["BGP", { asn: 65002 }, "has AS 65001, and FRR takes only one"],
    ["BGP", { asn: 65001, maximumPaths: 257 }, "at most 256 paths"],
    ["BGPGroup", { name: "two words" }, "a name without spaces"],
    ["BGPGroup", { name: "swp1" }, "is an unnumbered peer"],
    ["BGPPeer", peer({ importPolicy: ["IN", "OUT"] }), "takes one route map"],
    ["BGPPeer", peer({ group: "FABRIC" }), "group FABRIC has remote-as external"],
    ["BGPPeer", peer({ peerAs: undefined, group: "CORE", bfd: false }), "inherits bfd from group CORE"],
    ["BGPPeer", peer({ peerAs: 65001, multihop: 2 }), "only for eBGP"],
    ["BGPPeer", peer({ routeReflectorClient: true }), "only an iBGP peer can be a client"],
    ["BGPPeer", peer({ localAs: 65001 }), "the AS number of the instance"],
    ["BGPDynamicPeer", { prefix: "10.8.0.0/24", group: "FABRIC", allowedAs: [1] }, "the AS number of its group"],
    ["BGPDynamicPeer", { interface: "swp7", group: "FABRIC", allowedAs: ["1-9"] }, "takes one AS number"],
    ["VLAN", { id: 7 }, "model family frr has no kind VLAN"],
  ])("%s %j", async ([kind, spec, message]) => {
    const { refusal } = await frrLab();
    expect(await refusal(kind, spec)).toContain(message);
  });

  test("FRR 10 matches a protocol, but not bgp", async () => {
    const { put, refusal } = await frrLab("frr version 10.3");
    expect(await refusal("RoutingPolicy", policy({ match: { protocol: "bgp" } }))).toContain("protocol bgp on import");
    expect(await put("RoutingPolicy", policy({ match: { protocol: "static" } }))).toContain(
      "match source-protocol static",
    );
  });

  test("a route would replace one of another table", async () => {
    const { refusal } = await frrLab("ip route 10.77.0.0/16 10.0.0.8 table 7");
    expect(await refusal("StaticRoute", hops({ address: "10.0.0.9" }))).toContain('"10.77.0.0/16 10.0.0.8 table 7"');
  });

  test("a group's AS number would replace that of a member", async () => {
    const member = "neighbor 10.0.0.2 remote-as 2\n neighbor 10.0.0.2 peer-group G";
    const { refusal } = await frrLab(`router bgp 1\n neighbor G peer-group\n ${member}`);
    expect(await refusal("BGPGroup", { name: "G", peerAs: 3 })).toContain("peer 10.0.0.2 has remote-as 2");
  });
});

describe("an edit changes only its line, and keeps the rest of it", () => {
  test.for([
    [
      "StaticRoute",
      "10.10.0.0/16",
      (spec) => (spec.preference = 210),
      ["- ip route 10.10.0.0/16 192.0.2.2 eth0 tag 7 200", "+ ip route 10.10.0.0/16 192.0.2.2 eth0 tag 7 210"],
    ],
    [
      "StaticRoute",
      "10.9.0.0/16",
      (spec) => (spec.preference = 250),
      ["- ip route 10.9.0.0/16 Null0", "+ ip route 10.9.0.0/16 Null0 250"],
    ],
    [
      "PrefixList",
      "CUST",
      (spec) => spec.entries.unshift({ prefix: "10.1.0.0/16", action: "deny" }),
      ["+ ip prefix-list CUST seq 2 deny 10.1.0.0/16"],
    ],
    [
      "RoutingPolicy",
      "IN",
      (spec) => spec.statements.unshift({ name: 1, match: { asPathList: "LOCAL" }, action: "accept" }),
      ["+ route-map IN permit 1"],
    ],
    [
      "RoutingPolicy",
      "OUT",
      (spec) => spec.statements.push({ name: 20, match: { prefixList: "ANY" }, action: "reject" }),
      ["+ route-map OUT deny 20", "+ match ip address prefix-list ANY"],
    ],
    [
      "BGPPeer",
      "192.0.2.2",
      (spec) => (spec.localAs = 65008),
      ["- neighbor 192.0.2.2 local-as 65009 no-prepend", "+ neighbor 192.0.2.2 local-as 65008 no-prepend"],
    ],
    ["BGPPeer", "2001:db8::2", (spec) => (spec.enabled = true), ["- neighbor 2001:db8::2 shutdown message later"]],
    [
      "BGPPeer",
      "192.0.2.9",
      (spec) => (spec.group = "CORE"),
      ["- neighbor 192.0.2.9 peer-group FABRIC", "+ neighbor 192.0.2.9 peer-group CORE"],
    ],
    ["BGPPeer", "10.0.0.2", (spec) => (spec.addressFamilies = ["evpn"]), ["+ no neighbor 10.0.0.2 activate"]],
    [
      "BGPGroup",
      "FABRIC",
      (spec) => (spec.importPolicy = "OUT"),
      ["- neighbor FABRIC route-map IN in", "+ neighbor FABRIC route-map OUT in"],
    ],
    [
      "BGPDynamicPeer",
      "swp2",
      (spec) => (spec.group = "CORE"),
      ["- neighbor swp2 interface v6only peer-group FABRIC", "+ neighbor swp2 interface v6only peer-group CORE"],
    ],
    ["BGP", "65001", (spec) => spec.redistribute.push("static"), ["+ redistribute static"]],
  ])("%s %s: %#", async ([kind, name, change, lines]) => {
    expect(await edited(kind, name, change)).toEqual({ lines, warnings: [] });
  });
});

test.for([
  ["frr defaults traditional", "", true],
  ["frr defaults traditional", " no bgp ebgp-requires-policy", false],
  ["frr defaults datacenter", "", false],
  ["frr defaults datacenter", " bgp ebgp-requires-policy", true],
])("a new eBGP peer without a policy is warned of where it gets no routes: %s,%s", async ([defaults, line, warns]) => {
  const { lab, put } = await frrLab(`${defaults}\nroute-map IN permit 10\nrouter bgp 65001\n${line}`);
  await put("BGPPeer", peer({ importPolicy: "IN" }));
  expect(lab.warnings).toEqual(warns ? [expect.stringMatching(/RFC 8212.* its group exportPolicy$/u)] : []);
});

test("a new peer gets no address family by default that its document lacks", async () => {
  const { put, text } = await frrLab("router bgp 65001\n bgp default ipv6-unicast\n bgp default l2vpn-evpn");
  await put("BGPPeer", peer({ peerAs: 65001 }));
  expect(text().match(/no neighbor 192.0.2.77 activate/gu)).toHaveLength(2);
});

test.for([
  ["8.4.4", "neighbor 192.0.2.77 ebgp-multihop 255"],
  ["10.3", "neighbor 192.0.2.77 ebgp-multihop"],
])("a TTL of 255 is written as FRR %s shows it", async ([release, line]) => {
  const { put } = await frrLab(`frr version ${release}\nrouter bgp 65001`);
  expect(await put("BGPPeer", peer({ multihop: 255 }))).toContain(line);
});

test("a route that replaces one with an option says that the option is lost", async () => {
  const { lab, put } = await frrLab();
  await put("StaticRoute", { prefix: "10.11.0.0/16", nextHops: [{ address: "192.0.2.2", interface: "eth0" }] });
  expect(lab.warnings).toEqual([expect.stringMatching(/no document states: ip-route.*eth0 onlink'\]$/u)]);
});

test("a route that is not exclusive adds its next hop, and leaves the other one when it is removed", async () => {
  const { put, remove } = await frrLab("ip route 10.77.0.0/16 10.0.0.8 20");
  const added = "ip route 10.77.0.0/16 10.0.0.9 20";
  expect(await put("StaticRoute", hops({ address: "10.0.0.9" }), { exclusive: false })).toEqual([added]);
  expect(await remove("StaticRoute")).toEqual([`no ${added}`]);
});

test("a route map stays while a peer needs it, and may lose the entry that the peer depended on", async () => {
  const { lab, put, text } = await frrLab("router bgp 65001");
  const statements = [{ set: { med: 1 } }, { set: { med: 2 } }];
  await put("RoutingPolicy", policy(...statements));
  await put("BGPPeer", peer({ importPolicy: "NEW", exportPolicy: "NEW" }));
  await put("RoutingPolicy", policy({ ...statements[1], name: 20 }));
  expect(text()).not.toContain("permit 10");
  expect(lab.status("bgppeer")).toBe("consistent");
  lab.remove("routingpolicy");
  expect(text()).toContain("route-map NEW permit 20\n set metric 2");
});

test("a well-known community is written by the name that FRR prints", async () => {
  const { put } = await frrLab("frr version 8.4.4");
  const members = ["65535:65283", "65535:65282", "65535:65281", "65535:666"];
  const names = "blackhole no-export no-advertise local-AS";
  expect(await put("CommunityList", { name: "C", members })).toEqual([
    `bgp community-list standard C seq 5 permit ${names}`,
  ]);
  expect(await put("RoutingPolicy", policy({ set: { communities: members } }))).toContain(`set community ${names}`);
});
