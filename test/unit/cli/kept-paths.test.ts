/** The order of commands keeps the paths that both configurations have, and with them Tenure's session. */
import { describe, expect, test } from "vitest";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { inferredRisk } from "../../../plan/cli/access/inferred-risk.ts";
import { sessionGapProblem, withCutNamed } from "../../../plan/cli/access/session-guard.ts";
import { commandLines, undoCommands } from "../../../plan/cli/commands.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { valueOf } from "../../support/results.ts";

const ios = await cliModel("cisco-ios-cli");
const eos = await cliModel("arista-eos-cli");
const frr = await cliModel("frr", ["zebra", "staticd", "bgpd", "ospfd"]);

/** The commands, as `BLOCK > LINE`, have `expected` in this order, and interrupt no path. */
function expectOrder(model, before: string, after: string, expected: readonly string[]): void {
  const { commands, cuts } = valueOf(model.plan(before, after));
  expect(withBlocks(commands).filter((line) => expected.includes(line))).toEqual(expected);
  expect(cuts).toEqual([]);
}

function withBlocks(commands: readonly string[]): readonly string[] {
  let block = "";
  return commands.map((line) => {
    if (line.startsWith(" ")) return `${block} > ${line.trim()}`;
    block = line;
    return line;
  });
}

const svi = (vlan: number, address: string): string => `interface Vlan${vlan}\n ip address ${address} 255.255.255.0\n`;
const SVI = svi(99, "192.0.2.10");
const GATEWAY = "ip default-gateway 192.0.2.1\n";
const DEFAULT_ROUTE = "ip route 0.0.0.0 0.0.0.0 192.0.2.1";

describe("on IOS", () => {
  const routing = `${SVI}ip routing\n${DEFAULT_ROUTE}\n`;

  test("a default route precedes ip routing, and the gateway is removed last", () => {
    expectOrder(ios, SVI + GATEWAY, routing, [DEFAULT_ROUTE, "ip routing", "no ip default-gateway 192.0.2.1"]);
  });

  test("a routing process still follows ip routing", () => {
    const after = `${routing}${GATEWAY}router ospf 1\n network 10.0.0.0 0.0.0.255 area 0`;
    expectOrder(ios, SVI + GATEWAY, after, [DEFAULT_ROUTE, "ip routing", "router ospf 1"]);
  });

  test("a gateway precedes no ip routing, in a plan and in an undo", () => {
    const expected = [GATEWAY.trim(), "no ip routing", `no ${DEFAULT_ROUTE}`];
    expectOrder(ios, routing, SVI + GATEWAY, expected);
    const undo = undoCommands(dialectOf(ios.schema), ios.read(routing), ios.read(SVI + GATEWAY));
    expect(commandLines(undo.commands)).toEqual(expected);
  });

  test("a model that routes by default gets the gateway first too", () => {
    const after = `${SVI}${GATEWAY}no ip routing`;
    expectOrder(ios, SVI + DEFAULT_ROUTE, after, [GATEWAY.trim(), "no ip routing", `no ${DEFAULT_ROUTE}`]);
  });

  test("the old next hop keeps its subnet until the new route is there", () => {
    const config = (vlan: number, net: string): string =>
      `interface Loopback0\n ip address 10.0.0.1 255.255.255.255\n${svi(vlan, `${net}.10`)}ip route 0.0.0.0 0.0.0.0 ${net}.1`;
    expectOrder(ios, config(99, "192.0.2"), config(98, "203.0.113"), [
      "interface Vlan98 > ip address 203.0.113.10 255.255.255.0",
      "interface Vlan98 > no shutdown",
      "ip route 0.0.0.0 0.0.0.0 203.0.113.1",
      "no interface Vlan99",
    ]);
  });

  test("a discard route follows the longer route that it would swallow", () => {
    const routes = ["ip route 198.51.100.0 255.255.255.0 192.0.2.1", "ip route 198.51.0.0 255.255.0.0 Null0"];
    expectOrder(ios, routing, routing + routes.join("\n"), routes);
  });

  const port = (number: number, ...lines: readonly string[]): string =>
    [`interface GigabitEthernet0/${number}`, ...lines].join("\n ") + "\n";
  const trunk = (number: number, vlans: string, ...lines: readonly string[]): string =>
    port(number, `switchport trunk allowed vlan ${vlans}`, "switchport mode trunk", ...lines);

  test("a VLAN joins its new trunk before it leaves the old one, whatever other trunks carry it", () => {
    const others = SVI + trunk(3, "99");
    expectOrder(ios, others + trunk(1, "10,99") + trunk(2, "10"), others + trunk(1, "10") + trunk(2, "10,99"), [
      "interface GigabitEthernet0/2 > switchport trunk allowed vlan add 99",
      "interface GigabitEthernet0/1 > switchport trunk allowed vlan remove 99",
    ]);
  });

  test("the old uplink is shut down after the new one is up, and before it loses a line", () => {
    const before = SVI + trunk(1, "99", "spanning-tree guard loop") + trunk(2, "99", "shutdown");
    expectOrder(ios, before, SVI + trunk(1, "99", "shutdown") + trunk(2, "99"), [
      "interface GigabitEthernet0/2 > no shutdown",
      "interface GigabitEthernet0/1 > shutdown",
      "interface GigabitEthernet0/1 > no spanning-tree guard",
    ]);
  });

  test("an uplink keeps its untagged VLAN while it becomes an access port", () => {
    const before = SVI + port(1, "switchport trunk native vlan 99", "switchport mode trunk");
    expectOrder(ios, before, SVI + port(1, "switchport access vlan 99", "switchport mode access"), [
      "interface GigabitEthernet0/1 > switchport access vlan 99",
      "interface GigabitEthernet0/1 > switchport mode access",
      "interface GigabitEthernet0/1 > no switchport trunk native vlan",
    ]);
  });

  const lockedPort = port(1, "switchport access vlan 99", "switchport trunk allowed vlan 10", "switchport mode access");
  const openTrunk = port(1, "switchport access vlan 99", "switchport mode trunk");

  test("an access port loses its unused list of VLANs before it becomes a trunk", () => {
    expectOrder(ios, SVI + lockedPort, SVI + openTrunk, [
      "interface GigabitEthernet0/1 > no switchport trunk allowed vlan",
      "interface GigabitEthernet0/1 > switchport mode trunk",
    ]);
  });

  test("a bundle gains its new member before it loses the old one", () => {
    const bundle = "interface Port-channel1\n ip address 192.0.2.10 255.255.255.0\n";
    const member = "channel-group 1 mode active";
    expectOrder(ios, bundle + port(1, member) + port(2), bundle + port(1) + port(2, member), [
      `interface GigabitEthernet0/2 > ${member}`,
      "interface GigabitEthernet0/1 > no channel-group",
    ]);
  });

  test("an ACL changes only after it is unbound", () => {
    const config = (bound: string, entries: string): string =>
      `ip access-list standard A\n${entries} 20 permit 10.0.0.0 0.0.0.255\nip access-list standard B\n 10 permit any\n${SVI} ip access-group ${bound} in`;
    expectOrder(ios, config("A", " 10 permit 198.51.100.0 0.0.0.255\n"), config("B", ""), [
      "interface Vlan99 > ip access-group B in",
      "ip access-list standard A > no 10",
    ]);
  });
});

test("on EOS, a new default route precedes the removal of the old one", () => {
  const config = (hop: string): string => `interface Management1\n ip address 192.0.2.10/24\nip route 0.0.0.0/0 ${hop}`;
  expectOrder(eos, config("192.0.2.1"), config("192.0.2.2"), [
    "ip route 0.0.0.0/0 192.0.2.2",
    "no ip route 0.0.0.0/0 192.0.2.1",
  ]);
});

describe("on FRR", () => {
  const LINK = "interface e1\n ip address 10.0.1.1/24\n";
  const peer = (address: string): string =>
    `router bgp 1\n no bgp ebgp-requires-policy\n neighbor ${address} remote-as 2\n neighbor ${address} passive\n`;

  test("a new neighbor is complete before the old one is removed", () => {
    expectOrder(frr, LINK + peer("10.0.1.2"), LINK + peer("10.0.1.3"), [
      "router bgp 1 > neighbor 10.0.1.3 remote-as 2",
      "router bgp 1 > neighbor 10.0.1.3 passive",
      "router bgp 1 > no neighbor 10.0.1.2",
    ]);
  });

  test("a static route and OSPF replace each other without a pause", () => {
    const route = "ip route 0.0.0.0/0 10.0.1.2";
    const ospf = `${LINK} ip ospf area 0\nrouter ospf`;
    expectOrder(frr, LINK + route, ospf, ["interface e1 > ip ospf area 0", `no ${route}`]);
    expectOrder(frr, ospf, LINK + route, [route, "interface e1 > no ip ospf area"]);
  });

  test("the old uplink is shut down after the new one is up", () => {
    const config = (first: string, second: string): string =>
      `${LINK} ip ospf area 0\n${first}interface e2\n ip address 10.0.2.1/24\n ip ospf area 0\n${second}router ospf`;
    expectOrder(frr, config("", " shutdown\n"), config(" shutdown\n", ""), [
      "interface e2 > no shutdown",
      "interface e1 > shutdown",
    ]);
  });

  test("an address is still removed before another one of its subnet is added", () => {
    const config = (address: string): string => `interface e1\n ip address ${address}\nip route 0.0.0.0/0 10.0.1.254`;
    const { commands, cuts } = valueOf(frr.plan(config("10.0.1.1/24"), config("10.0.1.2/24")));
    expect(commands).toEqual(["interface e1", " no ip address 10.0.1.1/24", " ip address 10.0.1.2/24", "exit"]);
    expect(cuts.map(({ subject }) => subject)).toContain("the route to 0.0.0.0/0");
  });
});

describe("if no order keeps a path", () => {
  const USERS = svi(10, "10.0.0.1");
  const before = SVI + USERS + GATEWAY;
  const after = svi(98, "192.0.2.10") + USERS + GATEWAY;
  const { cuts } = valueOf(ios.plan(before, after));
  const riskFor = (address: string) => inferredRisk(ios.profile, { address }, ios.read(before), ios.read(after));

  test("a session on that path is refused, with the command", () => {
    expect(sessionGapProblem(cuts, riskFor("192.0.2.10"))).toContain(
      '"no interface Vlan99" interrupts the address 192.0.2.10',
    );
  });

  test("a session that may be on it gets a warning, with the command", () => {
    const risk = riskFor("203.0.113.1");
    expect(sessionGapProblem(cuts, risk)).toBeUndefined();
    expect(withCutNamed(risk, cuts).message).toContain('before the change is complete: "no interface Vlan99"');
  });

  test("the plan says so if the change is too large to try every order", () => {
    const routes = Array.from({ length: 60 }, (_, at) => `ip route 10.9.${at}.0 255.255.255.0 10.0.0.2\n`).join("");
    expect(cuts[0].message).not.toContain("too large");
    expect(valueOf(ios.plan(before, after + routes)).cuts[0].message).toContain("too large to search");
  });

  test("the other paths are still kept", () => {
    const routing = `${SVI}${svi(11, "10.0.0.1")}ip routing\n${DEFAULT_ROUTE}`;
    const planned = valueOf(ios.plan(before, routing));
    expect(planned.cuts.map(({ subject }) => subject)).toEqual(["the address 10.0.0.1"]);
    expect(planned.commands.indexOf(DEFAULT_ROUTE)).toBeLessThan(planned.commands.indexOf("ip routing"));
  });
});

test("an old neighbor is removed early rather than a remaining one shut down", () => {
  const peer = "router bgp 64501\n neighbor 198.51.100.2 remote-as 64502\n";
  const list = "bgp community-list standard C seq 5 permit 64501:2\n";
  const map = (name) => `route-map ${name} permit 10\n match community C\n`;
  const family = (line) => ` address-family ipv4 unicast\n  ${line}\n`;
  const old = ` neighbor 10.0.0.1 remote-as 65010\n${family("neighbor 10.0.0.1 route-map B out")}`;
  const added = ` neighbor 10.0.0.2 remote-as 65020\n${family("neighbor 198.51.100.2 route-map A out")}`;
  const { commands, gaps } = valueOf(frr.plan(list + map("B") + peer + old, map("A") + peer + added));
  expect([commands.filter((line) => line.includes("198.51.100.2 shutdown")), gaps]).toEqual([[], []]);
});
