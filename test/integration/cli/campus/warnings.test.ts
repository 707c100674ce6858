/** An ordinary ticket warns of its real risks, and of nothing else. */
import { expect, test } from "vitest";
import { managementOf } from "../../../../plan/section/management-access.ts";
import { changeReader } from "../../../../services/resources/read-change.ts";
import { EOS, runTicket } from "../../../support/cli/campus.ts";
import { cliModel } from "../../../support/cli/dialects.ts";
import { typedDevice } from "../../../support/cli/typed-device.ts";

const CONFIG = `username guest role network-operator secret sha512 $6$only$atest
spanning-tree mst configuration
   revision 3
   instance 1 vlan 10,20
vlan 10,20
vlan 4094
   trunk group PEER
aaa group server radius NAC
   server 192.0.2.41
   server 192.0.2.42
interface Ethernet1
   switchport mode trunk
interface Ethernet2
`;
const BUNDLE = "int po2\n switchport mode trunk\n switchport trunk allowed vlan 10";
const model = await cliModel("arista-eos-cli");
const tree = model.read(CONFIG);
const REGION = expect.stringContaining("the MST region changes");

test.for([
  [
    "int et1\n switchport mode access\n switchport access vlan 10",
    "Ethernet1 changes its mode from trunk to access",
    "Ethernet1 no longer carries any VLAN but 10",
  ],
  [`${BUNDLE}\nint et1\n channel-group 2 mode active`, "Ethernet1 no longer carries any VLAN but 10"],
  [`${BUNDLE}\nint et2\n channel-group 2 mode active`],
  ["spanning-tree mst configuration\n instance 2 vlan 20", REGION],
  ["no spanning-tree mst configuration", REGION],
  ["spanning-tree mst 1 priority 4096"],
])("the effects of %j", ([text, ...messages]) => {
  const device = typedDevice(model, CONFIG);
  device.load(text);
  const { effects } = changeReader(model.profile)(tree, model.read(device.text()));
  expect(effects.map(({ message }) => message)).toEqual(messages);
});

test("the first VLAN list restricts an existing trunk, but not a new one", async () => {
  const { warnings } = await runTicket(EOS[0], CONFIG, `${BUNDLE}\nint et1\n switchport trunk allowed vlan 20`);
  expect(warnings).toEqual([
    "interface Ethernet1: switchport trunk allowed vlan will be only 20, instead of the default (all)",
  ]);
});

test("a user of central AAA is reported only if the profile does not guard logins", () => {
  const findings = (profile) =>
    managementOf({ profile, access: { user: "remote" }, observed: { tree } }, tree).findings;
  const roles = { ...model.profile.roles, login: undefined };
  expect(findings(model.profile)).toEqual([]);
  expect(findings({ ...model.profile, roles })).toMatchObject([{ missing: ["user"] }]);
});

test("a revert restores a read-only user and the first RADIUS server", async () => {
  const { revert } = await runTicket(
    EOS[1],
    CONFIG,
    "no username guest\naaa group server radius NAC\n no server 192.0.2.41",
  );
  expect(revert).toContain("username guest role network-operator secret (secret)");
});

test.for([
  ["switchport mode access", 0],
  ["description may negotiate a trunk", 1],
])("an IOS port with %j becomes a trunk with %i warnings of its list", async ([line, count]) => {
  const text = "int gi1/0/1\n switchport mode trunk\n switchport trunk allowed vlan 10";
  const { warnings } = await runTicket("ios-xe-17", `interface GigabitEthernet1/0/1\n ${line}\n`, text);
  expect(warnings).toHaveLength(count);
});
