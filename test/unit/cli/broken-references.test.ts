/** The statements that the broken references of a plan need. */
import { expect, test } from "vitest";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { commandsBetween } from "../../../plan/cli/commands.ts";
import { expectedLossLines } from "../../../plan/review/header-review.ts";
import { brokenReferences, hiddenLosses, unstatedBreaks } from "../../../plan/state/broken-references.ts";
import { isStatement } from "../../../plan/state/stated-losses.ts";
import { refuseUnstatedLosses } from "../../../server/delivery/plans/planning/unstated-losses.ts";
import { changeReader } from "../../../services/resources/read-change.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { valueOf } from "../../support/results.ts";

const frr = await cliModel("frr");
const LIST = "ip prefix-list OWN seq 5 permit 10.0.0.0/8\n";
const CONFIG = `${LIST}route-map OUT permit 10
 match ip address prefix-list OWN
router bgp 64500
 neighbor 192.0.2.1 remote-as 64501
 address-family ipv4 unicast
  neighbor 192.0.2.1 route-map OUT out
`;

test.for([
  ["route-map-TYPO", CONFIG.replace("OUT out", "TYPO out")],
  ["ip-prefix-list-OWN", CONFIG.replace(LIST, "")],
])("the statement %s is needed, for all devices or for one", ([statement, after]) => {
  const breaks = brokenReferences(changeReader(frr.profile)(frr.read(CONFIG), frr.read(after)).effects);
  const devices = ["r1", "r2"].map((name) => ({ name, breaks }));
  expect(isStatement(statement)).toBe(true);
  expect(expectedLossLines([`r1:${statement}`])).toEqual([`Expected loss: r1:${statement}.`]);
  expect(unstatedBreaks(devices)).toEqual([{ problem: expect.stringMatching(/^r1, r2: /u), statements: [statement] }]);
  expect(unstatedBreaks(devices, [`r1:${statement}`])).toMatchObject([{ problem: expect.stringMatching(/^r2: /u) }]);
  expect(unstatedBreaks(devices, [statement])).toEqual([]);
});

const ios = await cliModel("cisco-ios-cli");
const eos = await cliModel("arista-eos-cli");

function statements({ profile, read }: typeof ios, before: string, after: string): readonly string[] {
  return brokenReferences(changeReader(profile)(read(before), read(after)).effects).map(({ statement }) => statement);
}

test.for([
  [30, "switchport mode trunk", []],
  [30, "switchport mode trunk\n switchport trunk allowed vlan 30", ["VLAN-30"]],
  [30, "switchport mode trunk\ninterface Ethernet2\n switchport access vlan 30", ["VLAN-30"]],
  [1, "switchport mode access", ["VLAN-1"]],
] as const)("the removal of VLAN %i beside %j needs the statements %j", ([vlan, lines, expected]) => {
  const ports = `interface Ethernet1\n ${lines}\n`;
  for (const model of [ios, eos])
    expect(statements(model, `vlan ${vlan}\n name old\n${ports}`, ports)).toEqual(expected);
});

test.for([
  ["ipv6 access-list COPP\n permit ipv6 any any\n", 0],
  ["mac access-list extended COPP\n permit any any\n", 0],
  ["", 1],
] as const)("a new class that matches a list by name, beside %j, needs %i statements", ([list, count]) => {
  expect(statements(ios, list, `${list}class-map match-all C\n match access-group name COPP\n`)).toHaveLength(count);
});

const ROUTED = "interface Ethernet1\n no switchport\n";
const PEER = "router bgp 64500\n neighbor 192.0.2.1 remote-as 64501\n";
const KEY = "ip ssh pubkey-chain\n username eve\n  key-hash ssh-rsa 00112233445566778899AABBCCDDEEFF\n";

test.for([
  ["key-chain-IGP", "key chain IGP\n key 1\n", `${ROUTED} ip ospf authentication key-chain IGP\n`],
  ["user-eve", "username eve privilege 15\n", KEY],
  ["policy-map-EDGE", "policy-map EDGE\n", `${ROUTED} service-policy input EDGE\n`],
  ["Loopback0", "interface Loopback0\n description BGP\n", `${PEER} neighbor 192.0.2.1 update-source Loopback0\n`],
])("an object in use is removed only with the statement %s", ([statement, object, user]) => {
  expect(statements(ios, object + user, user)).toEqual([statement]);
  expect(statements(ios, object + user, "")).toEqual([]);
});

test("a name whose words only resemble those of the removed object needs no statement", () => {
  const user = `${ROUTED} lldp network-policy-profile PHONES\n`;
  expect(statements(ios, `media-policy profile PHONES\n voice vlan 10\n${user}`, user)).toEqual([]);
});

test.for([
  ["access-list-NOC", ios, "ip access-list extended NOC\n", `${ROUTED} ip access-group NOC in\n`],
  ["access-list-NOC", eos, "ip access-list NOC\n", `${ROUTED} ip access-group NOC in\n`],
  ["access-list-10", ios, "access-list 10 permit any\n", "line vty 0 4\n access-class 10 in\n"],
  ["access-list-10", ios, "access-list 10 permit any\n", "ntp access-group peer 10\n"],
  ["access-list-10", ios, "access-list 10 permit any\n", "route-map M permit 10\n match ip address 10\n"],
  ["route-map-OUT", ios, "route-map OUT permit 10\n", `${PEER} neighbor 192.0.2.1 route-map OUT out\n`],
  ["ip-prefix-list-OWN", ios, LIST, `${PEER} neighbor 192.0.2.1 prefix-list OWN out\n`],
  ["ip-prefix-list-OWN", eos, LIST, `${PEER} neighbor 192.0.2.1 prefix-list OWN out\n`],
] as const)(
  "a new line that names a missing filter needs the statement %s (%#)",
  ([statement, model, filter, user]) => {
    expect(statements(model, "", user)).toEqual([statement]);
    expect(statements(model, "", filter + user)).toEqual([]);
    expect(statements(model, user, `hostname r1\n${user}`), "an earlier break").toEqual([]);
  },
);

test.for(["match as-path length <= 3", "match ip next-hop 192.0.2.1", "description uses route-map OLD"])(
  "%j names no filter",
  (line) => {
    expect(statements(eos, "", `route-map M permit 10\n ${line}\n`)).toEqual([]);
  },
);

test.for([
  ["alias exec srm show route-map all\n", ios],
  ['event manager applet A\n event none\n action 1.0 cli command "no route-map OLD"\n', ios],
  ["alias spl sh ip prefix-list summary\n", eos],
  ["ip access-list A\n 10 remark for route-map OLD\n", eos],
] as const)("a quoted command or a remark names no filter: %j", ([lines, model]) => {
  expect(statements(model, "", lines)).toEqual([]);
});

test("the refusal of a source's plan can name a command that takes the statement", () => {
  const submission = { kind: "put", document: "", statingCommand: "tenure service refresh" };
  const request = { options: {}, submission } as Parameters<typeof refuseUnstatedLosses>[0];
  const refuse = () => refuseUnstatedLosses(request, [{ problem: "r1: in use", statements: ["VLAN-30"] }]);
  expect(refuse).toThrow(/intended, run: tenure service refresh --expect-loss VLAN-30$/u);
});

function hiddenStatements({ schema, read }: typeof ios, before: string, after: string, stated?: string[]): string[] {
  const { warnings } = valueOf(commandsBetween(dialectOf(schema), read(before), read(after)));
  return unstatedBreaks([{ name: "r1", breaks: hiddenLosses(warnings) }], stated).flatMap((each) => each.statements);
}

test.for([
  ["server", "trunk", ["VLAN-30", "VLAN-40"]],
  ["server", "dynamic desirable", ["VLAN-30", "VLAN-40"]],
  ["server", "access", []],
  ["transparent", "trunk", []],
] as const)("deleting VLANs in VTP mode %s, with a port in mode %s, needs %j", ([vtp, mode, expected]) => {
  const rest = `vtp mode ${vtp}\ninterface GigabitEthernet0/1\n switchport mode ${mode}\n`;
  const before = `${rest}vlan 30\n name old\nvlan 40\n`;
  expect(hiddenStatements(ios, before, rest).sort()).toEqual(expected);
  expect(hiddenStatements(ios, before, rest, ["VLAN-30"])).toEqual(expected.slice(1));
  expect(hiddenStatements(ios, before, `${rest}vlan 30\nvlan 40\nvlan 50\n`), "no deletion").toEqual([]);
});

test.for([
  ["daemon-ospfd", "interface e1\n link-params\n  enable\nrouter ospf\n", " mpls-te on\n"],
  [
    "daemon-bgpd",
    "router bgp 64500\n address-family ipv4 unicast\n  aggregate-address 10.0.0.0/8\n",
    " no bgp network import-check\n",
  ],
])("a line that can crash FRR needs the statement %s", ([statement, config, line]) => {
  const before = `frr version 10.3\n${config}`;
  expect(hiddenStatements(frr, before, before + line)).toEqual([statement]);
  expect(hiddenStatements(frr, before, before + line, [statement])).toEqual([]);
  expect(expectedLossLines([statement])).toEqual([`Expected loss: ${statement}.`]);
});
