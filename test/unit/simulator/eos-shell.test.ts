/** Behaviours of the simulated EOS shells that follow recordings. */
import { expect, test } from "vitest";
import { ShellDevice } from "../../../simulator/shell/shell-device.ts";
import { ShellSession } from "../../../simulator/shell/shell-session.ts";

/** Types commands, separated by semicolons, into a blank switch. Returns the last reply and the configuration in the same form. */
function enter(lines, release = "eos-4.35") {
  const device = new ShellDevice("eos", "", { release });
  const session = new ShellSession(device, "lab", undefined);
  const replies = `configure;${lines}`.split(";").map((line) => session.run(line));
  const printed = device.text().match(/\w.*/gu) ?? [];
  return { reply: replies.at(-1), config: printed.join(";") };
}

test.for([
  "interface Vlan5;mtu 1500",
  "no username admin",
  "ip route 10.0.0.0/8 Null0 2;ip route 10.0.0.0/8 Null0 3",
  "logging synchronous",
  "no aaa authorization config-commands",
  "ntp server vrf A clock",
  "ntp serve ip access-group A in",
  "switchport default mode routed;interface Port-Channel1;switchport",
  "router ospf 1;max-lsa 12000;area 0.0.0.1 nssa default-information-originate;area 0.0.0.1 nssa no-summary",
])("%s is printed as typed", (lines) => {
  expect(enter(lines).config).toBe(lines);
});

test.for([
  ["ntp server vrf A clock key 2 iburst prefer", "ntp server vrf A clock prefer iburst key 2"],
  ["logging host a 514", "logging host a"],
  ["logging host a protocol tcp", "logging host a 514 protocol tcp", "eos-4.28"],
  ["logging trap 6;radius-server timeout 5;no logging synchronous", ""],
  ["int po1;no switchport;switchport", "interface Port-Channel1"],
  ["no username admin;username admin nopassword", "username admin nopassword"],
  ["router ospf 1;max-lsa 50;no max-lsa", "router ospf 1;max-lsa 12000"],
  ["router bgp 1;distance bgp 9;neighbor A allowas-in", "router bgp 1;distance bgp 9 9 9;neighbor A allowas-in 3"],
  [
    "router bgp 1;neighbor 192.0.2.1 prefix-list A in",
    "router bgp 1;address-family ipv4;neighbor 192.0.2.1 prefix-list A in",
  ],
])("%s is printed in another form", ([lines, printed, release]) => {
  expect(enter(lines, release).config).toBe(printed);
});

test.for([
  ["int vl5;ip address 192.0.2.1/24;int vl6;ip address 192.0.2.130/25", "% Subnet 192.0.2.128 overlaps"],
  ["int vl5;ip address 192.0.2.1/24;no ip address 192.0.2.2/24", "does not match primary address 192.0.2.1/24"],
  ["int et99", "! Interface does not exist"],
  ["int et99", "% Invalid input", "eos-4.28"],
  ["configure session a;commit timer 00:01:00;configure session a abort", "Commit timer canceled"],
])("%s is answered with %s", ([lines, reply, release]) => {
  expect(enter(lines, release).reply).toContain(reply);
});
