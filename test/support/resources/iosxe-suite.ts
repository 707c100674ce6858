/** IOS-XE resources on configuration that exists already. */
import { beforeAll, beforeEach, expect, test } from "vitest";
import type { Schema } from "../../../model/schema.ts";
import { KINDS } from "../../../resources/families.ts";
import { waitingConditions } from "../../../services/resources/conditions.ts";
import { diagnosticsOf } from "../results.ts";
import { ResourceLab, resource } from "./lab.ts";
import { RESOURCE_MODULES, compileSet } from "./module-set.ts";
import { ruleResult } from "./rule-result.ts";

const port = (number: string): string => `/native/interface/GigabitEthernet[name='${number}']`;
const BGP = "/native/router/bgp[id='65001']";
const PEER = `${BGP}/neighbor[id='192.0.2.1']`;
const IPV4 = `${BGP}/address-family/no-vrf/ipv4[af-name='unicast']/ipv4-unicast`;
const SWITCH = { "/native/switch[number='1']": undefined };

/** Puts all that `read` gives, and expects no change. */
export async function expectAdoption(lab: ResourceLab): Promise<number> {
  const text = lab.text();
  const documents = [...KINDS.keys()].flatMap((kind, number) =>
    [...lab.read(kind).found.values()].map(({ spec }, index) => resource(kind, `r${number}-${index}`, spec as object)),
  );
  expect((await lab.put(documents)).flatMap(waitingConditions)).toEqual([]);
  expect(lab.text()).toBe(text);
  lab.forgetServices();
  return documents.length;
}

export function iosxeSuite(release: "16.9" | "16.12" | "17.15", paths: readonly string[]): void {
  const isNew = release === "17.15";
  const switchport = `${port("1")}/${isNew ? "switchport-config/switchport" : "switchport"}`;
  const allowed = `${switchport}/trunk/allowed/${isNew ? "vlan-v2/vlan-choices" : "vlan"}/vlans`;
  let schema: Schema;
  let lab: ResourceLab;
  beforeAll(async () => {
    schema = await compileSet({ paths, implement: RESOURCE_MODULES.iosxe });
  });
  beforeEach(() => {
    lab = new ResourceLab(schema);
  });

  const specs = (kind: string): unknown[] => [...lab.read(kind).found.values()].map(({ spec }) => spec);
  const reasons = (kind: string): string[] => lab.read(kind).unread.map(({ reason }) => reason);
  const refusal = async (kind: string, spec: object): Promise<string> =>
    diagnosticsOf(await lab.compile([resource(kind, "r", spec)]))
      .map(({ message }) => message)
      .join();
  async function given(values: Readonly<Record<string, unknown>>): Promise<void> {
    await lab.configure(values);
    await expectAdoption(lab);
  }
  /** Twice, because a second put must change nothing. */
  async function put(kind: string, spec: object): Promise<string> {
    const document = resource(kind, kind.toLowerCase(), spec);
    expect((await lab.put([document])).flatMap(waitingConditions)).toEqual([]);
    const text = lab.text();
    await lab.put([document]);
    expect(lab.text()).toBe(text);
    return text;
  }

  test("a new port for a syslog server with several ports names those that it deletes", async () => {
    const udp = "/native/logging/host/ipv4-host-transport-list[ipv4-host='192.0.2.4']/transport/udp";
    const entry = (number) => (isNew ? `port-config[port-number='${number}']` : `port[.='${number}']`);
    await lab.configure({ [`${udp}/${entry(1514)}`]: undefined, [`${udp}/${entry(2514)}`]: undefined });
    await put("Syslog", { servers: [{ address: "192.0.2.4", port: 1514 }] });
    await lab.put([resource("Syslog", "syslog", { servers: [{ address: "192.0.2.4", port: 3514 }] })]);
    expect(lab.warnings.join()).toContain("192.0.2.4 loses its other UDP ports: 2514");
  });

  test("case 210: a peer keeps its route map, its shutdown and what it inherits", async () => {
    await given({
      [`${BGP}/peer-group/neighbor[id='CUSTOMERS']/remote-as`]: 65100,
      [`${PEER}/peer-group/peer-group-name`]: "CUSTOMERS",
      [`${PEER}/shutdown`]: undefined,
      [`${IPV4}/peer-group/neighbor[id='CUSTOMERS']/route-map[inout='in']/route-map-name`]: "CUST-IN",
    });
    const before = lab.text();
    expect(await put("BGPPeer", { address: "192.0.2.1", peerAs: 65100 })).toBe(before);
    expect([...lab.read("BGPPeer").found.values()]).toMatchObject([
      {
        spec: { peerAs: 65100, enabled: false, addressFamilies: ["ipv4"], importPolicy: "CUST-IN" },
        filters: [
          { direction: "import", policies: ["CUST-IN"], otherwise: "reject" },
          { direction: "export", policies: [], otherwise: "accept" },
        ],
      },
    ]);
  });

  test("case 211: a trunk's VLANs are read by meaning, replaced, and opened again", async () => {
    await given({ [`${switchport}/mode/trunk`]: undefined, [allowed]: "10,11,12" });
    const trunk = (vlans: unknown): object => ({ name: "GigabitEthernet1", switchport: { mode: "trunk", vlans } });
    expect(specs("Interface")).toMatchObject([trunk([10, 11, 12])]);
    expect(await put("Interface", trunk(undefined))).toContain("vlans 10,11,12");
    expect(await put("Interface", trunk("10-12"))).toContain("vlans 10,11,12");
    expect(await put("Interface", trunk([40]))).toContain("vlans 40\n");
    expect(await put("Interface", trunk("all"))).not.toContain("allowed");
    expect(specs("Interface")).toMatchObject([trunk("all")]);
  });

  test("case 213: AS numbers keep the device's notation", async () => {
    const bgp = "/native/router/bgp[id='64086.59905']";
    await given({ [`${bgp}/neighbor[id='192.0.2.1']/remote-as`]: "500.65083" });
    const before = lab.text();
    expect(await put("BGP", { asn: 4_200_000_001 })).toBe(before);
    expect(await put("BGPPeer", { address: "192.0.2.1", peerAs: 32_833_083 })).toBe(before);
    expect(await put("BGPPeer", { address: "192.0.2.1", peerAs: 65_546 })).toContain("remote-as 1.10");
  });

  test("case 215: a peer without IPv4 needs `no bgp default ipv4-unicast`", async () => {
    const peer = { address: "198.51.100.1", peerAs: 64501, addressFamilies: ["ipv6"] };
    await given({ [BGP]: undefined });
    expect(await refusal("BGPPeer", peer)).toContain("activates IPv4 for every neighbor");
    await given({ [`${BGP}/bgp/default/ipv4-unicast`]: false });
    await put("BGPPeer", { ...peer, addressFamilies: ["ipv4", "ipv6"] });
    lab.forgetServices();
    await put("BGPPeer", peer);
    expect(specs("BGPPeer")).toMatchObject([peer]);
  });

  test.each(["route-map[inout='in']/route-map-name", "prefix-list[inout='in']/prefix-list-name"])(
    "case 215: a family that is added to a peer with %s needs a policy",
    async (filter) => {
      await given({
        [`${PEER}/remote-as`]: 65100,
        [`${IPV4}/neighbor[id='192.0.2.1']/activate`]: undefined,
        [`${IPV4}/neighbor[id='192.0.2.1']/${filter}`]: "IN",
        "/native/route-map[name='IN']": undefined,
      });
      const both = { address: "192.0.2.1", peerAs: 65100, addressFamilies: ["ipv4", "ipv6"] };
      expect(await refusal("BGPPeer", both)).toContain("import filter for ipv4 would not apply to ipv6");
      await put("BGPPeer", { ...both, importPolicy: "IN" });
      expect(specs("BGPPeer")).toMatchObject([{ ...both, importPolicy: "IN" }]);
    },
  );

  test("case 215: a family is not added beside the filter that another service gave the peer", async () => {
    await given({ [BGP]: undefined, "/native/route-map[name='IN']": undefined });
    const peer = { address: "192.0.2.1", peerAs: 65100 };
    await lab.put([resource("BGPPeer", "r", peer)]);
    await put("BGPPeer", { ...peer, importPolicy: "IN" });
    expect(await refusal("BGPPeer", { ...peer, addressFamilies: ["ipv4", "ipv6"] })).toContain("give importPolicy");
  });

  test("a peer in a VRF does not lose its session settings with its only family", async () => {
    const peer = { address: "192.0.2.1", peerAs: 65100, vrf: "red" };
    await put("VRF", { name: "red", routeDistinguisher: "1.10:7" });
    await put("BGP", { asn: 65001, vrf: "red" });
    await put("BGPPeer", { ...peer, enabled: false });
    lab.forgetServices();
    expect(specs("VRF")).toMatchObject([{ routeDistinguisher: "65546:7" }]);
    expect(await refusal("BGPPeer", { ...peer, addressFamilies: ["ipv6"] })).toContain("remove the peer first");
  });

  test("IPv6 routing stays when BGP is put again after a peer has come to share its family", async () => {
    await given({ [BGP]: undefined });
    const bgp = { asn: 65001, addressFamilies: ["ipv4", "ipv6"] };
    await put("BGP", bgp);
    const before = await put("BGPPeer", { address: "192.0.2.1", peerAs: 65100, addressFamilies: ["ipv4", "ipv6"] });
    expect(before).toContain("unicast-routing");
    expect(await put("BGP", bgp)).toBe(before);
  });

  test("cases 214 and 216: `mtu` also corrects an IP MTU that would limit it", async () => {
    await given({ [`${port("1")}/mtu`]: 4000, [`${port("1")}/ip/mtu`]: 1400 });
    expect(specs("Interface")).toMatchObject([{ mtu: 1400 }]);
    expect(await put("Interface", { name: "GigabitEthernet1", mtu: 9000 })).toBe(
      "native interface GigabitEthernet 1 mtu 9000\n",
    );
  });

  test.for([
    ["nothing else", {}, "pass"],
    ["a stack member", SWITCH, "unknown"],
    ["interface Vlan1", { "/native/interface/Vlan[name='1']": undefined }, "unknown"],
    ["an access port", { [`${switchport}/mode/access`]: undefined }, "unknown"],
    ["no switchport", { [`${port("1")}/switchport-conf/switchport`]: false }, "unknown"],
  ] as const)("a rule on the mode of a port that states none, on a device with %s", async ([, values, expected]) => {
    await given({ [port("2")]: undefined, [port("0/0")]: undefined, ...values });
    const condition = "!has(value.switchport) || value.switchport.mode == 'access'";
    expect(ruleResult(lab, "Interface", condition)).toBe(expected);
    const unknown = [...lab.read("Interface").found.values()].filter((each) => each.unreadFields?.["switchport"]);
    expect(unknown.map(({ spec }) => spec.name)).toEqual(expected === "pass" ? [] : ["GigabitEthernet2"]);
  });

  test("case 217: a routed subinterface needs a routed parent", async () => {
    await given({ ...SWITCH, [`${switchport}/mode/trunk`]: undefined, [port("2")]: undefined });
    const sub = (name: string): object => ({ name, ipv4: ["192.0.2.0/31"] });
    expect(await refusal("Interface", sub("GigabitEthernet1.7"))).toContain("GigabitEthernet1 has switchport settings");
    expect(await put("Interface", sub("GigabitEthernet2.7"))).toContain(
      "GigabitEthernet 2 switchport-conf switchport false",
    );
  });

  test("removal leaves the shutdown, the trunk and the LAG members that were there", async () => {
    await given({ [`${port("1")}/shutdown`]: undefined, [`${switchport}/mode/trunk`]: undefined, [allowed]: "10-12" });
    await put("LAG", { name: "Port-channel1", members: ["GigabitEthernet2"] });
    lab.forgetServices();
    const before = lab.text();
    await put("Interface", { name: "GigabitEthernet1", enabled: false, switchport: { mode: "trunk", nativeVlan: 10 } });
    await put("LAG", { name: "Port-channel1", members: ["GigabitEthernet3"], lacp: "active" });
    for (const name of ["interface", "lag"]) lab.remove(name);
    expect(lab.text()).toBe(before);
  });

  test("a secondary address can become the primary one, and a port with addresses is no switchport", async () => {
    const [name, ipv4] = ["GigabitEthernet1", ["192.0.2.1/24", "198.51.100.1/24"]];
    await put("Interface", { name, ipv4: ipv4.toReversed() });
    lab.forgetServices();
    await put("Interface", { name, ipv4 });
    expect(specs("Interface")).toMatchObject([{ ipv4 }]);
    expect(await refusal("Interface", { name, switchport: { mode: "access" } })).toContain("has addresses or a VRF");
  });

  test.each([false, true])("a user keeps its secret and type, and is removed whole (imported: %s)", async (isOld) => {
    const user = (secretRef: string): object => ({ name: "noc", role: "admin", passwordHash: { secretRef } });
    await put("User", user("env:OLD"));
    if (isOld) lab.forgetServices();
    const rotated = await put("User", user("env:NEW"));
    expect(await put("User", user("existing"))).toBe(rotated);
    lab.remove("user");
    expect(lab.text()).toBe("");
  });

  test("a secret replaces a user's password, with a warning", async () => {
    await given({ "/native/username[name='noc']/password/encryption": "7" });
    await lab.put([resource("User", "user", { name: "noc", passwordHash: { secretRef: "env:NEW" } })]);
    expect(lab.text()).not.toContain("password");
    expect(lab.warnings).toEqual(["User noc: deletes the user's password, which the secret replaces"]);
  });

  test("a banner cannot have lines after a possible delimiter, unless the device has it already", async () => {
    for (const motd of ["Hello^C\nmore", "#Hello#\nmore", " xHellox\nmore", "^\nmore"])
      expect(await refusal("Banner", { motd })).toContain("run the next lines as commands");
    expect(await put("Banner", { motd: "Hello\nHere ^" })).toContain("Here ^");
    await given({ "/native/banner/login/banner": "***\nHello\n***" });
  });

  test("a value that IOS-XE does not show is deleted, not written", async () => {
    await given({
      [`${port("1")}/mtu`]: 9000,
      [`${switchport}/mode/access`]: undefined,
      [`${switchport}/access/vlan/vlan`]: 10,
      [`${IPV4}/maximum-paths/ebgp`]: 4,
      "/native/username[name='noc']/privilege": 15,
    });
    await put("Interface", { name: "GigabitEthernet1", mtu: 1500, switchport: { mode: "access", vlan: 1 } });
    await put("User", { name: "noc", role: "read-only" });
    expect(await put("BGP", { asn: 65001, maximumPaths: 1 })).not.toMatch(/mtu|vlan|maximum-paths|privilege/u);
    expect(specs("Interface")).toMatchObject([{ mtu: 1500, switchport: { vlan: 1 } }]);
  });

  test("an ACL is read in the device's keywords, and keeps its last rule when it grows", async () => {
    const rule = (number: number, leafs: object): object =>
      Object.fromEntries(
        Object.entries({ any: undefined, "dst-any": undefined, ...leafs }).map(([leaf, value]) => [
          `/native/ip/access-list/extended[name='web']/access-list-seq-rule[sequence='${number}']/ace-rule/${leaf}`,
          value,
        ]),
      );
    await given({
      ...rule(5, { action: "deny", protocol: "tcp", "src-gt": 1023, "dst-eq": "www" }),
      ...rule(7, { action: "permit", protocol: "ip" }),
    });
    const first = { action: "deny", protocol: "tcp", sourcePort: "1024-65535", destinationPort: 80 };
    expect(specs("ACL")).toMatchObject([{ entries: [first], otherwise: "permit" }]);
    const before = lab.text();
    expect(await put("ACL", { name: "web", entries: [first] })).toBe(before);
    const second = { action: "deny", protocol: "udp", destinationPort: 161 };
    expect(await put("ACL", { name: "web", entries: [first, second] })).toContain("dst-eq snmp");
    expect(specs("ACL")).toMatchObject([{ entries: [first, second], otherwise: "permit" }]);
    await lab.configure({ ...rule(30, { action: "permit", protocol: "tcp", syn: undefined }) });
    expect(reasons("ACL")).toEqual(["entry 30 has syn"]);
  });

  test("an ACL with only the end of a port range is not read", async () => {
    const rule = "/native/ip/access-list/extended[name='half']/access-list-seq-rule[sequence='10']/ace-rule";
    const leafs = { action: "permit", protocol: "tcp", any: undefined, "dst-any": undefined, "dst-range2": 90 };
    await given(Object.fromEntries(Object.entries(leafs).map(([leaf, value]) => [`${rule}/${leaf}`, value])));
    expect(reasons("ACL")).toEqual(["entry 10 has unknown ports"]);
  });

  test("a numbered standard ACL matches only sources", async () => {
    const entries = [
      { action: "permit", source: "192.0.2.0/24" },
      { action: "deny", source: "198.51.100.1/32", log: true },
    ];
    expect(await put("ACL", { name: "10", entries })).toContain("standard 10");
    expect(specs("ACL")).toMatchObject([{ entries }]);
    expect(await refusal("ACL", { name: "10", entries: [{ action: "deny", protocol: "tcp" }] })).toContain(
      "standard ACL",
    );
  });

  test("a route map is refused or unread where the kind and the device differ", async () => {
    const statements = [{ name: "first", action: "accept" }];
    expect(await refusal("RoutingPolicy", { name: "m", statements })).toContain("ascending numbers");
    expect(await refusal("RoutingPolicy", { name: "m", statements: [], otherwise: "continue" })).toContain(
      "every route",
    );
    await given({ "/native/route-map[name='m']/route-map-without-order-seq[seq_no='10']/match/track": 1 });
    expect(reasons("RoutingPolicy")).toEqual(["entry 10 has match/track"]);
  });

  test("an entry that permits everything does not silently become the last rule", async () => {
    const ssh = { action: "permit", protocol: "tcp", destinationPort: 22 };
    await put("ACL", { name: "a", entries: [ssh] });
    lab.forgetServices();
    const entries = [ssh, { action: "permit", source: "0.0.0.0/0" }];
    expect(await refusal("ACL", { name: "a", entries })).toContain("state otherwise");
    await put("ACL", { name: "a", entries, otherwise: "permit" });
    await put("ACL", { name: "a", entries });
    expect(specs("ACL")).toMatchObject([{ entries: [ssh], otherwise: "permit" }]);
  });

  test("a route map keeps its last rule when a statement takes that number", async () => {
    await put("RoutingPolicy", { name: "m", statements: [], otherwise: "accept" });
    lab.forgetServices();
    const statements = [{ name: "10", match: { protocol: "static" }, action: "reject" }];
    await put("RoutingPolicy", { name: "m", statements });
    expect(specs("RoutingPolicy")).toEqual([{ name: "m", statements, otherwise: "accept" }]);
  });

  test("a prefix list does not filter routes of the other IP version", async () => {
    await given({ [BGP]: undefined });
    await put("PrefixList", { name: "l", entries: [{ prefix: "10.0.0.0/8" }] });
    const statements = [{ name: 10, match: { prefixList: "l" }, action: "accept" }];
    await put("RoutingPolicy", { name: "m", statements });
    const peer = { address: "192.0.2.1", peerAs: 64501, addressFamilies: ["ipv4", "ipv6"], importPolicy: "m" };
    expect(await refusal("BGPPeer", peer)).toContain("m cannot filter ipv6");
    await put("BGPPeer", { ...peer, addressFamilies: ["ipv4"] });
    await put("RoutingPolicy", { name: "m", statements: [] });
    await put("BGPPeer", peer);
    lab.forgetServices();
    expect(await refusal("RoutingPolicy", { name: "m", statements })).toContain("192.0.2.1 uses m for ipv6");
  });

  test("a prefix list that a policy uses can lose its first entry", async () => {
    const [first, second] = [10, 20].map((sequence) => ({ sequence, prefix: `${sequence}.0.0.0/8` }));
    await put("PrefixList", { name: "l", entries: [first, second] });
    await put("RoutingPolicy", { name: "m", statements: [{ name: 10, match: { prefixList: "l" }, action: "accept" }] });
    await put("PrefixList", { name: "l", entries: [second] });
    expect(specs("PrefixList")).toMatchObject([{ entries: [second] }]);
  });

  test("a prefix list changes together with a policy, and is not emptied while that uses it", async () => {
    await put("PrefixList", { name: "l", entries: [{ sequence: 1, prefix: "0.0.0.0/0" }] });
    lab.forgetServices();
    const entries = [{ prefix: "0.0.0.0/0", ge: 8, le: 24 }, { prefix: "192.0.2.1/32" }];
    const statements = [{ name: 10, match: { prefixList: "l" }, action: "accept" }];
    await lab.put([
      resource("PrefixList", "l", { name: "l", entries }),
      resource("RoutingPolicy", "m", { name: "m", statements }),
    ]);
    expect(specs("PrefixList")).toMatchObject([{ entries }]);
    lab.remove("l");
    expect(specs("PrefixList")).toMatchObject([{ entries }]);
  });

  test("a new next hop replaces the old one at its distance", async () => {
    const route = "/native/ip/route/ip-route-interface-forwarding-list[prefix='0.0.0.0'][mask='0.0.0.0']";
    await given({ [`${route}/fwd-list[fwd='192.0.2.1']/metric`]: 200 });
    const spec = { prefix: "0.0.0.0/0", nextHops: [{ address: "192.0.2.9" }] };
    await put("StaticRoute", spec);
    expect(specs("StaticRoute")).toMatchObject([{ ...spec, preference: 200 }]);
    const next = { ...spec, nextHops: [{ address: "192.0.2.10" }] };
    await put("StaticRoute", next);
    expect(specs("StaticRoute")).toMatchObject([{ ...next, preference: 200 }]);
  });

  test("OSPF finds interfaces through network statements, and writes a cost of 1", async () => {
    const network =
      release === "16.9"
        ? "Cisco-IOS-XE-ospf:ospf[id='7']/network[ip='10.0.0.0'][mask='0.255.255.255']"
        : "router-ospf/ospf/process-id[id='7']/network[ip='10.0.0.0'][wildcard='0.255.255.255']";
    await given({
      [`/native/router/${network}/area`]: 3,
      [`${port("1")}/ip/address/primary/address`]: "10.1.0.1",
      [`${port("1")}/ip/address/primary/mask`]: "255.255.255.0",
    });
    const areas = [{ id: "0.0.0.3", interfaces: [{ name: "GigabitEthernet1", cost: 1 }] }];
    expect(await put("OSPF", { areas })).not.toMatch(/ospf process-id 7 area/u);
    expect(specs("OSPF")).toMatchObject([{ areas }]);
  });
}
