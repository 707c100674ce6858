/** The simulated IOS and EOS shells answer the commands of the state tables and of the prefixes. */
import { describe, expect, test } from "vitest";
import { loadProfile } from "../../../client/cli/offline/profile-file.ts";
import { collectTables } from "../../../plan/state/collect-tables.ts";
import { cliPrefixSource } from "../../../providers/cli/read-prefixes.ts";
import { cliTableSource } from "../../../providers/cli/read-tables.ts";
import { ShellDevice } from "../../../simulator/shell/shell-device.ts";
import { ShellSession } from "../../../simulator/shell/shell-session.ts";

const IOS = `ip routing
vrf definition red
 address-family ipv4
 address-family ipv6
interface Loopback0
 ip address 192.0.2.1 255.255.255.248
interface Loopback1
 vrf forwarding red
 ip address 192.0.2.9 255.255.255.248
ip route 198.51.100.0 255.255.255.0 192.0.2.2
ip route 198.51.100.0 255.255.255.0 Null0 250
router bgp 64500
 neighbor 192.0.2.2 remote-as 64500
 address-family ipv4 vrf red
  neighbor 192.0.2.10 remote-as 64501
`;

const EOS = `vrf instance red
interface Loopback0
 ip address 192.0.2.1/29
interface Loopback1
 vrf red
 ip address 192.0.2.9/29
ip routing
ip route 198.51.100.0/24 192.0.2.2
ip route 198.51.100.0/24 Null0 250
router bgp 64500
 neighbor 192.0.2.2 remote-as 64500
 vrf red
  neighbor 192.0.2.10 remote-as 64501
`;

const IPV4 = { family: "ipv4" };
const RED = { ...IPV4, vrf: "red" };

describe.for([
  ["ios", "cisco-ios-cli", IOS],
  ["eos", "arista-eos-cli", EOS],
])("%s", ([platform, profile, config]) => {
  /** With every BGP session established, which the simulator cannot do by itself. */
  async function sources(more = "") {
    const { shell } = await loadProfile(profile);
    const session = new ShellSession(new ShellDevice(platform, config + more), "lab", undefined);
    session.run("terminal length 0");
    const run = (command) => Promise.resolve(session.run(command).replaceAll("Idle", "Established"));
    return { tables: cliTableSource(shell, run), prefixes: cliPrefixSource(shell.prefixes, run) };
  }

  test("counts the routes and prefixes of each VRF", async () => {
    const tables = await collectTables((await sources()).tables, String);
    const rows = Object.fromEntries(tables.map(({ name, rows, problem }) => [name, rows ?? problem]));
    expect(rows["bgp"].map(({ key, internal }) => [key, internal])).toEqual([
      ["192.0.2.10 vrf red", undefined],
      ["192.0.2.2", true],
    ]);
    expect(rows["bgp-sent"].map(({ key }) => key)).toContain("192.0.2.10 vrf red (ipv4 unicast)");
    expect(rows["routes"].filter(({ value }) => value > 0).map(({ key, value }) => `${key} = ${value}`)).toEqual([
      "connected (ipv4) = 1",
      "connected vrf red (ipv4) = 1",
      expect.stringMatching(/^static.* \(ipv4\) = 1$/u),
    ]);
  });

  test.for(["", "lldp run\n", "no lldp run\n"])("refuses no command of a table, with %j", async (more) => {
    const tables = await collectTables((await sources(more)).tables, String);
    expect(tables.flatMap(({ problem }) => problem ?? [])).toEqual([]);
    expect(tables.find(({ name }) => name === "lldp")?.rows).toEqual([]);
  });

  test("lists them", async () => {
    const { prefixes } = await sources();
    expect((await prefixes.routes(IPV4)).map(({ prefix }) => prefix).sort()).toEqual([
      "192.0.2.0/29",
      "198.51.100.0/24",
    ]);
    expect(await prefixes.route(RED, "192.0.2.8/29")).toEqual([
      { prefix: "192.0.2.8/29", protocol: "connected", port: "Loopback1" },
    ]);
    expect(await prefixes.route(IPV4, "198.51.100.0/25")).toEqual([]);
    for (const vrf of [undefined, "red"]) {
      const scope = { family: "ipv6", vrf, peer: "2001:db8::2" };
      expect([await prefixes.routes(scope), await prefixes.route(scope, "::/0")]).toEqual([[], []]);
      expect([await prefixes.received(scope), await prefixes.sent({ ...scope, ...IPV4 })]).toEqual([[], []]);
    }
  });

  test.for([
    { ...IPV4, peer: "192.0.2.2" },
    { ...RED, peer: "192.0.2.10" },
  ])("counts and lists the prefixes before the policy of $peer", async (scope) => {
    const { prefixes } = await sources();
    expect(await prefixes.prePolicyCount(scope)).toBe(0);
    expect(await prefixes.prePolicy(scope)).toEqual([]);
  });
});
