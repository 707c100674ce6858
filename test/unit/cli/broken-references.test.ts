/** The statements that the broken references of a plan need. */
import { expect, test } from "vitest";
import { expectedLossLines } from "../../../plan/review/header-review.ts";
import { brokenReferences, unstatedBreaks } from "../../../plan/state/broken-references.ts";
import { isStatement } from "../../../plan/state/stated-losses.ts";
import { refuseUnstatedLosses } from "../../../server/delivery/plans/planning/unstated-losses.ts";
import { changeReader } from "../../../services/resources/read-change.ts";
import { cliModel } from "../../support/cli/dialects.ts";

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

test("the refusal of a source's plan can name a command that takes the statement", () => {
  const submission = { kind: "put", document: "", statingCommand: "tenure service refresh" };
  const request = { options: {}, submission } as Parameters<typeof refuseUnstatedLosses>[0];
  const refuse = () => refuseUnstatedLosses(request, [{ problem: "r1: in use", statements: ["VLAN-30"] }]);
  expect(refuse).toThrow(/intended, run: tenure service refresh --expect-loss VLAN-30$/u);
});
