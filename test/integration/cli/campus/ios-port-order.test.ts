import { expect, test } from "vitest";
import { withReferenceEffects } from "../../../../services/references/reference-effects.ts";
import { runTicket } from "../../../support/cli/campus.ts";
import { cliModel } from "../../../support/cli/dialects.ts";

const ios = await cliModel("cisco-ios-cli");
const SWITCH = `version 15.2
hostname sw
vtp mode transparent
vlan 10
interface Port-channel1
interface GigabitEthernet1/0/1
 switchport access vlan 10
interface GigabitEthernet1/0/2
 channel-group 1 mode active
`;

test.for([
  ["g1/0/1", " no switchport access vlan"],
  ["g1/0/2", " no channel-group"],
])("%s is shut down before%s", async ([port, removal]) => {
  const { commands } = await runTicket("ios-15", SWITCH, `int ${port}\n shut\n${removal}`);
  expect(commands.slice(1, -1)).toEqual([" shutdown", removal]);
});

test.for(["standby", "vrrp", "glbp"])("a %s group has its key before it starts", (kind) => {
  const after = `interface Vlan5\n ${kind} 5 ip 10.0.5.1\n ${kind} 5 authentication md5 key-string Lab1`;
  expect(ios.plan("interface Vlan5", after).value.commands.at(-2)).toBe(` ${kind} 5 ip 10.0.5.1`);
});

test("snooping without a trusted port names the missing line", () => {
  const trees = { before: ios.read(SWITCH), after: ios.read(`${SWITCH}ip dhcp snooping`) };
  expect(withReferenceEffects([], [], { trees }).map(({ message }) => message)).toEqual([
    'no interface has "ip dhcp snooping trust", which is needed by "ip dhcp snooping"',
  ]);
});
