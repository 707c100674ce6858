/** LLDP and NetBox link the ports that share no subnet, and an ambiguous cable is no link. */
import { describe, expect, test } from "vitest";
import { linkProblems } from "../../../../analysis/links/broken-links.ts";
import { lldpCables, netboxCables } from "../../../../analysis/links/cables.ts";
import { findLinks } from "../../../../analysis/links/find-links.ts";
import { stateRow } from "../../../../plan/state/tables.ts";
import { lineFacts } from "../../../support/link-facts.ts";

const [ios, eos, frr] = await Promise.all([lineFacts("ios"), lineFacts("eos"), lineFacts("frr")]);

const SW1 = `interface Port-channel1
 switchport mode trunk
interface GigabitEthernet0/1
 switchport trunk allowed vlan 10,20
 switchport mode trunk
interface GigabitEthernet0/2
 channel-group 1 mode active
interface GigabitEthernet0/3
 channel-group 1 mode active
`;
const SW2 = `interface Port-Channel7
   switchport mode trunk
interface Ethernet1
   switchport trunk allowed vlan 10,20
   switchport mode trunk
interface Ethernet2
   channel-group 7 mode active
interface Ethernet3
   channel-group 7 mode active
interface Management1
`;

const device = (name, facts) => ({ id: name, device: name, name, facts });
const SWITCHES = [device("sw1", ios(SW1)), device("sw2", eos(SW2))];

/** Each row is `PORT NEIGHBOR ITS-PORT`. */
function lldp(...rows) {
  const rowOf = ([port, name, detail]) => stateRow("lldp", { name, detail, interface: port, value: "present" });
  return { name: "lldp", rows: rows.map((row) => rowOf(row.split(" "))) };
}

const seenBy = (name, table, all = SWITCHES) => lldpCables([{ device: name, tables: [table] }], all);
const linksOf = (cables, devices = SWITCHES) => findLinks(new Set([devices[0].name]), devices, new Set(), cables);
const texts = (links) => links.map(({ kind, near, far }) => `${kind} ${near.port.name} ${far.name} ${far.port.name}`);

/** The problems if the first device gets the facts `after`. */
function problems(devices, after, cables, tables = []) {
  const [{ name, facts }] = devices;
  return linkProblems({
    changes: new Map([[name, { device: name, before: facts, after, tables }]]),
    links: linksOf(cables, devices),
    devices: new Map(devices.map((each) => [each.name, each])),
    stated: [],
    isPerDevice: false,
  });
}

describe("LLDP", () => {
  test("links abbreviated ports of a neighbor that has a domain, and the members of a LAG count as the LAG", () => {
    const table = lldp("Gi0/1 SW2.example.net Et1", "Gi0/2 sw2 Ethernet2", "Gi0/3 sw2 Ethernet3");
    expect(texts(linksOf(seenBy("sw1", table)))).toEqual([
      "cable GigabitEthernet0/1 sw2 Ethernet1",
      "cable Port-channel1 sw2 Port-Channel7",
    ]);
  });

  test("of the far end is enough", () => {
    expect(texts(linksOf(seenBy("sw2", lldp("Et1 sw1 Gi0/1"))))).toEqual(["cable GigabitEthernet0/1 sw2 Ethernet1"]);
  });

  test.each([
    ["an unmanaged neighbor", ["Gi0/1 phone Et1"]],
    ["a port ID that is no name", ["Gi0/1 sw2 001c.7300.0001"]],
    ["two neighbors on one port", ["Gi0/1 sw2 Et1", "Gi0/1 phone 1"]],
    ["one far port behind two ports", ["Gi0/1 sw2 Et1", "Gi0/2 sw2 Et1"]],
    ["a management port", ["Gi0/1 sw2 Management1"]],
  ])("with %s gives no link", (_, rows) => {
    expect(linksOf(seenBy("sw1", lldp(...rows)))).toEqual([]);
  });

  test("may cut a name, which must then fit one device", () => {
    const far = (...names) => seenBy("sw1", lldp("Gi0/1 amsterdam-access-swi Et1"), names.map(device));
    expect(far("amsterdam-access-switch1")).toMatchObject([{ far: { device: "amsterdam-access-switch1" } }]);
    expect(far("amsterdam-access-switch1", "amsterdam-access-switch2")).toEqual([]);
  });
});

describe("NetBox", () => {
  const synced = (id, name, port, peer, more = {}) => {
    const [peerDevice, peerPort] = peer.split(" ");
    const cabled = { name: port, cable_path: "connected", peers: [{ device: peerDevice, name: peerPort }], ...more };
    return { id, name: id, variables: { netbox_device: { name }, netbox_interfaces: [cabled] } };
  };
  const near = synced("sw1", "Switch 1", "GigabitEthernet0/1", "Switch2 Ethernet1");
  const back = { peers: [{ device: "Switch 1", name: "GigabitEthernet0/1" }] };
  const far = synced("sw2", "Switch2", "Ethernet1", "", back);
  const cablesWith = (...others) => netboxCables([near], [near, ...others]);

  test("links the devices that name each other", () => {
    const namesake = synced("sw9", "Switch2", "Ethernet1", "other Ethernet1");
    expect(texts(linksOf(cablesWith(far, namesake)))).toEqual(["cable GigabitEthernet0/1 sw2 Ethernet1"]);
    expect(cablesWith(far, { ...far, id: "sw9" })).toEqual([]);
  });

  test.each([{ cable_path: "inactive" }, { mgmt_only: true }])("gives no link to a port with %j", (more) => {
    expect(cablesWith(synced("sw2", "Switch2", "Ethernet1", "", { ...back, ...more }))).toEqual([]);
  });

  test("gives no link if LLDP shows another far end", () => {
    expect(linksOf([...cablesWith(far), ...seenBy("sw1", lldp("Gi0/1 sw2 Et2"))])).toEqual([]);
  });
});

describe("between switches", () => {
  const cables = seenBy("sw1", lldp("Gi0/1 sw2 Et1", "Gi0/2 sw2 Et2"));
  const edited = (old, now, known = cables) => problems(SWITCHES, ios(SW1.replaceAll(old, now)), known);
  const LAG = "Port-channel1\n";

  test.each([
    ["10,20", "10", "sw1 GigabitEthernet0/1 would not carry VLAN 20, which sw2 Ethernet1 carries"],
    ["10,20", "10,20,30-32", "sw2 Ethernet1 would not carry VLANs 30-32, which sw1 GigabitEthernet0/1 carries"],
    [
      LAG,
      `${LAG} switchport trunk allowed vlan 10\n`,
      "sw1 Port-channel1 would not carry VLANs 2-9,11-4094, which sw2 Port-Channel7 carries",
    ],
    [
      LAG,
      `${LAG} switchport trunk native vlan 99\n`,
      "sw1 Port-channel1 would have the native VLAN 99, but sw2 Port-Channel7 has 1",
    ],
  ])("%j to %j gives a warning", (old, now, problem) => {
    expect(edited(old, now)).toEqual([{ problem }]);
  });

  test("all VLANs at one end give none", () => {
    expect(edited(" switchport trunk allowed vlan 10,20\n", "")).toEqual([]);
  });

  test("another LAG mode is refused only if LLDP shows the link", () => {
    const problem = expect.stringContaining("the LACP mode off, but sw2 Port-Channel7 has active");
    expect(edited("mode active", "mode on")).toEqual([{ problem, statement: "sw1:Port-channel1" }]);
    const documented = cables.map((cable) => ({ ...cable, isSeen: false }));
    expect(edited("mode active", "mode on", documented)).toEqual([{ problem }]);
  });
});

describe("on an unnumbered link", () => {
  const LEAF = `interface Ethernet1
   no switchport
   ip address unnumbered Loopback0
   ip ospf network point-to-point
interface Ethernet2
   no switchport
interface Loopback0
   ip address 192.0.2.1/32
router ospf 1
   network 192.0.2.1/32 area 0.0.0.0
router bgp 64501
   neighbor SPINE peer group
   neighbor interface Et1-2 peer-group SPINE remote-as 64500
`;
  const SPINE = `interface swp1
 ip address 192.0.2.2/32
 ip ospf area 0
 ip ospf network point-to-point
router ospf
router bgp 64500
 neighbor swp1 interface remote-as 64501
 neighbor swp2 interface remote-as external
`;
  const [leaf, spine] = [device("leaf", eos(LEAF)), device("spine", frr(SPINE))];
  const cables = seenBy("leaf", lldp("Et1 spine swp1", "Et2 spine swp2"), [leaf, spine]);
  const established = (name) => ({ name: "bgp", rows: [stateRow("bgp", { name, value: "established" })] });
  const ospf = (port) => ({ name: "ospf", rows: [stateRow("ospf", { name: "x", value: "full", interface: port })] });
  const refusal = (text, statement) => [{ problem: expect.stringContaining(text), statement }];

  test("the peers on both ports have a session, also on a port without configuration", () => {
    expect(texts(linksOf(cables, [leaf, spine])).filter((each) => each.startsWith("bgp"))).toEqual([
      "bgp Ethernet1 spine swp1",
      "bgp Ethernet2 spine swp2",
    ]);
  });

  test("another AS is refused on FRR and on EOS", () => {
    const onFrr = frr(SPINE.replace("remote-as 64501", "remote-as 64509"));
    expect(problems([spine, leaf], onFrr, cables, [established("swp1")])).toEqual(
      refusal("spine swp1 would expect AS 64509, but leaf Ethernet1 is in AS 64501", "spine:swp1"),
    );
    const onEos = eos(LEAF.replace("remote-as 64500", "remote-as 64509"));
    expect(problems([leaf, spine], onEos, cables.slice(0, 1), [established("fe80::1%Et1")])).toEqual(
      refusal("leaf Ethernet1 would expect AS 64509", "leaf:Ethernet1"),
    );
  });

  test("another OSPF area is refused, and an address outside the other end's subnet is not", () => {
    const edited = (old, now) => problems([leaf, spine], eos(LEAF.replace(old, now)), cables, [ospf("Ethernet1")]);
    expect(edited("area 0.0.0.0", "area 0.0.0.1")).toEqual(refusal("OSPF area 0.0.0.1", "leaf:Ethernet1"));
    expect(edited("unnumbered Loopback0", "192.0.2.9/32\n   ip ospf area 0.0.0.0")).toEqual([]);
  });

  test("a peer whose far end is unknown gets a warning", () => {
    const after = frr(SPINE.replace("remote-as 64501", "remote-as 64509"));
    expect(problems([spine], after, [], [established("swp1")])).toEqual([
      { problem: expect.stringContaining("The far end is no known device, so the BGP session breaks") },
    ]);
  });
});
