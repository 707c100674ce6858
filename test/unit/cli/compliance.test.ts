import { expect, test } from "vitest";
import { linesReader } from "../../../analysis/query/lines-reader.ts";
import { itemsOf } from "../../../codec/items.ts";
import { withoutPauses } from "../../../model/steps.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { readServiceDocuments } from "../../../services/documents/documents.ts";

const ios = await cliModel("cisco-ios-cli");
const CONFIG = `no service password-encryption
vlan 10,20
interface Vlan10
 shutdown
interface Port-channel1
 switchport trunk allowed vlan 10
 switchport trunk allowed vlan add 30
interface GigabitEthernet1
 switchport mode trunk
router ospf 1
 passive-interface default
snmp-server community word RO
banner motd ^Ckeep out^C`;
const frr = await cliModel("frr");

/** As a required and as a forbidden line. */
function results(model, config, lines) {
  const items = itemsOf(model.read(config)).map((item) => ({ item }));
  return [false, true].map((forbidden) => {
    const { nodes, gaps } = withoutPauses(linesReader({ lines, forbidden }, model).read({ items }));
    return nodes.some(({ value }) => value !== true) ? "fail" : gaps.length > 0 ? "unknown" : "pass";
  });
}

test.for([
  ["interface Port*\n no shutdown", "pass", "fail"],
  ["interface *\n shutdown", "fail", "fail"],
  ["line vty 0 4\n transport input ssh", "fail", "pass"],
  ["interface Port*\n switchport trunk allowed vlan add 30", "pass", "fail"],
  ["interface Port*\n switchport trunk allowed vlan 20", "fail", "pass"],
  ["interface Gig*\n switchport trunk allowed vlan add 666", "pass", "fail"],
  ["interface Vlan*\n switchport trunk allowed vlan 666", "fail", "pass"],
  ["vlan 10,20", "pass", "fail"],
  ["no service password*", "fail", "fail"],
  ["banner motd ^C*out^C", "pass", "fail"],
  ["router ospf 1\n no passive-interface Vlan10", "fail", "pass"],
  ["snmp-server community *", "pass", "fail"],
  ["snmp-server community * RO", "pass", "fail"],
  ["snmp-server community * RW*", "fail", "pass"],
  ["snmp-server community public *", "unknown", "unknown"],
])("%j: %s if required, %s if forbidden", ([lines, ...expected]) => {
  expect(results(ios, CONFIG, lines)).toEqual(expected);
});

test.for([
  [{ lines: "interface *\n shutdown", having: "switchport mode trunk" }, ["interface GigabitEthernet1 > shutdown"]],
  [{ lines: "interface *\n description *", having: "shutdown" }, ["interface Vlan10 > description *"]],
  [{ lines: "interface *\n shutdown", having: "shutdown\nswitchport mode trunk" }, []],
  [{ lines: "interface *\n shutdown", forbidden: true, having: "switchport mode trunk" }, []],
  [{ lines: "hostname *", having: "shutdown" }, ["hostname *"]],
  [{ lines: "interface *", forbidden: true, having: "shutdown" }, ["interface Vlan10"]],
  [{ lines: "snmp-server community *", forbidden: true, having: "shutdown" }, ["snmp-server community (secret) RO"]],
  [{ lines: "vlan 10", noOther: "vlan *" }, ["vlan 20"]],
  [{ lines: "interface Vlan10\n shutdown\ninterface Gig*", noOther: "interface *" }, ["interface Port-channel1"]],
  [
    { lines: "snmp-server community * RW", noOther: "snmp-server community *" },
    ["snmp-server community * RW", "snmp-server community (secret) RO"],
  ],
])("having narrows a rule, and noOther forbids the rest: %j", ([subject, expected]) => {
  const items = itemsOf(ios.read(CONFIG)).map((item) => ({ item }));
  const { nodes, gaps } = withoutPauses(linesReader({ forbidden: false, ...subject }, ios).read({ items }));
  expect([nodes.flatMap(({ path, value }) => (value === true ? [] : path)), gaps]).toEqual([expected, []]);
});

test("a line that may be the required one is unknown, not forbidden by noOther", () => {
  const subject = { lines: "snmp-server community word *", forbidden: false, noOther: "snmp-server community *" };
  const items = itemsOf(ios.read(CONFIG)).map((item) => ({ item }));
  const { nodes, gaps } = withoutPauses(linesReader(subject, ios).read({ items }));
  expect([nodes, gaps.length]).toEqual([[], 2]);
});

test.for([
  ["ip route 10.4.0.0 255.255.0.0 null0", "pass", "fail"],
  ["router ospf\n passive-interface e1", "pass", "fail"],
  ["int e*\nip ospf pass", "pass", "fail"],
  ["router bgp *\n bgp ebgp-requires-policy", "pass", "fail"],
  ["router bgp *\n neighbor 192.0.2.1 activate", "pass", "fail"],
  ["router bgp *\n neighbor 192.0.2.2 activate", "fail", "pass"],
])("other spellings and defaults count in %j: %s if required, %s if forbidden", ([lines, ...expected]) => {
  const config =
    "ip route 10.4.0.0/16 Null0\ninterface e1\n ip ospf passive\nrouter bgp 1\n neighbor 192.0.2.1 remote-as 2";
  expect(results(frr, config, lines)).toEqual(expected);
});

const NEIGHBORS = `router bgp 1
 neighbor G peer-group
 neighbor G remote-as 2
 neighbor G shutdown
 neighbor 192.0.2.1 peer-group G
 neighbor 192.0.2.2 remote-as 3
 neighbor 192.0.2.2 shutdown message work
 neighbor 192.0.2.3 remote-as 3
 address-family ipv4 unicast
  no neighbor G send-community
  no neighbor 192.0.2.3 send-community all`;

test.for([
  ["no neighbor 192.0.2.1 shutdown", "pass", "fail"],
  ["no neighbor G shutdown", "fail", "pass"],
  ["no neighbor 192.0.2.2 shutdown", "fail", "pass"],
  ["address-family ipv6 unicast\n  neighbor 192.0.2.1 send-community", "pass", "fail"],
  ["address-family ipv6 unicast\n  neighbor 192.0.2.1 send-community all", "pass", "fail"],
  ["address-family ipv6 unicast\n  neighbor 192.0.2.9 send-community", "fail", "pass"],
  ["neighbor G send-community", "fail", "pass"],
  ["neighbor 192.0.2.1 send-community", "fail", "pass"],
  ["neighbor 192.0.2.2 send-community", "pass", "fail"],
  ["neighbor 192.0.2.3 send-community", "fail", "pass"],
])("a neighbor's default %j: %s if required, %s if forbidden", ([lines, ...expected]) => {
  for (const block of ["router bgp 1", "router bgp *"])
    expect(results(frr, NEIGHBORS, `${block}\n ${lines}`)).toEqual(expected);
});

test.for([
  ["access-list B seq 20 deny any", "access-list * deny any"],
  ["ip prefix-list A seq 20 permit 0.0.0.0/0 le 32", "ip prefix-list * permit 0.0.0.0/0 le 32"],
])("%j matches %j, whose wildcard covers several words", ([config, lines]) => {
  expect(results(frr, config, lines)).toEqual(["pass", "fail"]);
});

test.for([
  ["log syslog debugging", "log syslog debugging\nlog syslog info"],
  ["route-map M permit 1\n set community 1:1", "route-map M permit 1\n set community 1:1\n set community 3:3 2:2"],
])("%j stays forbidden if the rule also forbids another value", ([config, lines]) => {
  expect(results(frr, config, lines)[1]).toBe("fail");
});

test.for([
  ["hunter2", "error"],
  ["*", "ok"],
])("a rule with the password %s: %s", ([word, kind]) => {
  const rule = { kind: "compliance", name: "r", devices: "*", lines: `router bgp *\n neighbor * password ${word}` };
  expect(readServiceDocuments("r.json", JSON.stringify(rule)).kind).toBe(kind);
});

test.for([
  ["config system admin\n edit *\n  set vdom root", "pass", "fail"],
  ["config system admin\nedit *\nset vdom other\nnext\nend", "fail", "pass"],
  ["config system admin\n edit *\n  set password ENC a", "unknown", "unknown"],
])("a rule may leave out the ends of its blocks: %j", async ([lines, ...expected]) => {
  const config = "config system admin\n edit a\n  set vdom root\n  set password ENC b\n next\nend";
  expect(results(await cliModel("fortinet-fortios-cli"), config, lines)).toEqual(expected);
});

test("a rule for every interface passes the port defaults of EOS by", async () => {
  const eos = await cliModel("arista-eos-cli");
  const config = "interface defaults\n mtu 9100\ninterface Ethernet1\n description uplink";
  expect(results(eos, config, "interface *\n description *")[0]).toBe("pass");
  expect(results(eos, config, "interface defaults\n mtu 9100")[0]).toBe("pass");
});
