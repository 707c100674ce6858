import { expect, test } from "vitest";
import { deletedPrefixes } from "../../../../analysis/health/deleted-prefixes.ts";
import { cliModel } from "../../../support/cli/dialects.ts";

const [IOS, EOS] = ["cisco-ios-cli", "arista-eos-cli"];

test.each([
  [IOS, "ip route vrf red 198.51.100.0 255.255.255.0 192.0.2.1", "", ["198.51.100.0/24@red"]],
  [
    IOS,
    "interface Vlan10\n ip address 192.0.2.5 255.255.255.252",
    "interface Vlan10",
    ["192.0.2.4/30", "192.0.2.5/32"],
  ],
  [IOS, "ipv6 route 2001:DB8:1::/48 2001:DB8::1", "", ["2001:db8:1::/48@default"]],
  [EOS, "ip route 198.51.100.0/24 192.0.2.1", "ip route 198.51.100.0/24 192.0.2.2", []],
  [
    EOS,
    "interface Vlan10\n   ip address 192.0.2.5/30",
    "interface Vlan10\n   ip address 192.0.2.6/30",
    ["192.0.2.5/32"],
  ],
  [IOS, "interface Vlan10\n ip address 192.0.2.5 255.255.255.252", "", ["192.0.2.4/30", "192.0.2.5/32"]],
  [IOS, "interface Vlan10\n standby 1 ip 192.0.2.1", "interface Vlan10", []],
  [
    IOS,
    "interface Serial0/0/0\n ip address 192.0.2.1 255.255.255.252",
    "interface Serial0/0/0\ninterface Serial0/0/0.100 point-to-point\n ip address 192.0.2.1 255.255.255.252",
    [],
  ],
  [IOS, "ip default-gateway 192.0.2.1", "", []],
  [EOS, "ip route 0.0.0.0/0 192.0.2.1\nip route 0.0.0.0/0 192.0.2.2", "ip route 0.0.0.0/0 192.0.2.2", []],
  [EOS, "interface Vlan10\n   ip address virtual 192.0.2.1/24", "interface Vlan10", ["192.0.2.0/24", "192.0.2.1/32"]],
  ["frr", "ip route 198.51.100.0/24 192.0.2.1 table 10", "", []],
  ["frr", "vrf red\n ip route 198.51.100.0/24 blackhole\nexit-vrf", "", ["198.51.100.0/24@red"]],
  ["frr", "interface eth0\n ipv6 address 2001:db8::1/64\nexit", "", ["2001:db8::/64", "2001:db8::1/128"]],
])("on %s, the change from %j to %j deletes %j", async (name, before, after, expected) => {
  const { profile, schema, read } = await cliModel(name);
  expect(deletedPrefixes({ profile, schema, before: read(before), after: read(after) })).toEqual(expected);
});
