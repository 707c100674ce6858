/** A plan that makes the working ends of a link disagree needs a statement. Every other mismatch is a warning. */
import { describe, expect, test } from "vitest";
import { linkProblems } from "../../../../analysis/links/broken-links.ts";
import { findLinks } from "../../../../analysis/links/find-links.ts";
import { mayBreakLinks, shutPorts, touchesLinks } from "../../../../analysis/links/link-change.ts";
import { stateRow } from "../../../../plan/state/tables.ts";
import { lineFacts } from "../../../support/link-facts.ts";

const factsOf = await lineFacts("frr");

const router = (own, other) => `interface e1
 ip address 10.0.0.${own}/30
 ip ospf area 0
 ip ospf authentication message-digest
 ip ospf message-digest-key 1 md5 first
 ip router isis core
interface lo
 ip address 192.0.2.${own}/32
router ospf
router isis core
 net 49.000${own}.0000.0000.000${own}.00
router bgp 6450${own}
 neighbor 10.0.0.${other} remote-as 6450${other}
 neighbor 10.0.0.${other} password first
 address-family ipv6 unicast
  neighbor 10.0.0.${other} activate
`;
const CONFIGS = { r1: router(1, 2), r2: router(2, 1) };
const WORKING = [
  { name: "bgp", rows: ["10.0.0.1", "10.0.0.2"].map((name) => stateRow("bgp", { name, value: "established" })) },
  { name: "ospf", rows: [stateRow("ospf", { name: "192.0.2.2", value: "full", interface: "e1" })] },
  { name: "isis", rows: [stateRow("isis", { name: "r2", value: "up", interface: "e1" })] },
];

const onPort = (line) => (config) => config.replace("interface lo", ` ${line}\ninterface lo`);
const replacing = (old, now) => (config) => config.replaceAll(old, now);
const OTHER_AREA = replacing("area 0", "area 1");

/** `edits` are by device. State is read only where planning reads it. */
function problems(edits, { configs = CONFIGS, tables = WORKING, stated = [], isPerDevice = false } = {}) {
  const devices = Object.entries(configs).map(([name, config]) => ({ device: name, name, facts: factsOf(config) }));
  const changes = new Map(
    Object.entries(edits).map(([device, edit]) => {
      const facts = { before: factsOf(configs[device]), after: factsOf(edit(configs[device])) };
      const isRead = mayBreakLinks(facts) || shutPorts(facts).length > 0;
      return [device, { device, ...facts, tables: isRead ? tables : [] }];
    }),
  );
  const links = findLinks(new Set(changes.keys()), devices);
  return linkProblems({
    changes,
    links,
    devices: new Map(devices.map((each) => [each.name, each])),
    stated,
    isPerDevice,
  });
}

const refusal = (text, statement) => ({ problem: expect.stringContaining(text), statement });
const warning = (text) => ({ problem: expect.stringContaining(text) });

test.each([
  ["the address 10.0.0.5/30, but r2 e1 has 10.0.0.2/30", replacing("10.0.0.1/30", "10.0.0.5/30")],
  ["would both have the address 10.0.0.2", replacing("10.0.0.1/30", "10.0.0.2/30")],
  ["the address 10.0.0.1/29, but r2 e1 has 10.0.0.2/30. The OSPF adjacency", replacing("1/30", "1/29")],
  ["OSPF area 0.0.0.1, but r2 e1 has 0.0.0.0", OTHER_AREA],
  ["the OSPF hello interval 2, but r2 e1 has 10", onPort("ip ospf hello-interval 2")],
  ["the OSPF dead interval 20, but r2 e1 has 40", onPort("ip ospf dead-interval 20")],
  ["the OSPF network type point-to-point, but r2 e1 has broadcast", onPort("ip ospf network point-to-point")],
  ["the OSPF authentication none, but r2 e1 has md5", replacing(" ip ospf authentication message-digest\n", "")],
  ["another key for OSPF, but r2 e1 keeps its own", replacing("md5 first", "md5 second")],
  ["the key for OSPF 2, but r2 e1 has 1", replacing("key 1", "key 2")],
  ["IS-IS area 49.0001, but r2 e1 has 49.0002", onPort("isis circuit-type level-1")],
  ["the IS-IS network type point-to-point", onPort("isis network point-to-point")],
  ["a password for IS-IS, but r2 e1 has none", onPort("isis password md5 first")],
])("one end of a link: %s", (text, edit) => {
  expect(problems({ r1: edit })).toEqual([refusal(text, "r1:e1")]);
});

test.each([
  ["r1 would expect AS 64509, but r2 is in AS 64502", replacing("remote-as 64502", "remote-as 64509")],
  ["r2 would expect AS 64501, but r1 is in AS 64509", replacing("bgp 64501", "bgp 64509")],
  ["r1 would expect AS 64501, but r2 is in AS 64502", replacing("remote-as 64502", "remote-as internal")],
  ["r1 would have no BGP password, but r2 has one", replacing(" neighbor 10.0.0.2 password first\n", "")],
  ["r1 would get another BGP password", replacing("password first", "password second")],
  ["r1 would drop the address family ipv6, but r2 keeps it", replacing("  neighbor 10.0.0.2 activate\n", "")],
])("one end of a session: %s", (text, edit) => {
  expect(problems({ r1: edit })).toEqual([refusal(text, "10.0.0.2")]);
});

test.each([
  ["a cost", onPort("ip ospf cost 5")],
  ["a second address", onPort("ip address 10.0.9.1/30")],
  ["a second key", onPort("ip ospf message-digest-key 2 md5 second")],
  ["a level that both have", onPort("isis circuit-type level-2-only")],
  ["the removal of a peer", (config) => config.slice(0, config.indexOf(" neighbor"))],
  ["any external AS", replacing("remote-as 64502", "remote-as external")],
])("%s is no mismatch", (_, edit) => {
  expect(problems({ r1: edit })).toEqual([]);
});

test("a port that becomes passive at one end is a mismatch", () => {
  const [{ problem }] = problems({ r1: onPort("ip ospf passive") });
  expect(problem).toContain("r1 e1 would no longer send hellos of OSPF, but r2 e1 expects them");
});

test("a shutdown is no mismatch, and names the neighbors of its port", () => {
  const shut = (tables) => problems({ r1: onPort("shutdown") }, { tables });
  expect(shut(WORKING)).toEqual([
    { problem: "r1 e1 is shut down; it has the OSPF neighbor 192.0.2.2, and it has the IS-IS neighbor r2" },
  ]);
  expect(shut([{ name: "isis", rows: [] }])).toEqual([
    { problem: "r1 e1 is shut down; its OSPF neighbors could not be read" },
  ]);
  expect(shut(WORKING.map(({ name }) => ({ name, rows: [] })))).toEqual([]);
});

test("the keys of a key chain count for the ports that refer to it", () => {
  const withChain = (config) =>
    `key chain K\n key 1\n  key-string first\n${config.replace("authentication message-digest", "authentication key-chain K")}`;
  const configs = { r1: withChain(CONFIGS.r1), r2: withChain(CONFIGS.r2) };
  expect(problems({ r1: replacing("key-string first", "key-string second") }, { configs })).toEqual([
    refusal("another key for OSPF, but r2 e1 keeps its own", "r1:e1"),
  ]);
  expect(problems({ r1: replacing("chain K", "chain L") }, { configs })).toEqual([]);
});

test("a mismatch that exists already is not the plan's", () => {
  const configs = { ...CONFIGS, r2: replacing("area 0", "area 2")(CONFIGS.r2) };
  expect(problems({ r1: OTHER_AREA }, { configs })).toEqual([]);
});

describe("both ends in one plan", () => {
  const both = { r1: OTHER_AREA, r2: OTHER_AREA };

  test("agree", () => {
    expect(problems(both)).toEqual([]);
    const renumbered = replacing("10.0.0.", "10.0.7.");
    expect(problems({ r1: renumbered, r2: renumbered })).toEqual([]);
  });

  test("must renumber their peers too", () => {
    const renumbered = replacing("address 10.0.0.", "address 10.0.7.");
    expect(problems({ r1: renumbered, r2: renumbered })).toEqual([
      refusal("r1 would no longer have the address 10.0.0.1, with which r2 peers", "10.0.0.2"),
    ]);
  });

  test("must share a transaction", () => {
    expect(problems(both, { isPerDevice: true })).toEqual([refusal("between the two changes", "r1:e1")]);
  });

  test("may be parted if each change works alone", () => {
    const key = onPort("ip ospf message-digest-key 2 md5 second");
    expect(problems({ r1: key, r2: key }, { isPerDevice: true })).toEqual([]);
  });
});

test.each(["e1", "r1:e1", "r2:e1", "10.0.0.0/30", "10.0.0.2"])("the statement %s leaves a warning", (statement) => {
  expect(problems({ r1: OTHER_AREA }, { stated: [statement] })).toEqual([warning("OSPF area")]);
});

test("a statement about something else does not", () => {
  expect(problems({ r1: OTHER_AREA }, { stated: ["r3:e1", "10.0.0.0/24", "e2"] })).toEqual([
    refusal("OSPF area", "r1:e1"),
  ]);
});

test.each([
  ["is down", [{ name: "ospf", rows: [] }, WORKING[0]]],
  ["was not read", []],
])("an adjacency that %s gets a warning", (_, tables) => {
  expect(problems({ r1: OTHER_AREA }, { tables })).toEqual([warning("State does not show that it works now")]);
});

test("so does a far end that is not managed, once for each protocol that works", () => {
  const configs = { r1: CONFIGS.r1 };
  expect(problems({ r1: (config) => replacing("bgp 64501", "bgp 64509")(OTHER_AREA(config)) }, { configs })).toEqual([
    warning("but its neighbor has 0.0.0.0. The far end is no known device, so the OSPF adjacency breaks"),
    warning("its peer 10.0.0.2 would expect AS 64501, but r1 is in AS 64509. The far end is no known device"),
  ]);
  expect(problems({ r1: OTHER_AREA }, { configs, tables: [{ name: "ospf", rows: [] }] })).toEqual([]);
});

test("and an address that another device has", () => {
  expect(problems({ r1: replacing("192.0.2.1/32", "192.0.2.2/32") })).toEqual([
    { problem: "r1 lo would get the address 192.0.2.2, which r2 lo has too" },
  ]);
});

describe("on EOS", async () => {
  const eos = await lineFacts("eos");
  const config = (own, other) => `interface Ethernet1
   channel-group 1 mode active
interface Port-Channel1
   no switchport
   ip address 10.0.0.${own}/30
   ip ospf area 0.0.0.1
router ospf 1
router bgp 64500
   neighbor 10.0.0.${other} remote-as 64500
   neighbor 10.0.0.${other} password 7 Zmlyc3Q=
`;
  const edited = (old, now) => {
    const [r1, r2] = [1, 2].map((own) => ({ device: `r${own}`, name: `r${own}`, facts: eos(config(own, 3 - own)) }));
    const neighbor = stateRow("ospf", { name: "192.0.2.2", value: "full", interface: "Port-Channel1" });
    const tables = [WORKING[0], { name: "ospf", rows: [neighbor] }];
    const change = { device: "r1", before: r1.facts, after: eos(config(1, 2).replace(old, now)), tables };
    const devices = new Map([r1, r2].map((each) => [each.name, each]));
    const links = findLinks(new Set(["r1"]), [r1, r2]);
    return linkProblems({ changes: new Map([["r1", change]]), links, devices, stated: [], isPerDevice: false });
  };

  test.each([
    ["the LACP mode off, but r2 Port-Channel1 has active", "mode active", "mode on"],
    ["the MTU 9000, but r2 Port-Channel1 has 1500", "   no switchport", "   mtu 9000\n   no switchport"],
    ["the OSPF area type stub", "router bgp", "   area 0.0.0.1 stub\nrouter bgp"],
  ])("%s", (text, old, now) => {
    expect(edited(old, now)).toEqual([refusal(text, "r1:Port-Channel1")]);
  });

  test("another ciphertext may be the same password", () => {
    expect(edited("Zmlyc3Q=", "b3RoZXI=")).toEqual([warning("unless the secrets are the same")]);
  });
});

test.each([
  ["interfaces/interface/config/description", false],
  ["router-bgp/neighbor/description", false],
  ["system/ntp/servers/server/config/address", false],
  ["interface/switchport-access-vlan", false],
  ["interface/mtu", true],
  ["interface/ip-address", true],
  ["interface/switchport-trunk-allowed-vlan/id", true],
  ["key-chain/key/key-string", true],
  ["configuration/protocols/ospf/area", true],
])("facts are read for a change of %s: %s", (path, isRead) => {
  expect(touchesLinks([path.split("/").map((name) => ({ name }))])).toBe(isRead);
});
