/** SR Linux resources on configuration that existed before them. */
import { beforeAll, expect, test } from "vitest";
import { formatDiagnostic } from "../../../model/diagnostic.ts";
import type { Schema } from "../../../model/schema.ts";
import { KINDS } from "../../../resources/families.ts";
import { waitingConditions } from "../../../services/resources/conditions.ts";
import { ResourceLab, resource } from "./lab.ts";
import { type ModuleSet, compileSet } from "./module-set.ts";
import { diagnosticsOf } from "../results.ts";

type Values = Record<string, unknown>;

const below = (parent: string, values: Values): Values =>
  Object.fromEntries(Object.entries(values).map(([path, value]) => [`${parent}/${path}`, value]));
const instance = (name: string, values: Values): Values =>
  below(`/srl_nokia-network-instance:network-instance[name='${name}']`, values);
const port = (values: Values): Values => below("/srl_nokia-interfaces:interface[name='ethernet-1/1']", values);
const policies = (values: Values): Values => below("/srl_nokia-routing-policy:routing-policy", values);
const bridged = (index: number, tag: number, bridge: string): Values => ({
  ...port({
    "vlan-tagging": true,
    [`subinterface[index='${index}']/type`]: "srl_nokia-interfaces:bridged",
    [`subinterface[index='${index}']/vlan/encap/single-tagged/vlan-id`]: tag,
  }),
  ...instance(bridge, { type: "mac-vrf", [`interface[name='ethernet-1/1.${index}']`]: undefined }),
});
const name = "ethernet-1/1";

export function srlinuxSuite(set: ModuleSet): void {
  let schema: Schema;
  beforeAll(async () => {
    schema = await compileSet(set);
  });

  /** Also checks that ensuring what is read from this configuration changes nothing. */
  async function labWith(values: Values): Promise<ResourceLab> {
    const lab = new ResourceLab(schema);
    await lab.configure(values);
    const [tree, text] = [lab.tree(), lab.text()];
    const documents = [...KINDS.keys()].flatMap((kind, number) =>
      specs(lab, kind).map((spec, index) => resource(kind, `r${number}-${index}`, spec)),
    );
    if (documents.length > 0) expect((await lab.put(documents)).flatMap(waitingConditions)).toEqual([]);
    expect(lab.text()).toBe(text);
    lab.load(tree);
    return lab;
  }

  const specs = (lab: ResourceLab, kind: string): object[] =>
    [...lab.read(kind).found.values()].map(({ spec }) => spec as object);

  /** Also checks that a second put changes nothing. */
  async function put(lab: ResourceLab, kind: string, spec: object): Promise<string> {
    expect((await lab.put([resource(kind, "new", spec)])).flatMap(waitingConditions)).toEqual([]);
    const text = lab.text();
    await lab.put([resource(kind, "new", spec)]);
    expect(lab.text()).toBe(text);
    return text;
  }

  const refusal = async (lab: ResourceLab, kind: string, spec: object): Promise<string> =>
    diagnosticsOf(await lab.compile([resource(kind, "new", spec)]))
      .map(formatDiagnostic)
      .join("\n");

  test("a list for packets changes its IP version only while no filter uses it", async () => {
    const lab = new ResourceLab(schema);
    const list = (prefix: string): object =>
      resource("PrefixList", "list", { name: "l", entries: [{ prefix }], forPackets: true });
    const entries = [{ sequence: 10, action: "deny", sourcePrefixList: "l" }];
    await lab.put([list("2001:db8::/32")]);
    await lab.put([list("192.0.2.0/24")]);
    expect(lab.text()).not.toContain("2001:db8");
    await lab.put([resource("ACL", "acl", { name: "a", version: "ipv4", entries })]);
    expect(await lab.refusals([list("2001:db8::/32")])).toMatchObject([
      { message: expect.stringContaining("ipv4 prefix list l cannot change its IP version") },
    ]);
  });

  test("a trunk takes no address of its own", async () => {
    const lab = await labWith(bridged(10, 10, "vlan-10"));
    expect(await refusal(lab, "Interface", { name, ipv4: ["192.0.2.1/24"] })).toContain("is a switchport");
  });

  test("an adopted user is removed with its password", async () => {
    const lab = new ResourceLab(schema);
    await put(lab, "User", { name: "noc", role: "admin", passwordHash: { secretRef: "env:HASH" } });
    lab.forgetServices();
    await put(lab, "User", specs(lab, "User")[0]);
    lab.remove("new");
    expect(lab.text()).toBe("");
  });

  test("a community that is given in place of its reference is refused and not shown", async () => {
    const communities = [{ name: "noc", secret: { secretRef: "s3cret" } }];
    const message = await refusal(new ResourceLab(schema), "SNMP", { communities });
    expect(message).toContain("invalid secretRef");
    expect(message).not.toContain("s3cret");
  });

  test("case 214: bridged subinterfaces get an L2 MTU that fits the port", async () => {
    const lab = await labWith(instance("vlan-10", { type: "mac-vrf" }));
    const text = await put(lab, "Interface", { name, mtu: 9000, switchport: { mode: "access", vlan: 10 } });
    expect(text).toMatch(/ mtu 9014.*l2-mtu 9014/su);
    expect(specs(lab, "Interface")).toMatchObject([{ mtu: 9000 }]);
  });

  test("case 214: an MTU that takes another subinterface down is refused", async () => {
    const lab = await labWith({ ...bridged(1, 10, "web"), ...bridged(2, 20, "db") });
    const spec = (vlans: number[]): object => ({ name, mtu: 1500, switchport: { mode: "trunk", vlans } });
    expect(await refusal(lab, "Interface", spec([10]))).toContain("ethernet-1/1.2 needs a port MTU of 9232");
    expect(await refusal(lab, "Interface", { name, mtu: 1500 })).toContain("ethernet-1/1.1");
    expect((await put(lab, "Interface", spec([10, 20]))).match(/l2-mtu 1518/gu)).toHaveLength(2);
  });

  test("case 214: a new subinterface fits the MTU that its port has, or waits", async () => {
    const lab = await labWith({ ...port({ mtu: 1518 }), ...instance("vlan-10", { type: "mac-vrf" }) });
    expect(await put(lab, "Interface", { name, switchport: { mode: "trunk", vlans: [10] } })).toContain("l2-mtu 1518");
    const jumbo = resource("Interface", "jumbo", { name: `${name}.7`, mtu: 9000, ipv4: ["192.0.2.0/31"] });
    expect(JSON.stringify((await lab.put([jumbo])).flatMap(waitingConditions))).toContain("MTU of at least 9000");
  });

  test("case 211: a trunk keeps its VLANs, in MAC-VRFs of any name", async () => {
    const lab = await labWith({ ...bridged(1, 10, "web servers"), ...instance("vlan20", { type: "mac-vrf" }) });
    expect(specs(lab, "VLAN")).toMatchObject([{ id: 20 }, { id: 10 }]);
    const text = await put(lab, "Interface", { name, switchport: { mode: "trunk", vlans: [20] } });
    expect(text).not.toContain("vlan-20");
    expect(specs(lab, "Interface")).toMatchObject([{ switchport: { vlans: [10, 20] } }]);
    expect(await refusal(lab, "Interface", { name, switchport: { mode: "trunk", vlans: "all" } })).toContain(
      "all VLANs",
    );
  });

  test("a tag that two MAC-VRFs use is no VLAN", async () => {
    const other = Object.entries(bridged(1, 10, "b")).map(
      ([path, value]) => [path.replace(name, "lag1"), value] as const,
    );
    const lab = await labWith({ ...bridged(1, 10, "a"), ...Object.fromEntries(other) });
    expect(specs(lab, "VLAN")).toEqual([]);
    expect(await refusal(lab, "VLAN", { id: 10 })).toContain("MAC-VRFs a and b both use VLAN 10");
  });

  test("case 217: an access port can change its VLAN, but takes no routed subinterface", async () => {
    const lab = await labWith({
      ...port({ "subinterface[index='5']/type": "srl_nokia-interfaces:bridged" }),
      ...instance("vlan-10", { type: "mac-vrf", "interface[name='ethernet-1/1.5']": undefined }),
      ...instance("vlan-20", { type: "mac-vrf" }),
    });
    expect(await refusal(lab, "Interface", { name: `${name}.7`, ipv4: ["192.0.2.0/31"] })).toContain("switchport");
    await put(lab, "Interface", { name, switchport: { mode: "access", vlan: 20 } });
    expect(specs(lab, "Interface")).toMatchObject([{ switchport: { mode: "access", vlan: 20 } }]);
  });

  const bgp = {
    ...policies({ "policy[name='in']/default-action/policy-result": "reject" }),
    ...instance(
      "default",
      below("protocols/bgp", {
        "autonomous-system": 65001,
        "router-id": "10.0.0.1",
        "afi-safi[afi-safi-name='srl_nokia-common:ipv4-unicast']/admin-state": "enable",
        "afi-safi[afi-safi-name='srl_nokia-common:evpn']/admin-state": "enable",
        "ebgp-default-policy/export-reject-all": false,
        "group[group-name='transit']/peer-as": 32_833_083,
        "group[group-name='transit']/import-policy": ["in"],
        "group[group-name='transit']/timers/hold-time": 30,
        "neighbor[peer-address='192.0.2.1']/peer-group": "transit",
      }),
    ),
  };

  test("cases 210 and 213: a neighbor stays in its group and inherits from it", async () => {
    const lab = await labWith(bgp);
    const before = lab.text();
    expect([...lab.read("BGPPeer").found.values()]).toMatchObject([
      {
        spec: { peerAs: 32_833_083, holdTime: 30, importPolicy: "in", addressFamilies: ["ipv4", "evpn"] },
        filters: [
          { direction: "import", policies: ["in"], otherwise: "reject" },
          { direction: "export", policies: [], otherwise: "accept" },
        ],
      },
    ]);
    expect(await put(lab, "BGPPeer", { address: "192.0.2.1", peerAs: "500.65083" })).toBe(before);
  });

  test("cases 215 and 219: a new peer has only its families, and accepts all routes", async () => {
    const lab = await labWith(bgp);
    const text = await put(lab, "BGPPeer", { address: "192.0.2.9", peerAs: 64_501, addressFamilies: ["ipv6"] });
    expect(text).toContain("afi-safi evpn admin-state disable");
    expect([...lab.read("BGPPeer").found.values()][1]?.filters).toEqual([
      { family: "ipv6", direction: "import", policies: [], otherwise: "accept" },
      { family: "ipv6", direction: "export", policies: [], otherwise: "accept" },
    ]);
  });

  test("case 215: a family that is added to a filtered peer needs a policy", async () => {
    const neighbor = "protocols/bgp/neighbor[peer-address='192.0.2.1']";
    const policy = `${neighbor}/afi-safi[afi-safi-name='srl_nokia-common:ipv4-unicast']/export-policy`;
    const lab = await labWith({ ...bgp, ...instance("default", { [policy]: ["in"] }) });
    const both = { address: "192.0.2.1", peerAs: 32_833_083, addressFamilies: ["ipv4", "ipv6"] };
    expect(await refusal(lab, "BGPPeer", both)).toContain("give exportPolicy");
    await put(lab, "BGPPeer", { ...both, exportPolicy: "in" });
    expect(specs(lab, "BGPPeer")).toMatchObject([
      { ...both, addressFamilies: ["ipv4", "ipv6", "evpn"], exportPolicy: "in" },
    ]);
  });

  test("an OSPF instance that is disabled is not started", async () => {
    const ospf = { version: "srl_nokia-ospf-types:ospf-v2", "admin-state": "disable", "router-id": "10.0.0.1" };
    const lab = await labWith(instance("default", below("protocols/ospf/instance[name='main']", ospf)));
    expect(await refusal(lab, "OSPF", { areas: [{ id: 0, interfaces: [{ name }] }] })).toContain("main is disabled");
  });

  test("case 220: the default network instance may have another name", async () => {
    const lab = await labWith(instance("global", { type: "default" }));
    expect(await put(lab, "BGP", { asn: 65001, routerId: "10.0.0.1" })).not.toContain("network-instance default");
  });

  const filter = (values: Values): Values => below("/srl_nokia-acl:acl/acl-filter[name='edge'][type='ipv4']", values);
  const ssh = filter({
    "statistics-per-entry": true,
    "entry[sequence-id='5']/match/ipv4/protocol": 6,
    "entry[sequence-id='5']/match/transport/destination-port/value": "ssh",
    "entry[sequence-id='5']/action/accept": undefined,
  });

  test("an ACL permits what matches no entry, and keeps its numbers and notation", async () => {
    const lab = await labWith(ssh);
    const before = lab.text();
    const entries = [{ action: "permit", protocol: "tcp", destinationPort: 22 }];
    expect(specs(lab, "ACL")).toMatchObject([{ entries, otherwise: "permit" }]);
    expect(await put(lab, "ACL", { name: "edge", entries })).toBe(before);
    expect(await put(lab, "ACL", { name: "edge", entries, otherwise: "deny" })).toContain("entry 65535 action drop");
  });

  test("an ACL that ends in a drop still does after its entries change", async () => {
    const lab = await labWith({ ...ssh, ...filter({ "entry[sequence-id='99']/action/drop": undefined }) });
    await put(lab, "ACL", { name: "edge", entries: [{ action: "permit", protocol: "udp", log: true }] });
    expect(specs(lab, "ACL")).toMatchObject([{ entries: [{ protocol: "udp", log: true }], otherwise: "deny" }]);
  });

  test("a filter with a condition that the kind lacks is not read", async () => {
    const lab = await labWith({
      ...ssh,
      ...filter({ "entry[sequence-id='5']/match/transport/tcp-flags": "syn" }),
      ...policies({
        "policy[name='p']/statement[name='1']/match/protocol": "srl_nokia-common:local",
        "policy[name='p']/statement[name='1']/action/policy-result": "accept",
      }),
    });
    expect(lab.read("ACL").unread).toMatchObject([{ reason: "entry 5 matches the TCP flags syn" }]);
    expect(specs(lab, "RoutingPolicy")).toMatchObject([{ statements: [{ match: { protocol: "connected-subnet" } }] }]);
  });

  test("an entry that matches a prefix list is not read as matching every address", async () => {
    const lab = await labWith({
      ...ssh,
      ...filter({ "entry[sequence-id='5']/match/ipv4/source-ip/prefix-list[name='noc']": undefined }),
      "/acl/match-list/ipv4-prefix-list[name='noc']/prefix[ipv4-prefix='192.0.2.0/24']": undefined,
    });
    expect(specs(lab, "ACL")).toMatchObject([{ entries: [{ sourcePrefixList: "noc" }] }]);
  });

  test("a policy gets the listed statements in the listed order", async () => {
    const lab = await labWith(
      policies({
        "prefix-set[name='s']/prefix[ip-prefix='10.0.0.0/8'][mask-length-range='8..8']": undefined,
        "policy[name='p']/statement[name='a']/action/policy-result": "accept",
        "policy[name='p']/statement[name='b']/action/policy-result": "accept",
      }),
    );
    const statements = [
      { name: "c", match: { protocol: "connected" }, action: "reject" },
      { name: "a", match: { prefixList: "s" }, action: "accept" },
    ];
    expect(await put(lab, "RoutingPolicy", { name: "p", statements })).toContain("match protocol host");
    expect(specs(lab, "RoutingPolicy")).toEqual([{ name: "p", statements, otherwise: "continue" }]);
    const deny = { name: "s", entries: [{ prefix: "10.0.0.0/8", action: "deny" }] };
    expect(await refusal(lab, "PrefixList", deny)).toContain("cannot deny");
  });

  test("a route's new next hops do not change the routes that share its group", async () => {
    const lab = await labWith(
      instance("default", {
        "next-hop-groups/group[name='up']/nexthop[index='7']/ip-address": "192.0.2.1",
        "static-routes/route[prefix='10.1.0.0/16']/next-hop-group": "up",
        "static-routes/route[prefix='10.2.0.0/16']/next-hop-group": "up",
      }),
    );
    await put(lab, "StaticRoute", { prefix: "10.1.0.0/16", nextHops: [{ address: "192.0.2.9" }] });
    expect(specs(lab, "StaticRoute")).toMatchObject([
      { nextHops: [{ address: "192.0.2.9" }] },
      { nextHops: [{ address: "192.0.2.1" }] },
    ]);
  });

  test("a superuser that gets another role is no longer one", async () => {
    const lab = await labWith(
      below("/srl_nokia-system:system/aaa", {
        "authentication/user[username='noc']/superuser": true,
        "authorization/role[rolename='viewer']": undefined,
      }),
    );
    await put(lab, "User", { name: "noc", role: "viewer" });
    expect(specs(lab, "User")).toMatchObject([{ role: "viewer" }]);
  });
}
