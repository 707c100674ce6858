/** netlab renders configuration that real EOS and IOS-XE images accept. Each text must give one plan, however it is indented. */
import { describe, expect, test } from "vitest";
import { cliModel } from "../support/cli/dialects.ts";
import { renderModules } from "../support/cli/edits/netlab.ts";
import { typedDevice } from "../support/cli/typed-device.ts";
import { valueOf } from "../support/results.ts";

const PLATFORMS = {
  eos: {
    model: await cliModel("arista-eos-cli"),
    base: "service routing protocols model multi-agent\nspanning-tree mode mstp\nno ip routing",
  },
  ios: { model: await cliModel("cisco-ios-cli"), base: "version 17.9\nvtp mode transparent\nline vty 0 4" },
};
const DUAL_STACK = { loopback: { ipv6: "2001:db8:a::/48" }, p2p: { ipv6: "2001:db8:b::/48" } };
const HOST = { device: "linux", module: [] };

/** The name of a node starts with its platform. */
const TOPOLOGIES = {
  "a border with policies": {
    addressing: DUAL_STACK,
    plugin: ["bgp.session", "bgp.policy", "ospf.areas"],
    module: ["routing", "bfd", "ospf", "bgp"],
    bgp: { as: 64500 },
    ospf: { bfd: true, areas: [{ area: 7, kind: "nssa", default: { cost: 40 } }] },
    routing: {
      prefix: { own: [{ ipv4: "198.51.100.0/24", max: 28 }] },
      aspath: { near: [{ path: [64510] }] },
      community: { marked: [{ list: ["64500:7"] }] },
      policy: {
        inbound: [{ match: { aspath: "near" }, set: { locpref: 180, community: { standard: ["64500:9"] } } }],
        outbound: [{ match: { prefix: "own" }, set: { med: 15, prepend: { count: 2 } } }],
      },
    },
    nodes: {
      eos: { device: "eos", bgp: { rr: true, import: ["ospf"] } },
      ios: {
        device: "iol",
        bgp: { import: ["ospf"] },
        routing: { static: [{ ipv4: "198.51.100.0/24", nexthop: { discard: true } }] },
      },
      transit: { device: "frr", module: ["bgp"], bgp: { as: 64510 } },
    },
    links: [
      { eos: {}, ios: {}, mtu: 1400, ospf: { area: 7, cost: 25 } },
      ...["eos", "ios"].map((name) => ({
        [name]: { bgp: { policy: { in: "inbound", out: "outbound" }, allowas_in: 2, password: "Lab4711", gtsm: 1 } },
        transit: {},
      })),
    ],
  },
  "a provider with MPLS": {
    module: ["isis", "bgp", "vrf", "mpls", "sr", "ospf", "ripv2"],
    bgp: { as: 64500 },
    mpls: { ldp: true, vpn: true },
    vrfs: { shop: {}, depot: {} },
    nodes: {
      eos: { device: "eos", module: ["isis", "bgp", "vrf", "mpls", "sr", "ospf"] },
      ios: { device: "iol", module: ["isis", "bgp", "vrf", "mpls", "sr", "ripv2"] },
      eos_site: { device: "eos", module: ["ospf", "ripv2"] },
      ios_site: { device: "iol", module: ["ripv2"] },
    },
    links: ["eos-ios", { eos: { vrf: "shop" }, eos_site: {} }, { ios: { vrf: "depot" }, ios_site: {} }],
  },
  "a fabric with EVPN": {
    module: ["vlan", "vrf", "ospf", "bgp", "vxlan", "evpn"],
    bgp: { as: 64500 },
    defaults: { interfaces: { mtu: 1600 } },
    vrfs: { shop: { evpn: { transit_vni: true } } },
    vlans: { tills: { vrf: "shop" }, cameras: { mode: "bridge" } },
    nodes: { eos: { device: "eos" }, ios: { device: "cat8000v" }, till: HOST, camera: HOST },
    links: [
      "eos-ios",
      ...["eos", "ios"].flatMap((name) => [
        { [name]: { vlan: { access: "tills" } }, till: {} },
        { [name]: { vlan: { access: "cameras" } }, camera: {} },
      ]),
    ],
  },
  "a campus with gateways": {
    module: ["vlan", "lag", "stp", "gateway"],
    gateway: { protocol: "vrrp", id: 9 },
    stp: { protocol: "pvrst" },
    vlans: { staff: { gateway: true }, guests: { gateway: true } },
    nodes: { eos: { device: "eos", stp: { priority: 8192 } }, ios: { device: "ioll2" }, desk: HOST },
    links: [
      { lag: { members: ["eos-ios", "eos-ios"] }, vlan: { trunk: ["staff", "guests"] } },
      { ios: { vlan: { access: "staff" } }, desk: {} },
    ],
  },
  "a branch with DHCP": {
    module: ["ospf", "dhcp"],
    nodes: {
      eos: { device: "eos", dhcp: { server: true } },
      ios: { device: "iol", dhcp: { server: true } },
      eos_relay: { device: "eos" },
      ios_relay: { device: "iol" },
      ios_behind_eos: { device: "iol", module: ["dhcp"] },
      ios_behind_ios: { device: "iol", module: ["dhcp"] },
    },
    links: ["eos", "ios"].flatMap((name) => [
      `${name}-${name}_relay`,
      { [`${name}_relay`]: { dhcp: { server: name } }, [`ios_behind_${name}`]: { ipv4: "dhcp" } },
    ]),
  },
};

function planOf(platform: keyof typeof PLATFORMS, text: string): { commands: string[]; unsure: string[] } {
  const { model, base } = PLATFORMS[platform];
  const ports = new Set(text.match(/interface (?:GigabitEthernet|Ethernet|Management)[\d/]+$/gmu));
  const device = typedDevice(model, [base, ...ports].join("\n"));
  const before = device.text();
  device.load(text);
  const { commands, unsure } = valueOf(model.plan(before, device.text()));
  return { commands, unsure };
}

describe.for(Object.entries(TOPOLOGIES))("%s", ([, topology]) => {
  test("gives plans that do not depend on indentation", { timeout: 180_000 }, async () => {
    const nodes = await renderModules({ provider: "clab", ...topology });
    const names = Object.keys(topology.nodes).filter((name) => /^(?:eos|ios)/u.test(name));
    for (const name of names) {
      const platform = name.startsWith("eos") ? "eos" : "ios";
      // netlab sends each module in a session of its own.
      const text = [...nodes.get(name).values()].join("\nend\n");
      const plan = planOf(platform, text);
      expect(plan.unsure, name).toEqual([]);
      expect(plan.commands.length, name).toBeGreaterThan(10);
      const shifted = text.split("\n").map((row, at) => " ".repeat((at * 7 + row.length) % 4) + row);
      expect(planOf(platform, text.replace(/^ +/gmu, "")), `${name} without indentation`).toEqual(plan);
      expect(planOf(platform, shifted.join("\n")), `${name} with more spaces`).toEqual(plan);
    }
  });
});
