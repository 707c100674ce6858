/** What a change to a switch takes away, and whether it may cut Tenure's session. */
import { describe, expect, test } from "vitest";
import { inferredRisk } from "../../../../plan/cli/access/inferred-risk.ts";
import { uncomputedEffects } from "../../../../plan/cli/roles/uncomputed-effects.ts";
import { changeReader } from "../../../../services/resources/read-change.ts";
import { cliModel } from "../../../support/cli/dialects.ts";

const SWITCHING = `username tenure privilege 15 secret 5 $1$only-a-test
aaa authentication login default group ADMIN local
aaa group server tacacs+ ADMIN
 server 192.0.2.49
vlan 10
vlan 20
interface Port-channel1
 switchport mode trunk
 switchport trunk allowed vlan 10,20
interface Ethernet1
 channel-group 1 mode active
interface Ethernet2
 channel-group 1 mode active
interface Ethernet3
 switchport access vlan 10
interface Ethernet4
 switchport trunk allowed vlan 20-22
 switchport mode trunk
interface Vlan10
 ip address 192.0.2.2 255.255.255.0
interface Vlan20
 ip address 10.0.20.1 255.255.255.0
ip route 0.0.0.0 0.0.0.0 192.0.2.1
ip access-list standard NOC
 10 permit 203.0.113.0 0.0.0.255
 20 permit 198.51.100.0 0.0.0.255
`;
const inEosWords = (text) =>
  text
    .replaceAll("Port-channel", "Port-Channel")
    .replace(/ (?:255.255.255.0|0.0.0.255)/gu, "/24")
    .replaceAll("0.0.0.0 0.0.0.0", "0.0.0.0/0")
    .replaceAll("vrf forwarding", "vrf")
    .replace("line vty 0 4\n access-class", "management ssh\n ip access-group");
const CONFIG = `${SWITCHING}line vty 0 4\n access-class NOC in\n`;
const ios = { ...(await cliModel("cisco-ios-cli")), spell: (text) => text };
const eos = { ...(await cliModel("arista-eos-cli")), spell: inEosWords };

const swap = (from, to) => (text) => text.replace(from, to);
const add = (lines) => (text) => `${text}${lines}\n`;
const under = (header, line) => swap(`${header}\n`, `${header}\n ${line}\n`);
const shut = (port) => under(`interface ${port}`, "shutdown");
const trees = ({ read, spell }, edit, config = CONFIG) => [read(spell(config)), read(spell(edit(config)))];

function verdict(model, edit, { config, options, ...access } = {}) {
  const session = { address: "192.0.2.2", localAddress: "203.0.113.9", user: "tenure", ...access };
  const { changed, message } = inferredRisk({ ...model.profile, options }, session, ...trees(model, edit, config));
  if (changed.length > 0) return "guarded";
  return message === undefined ? "free" : "warned";
}

function losses(model, edit, config) {
  const { effects } = changeReader(model.profile)(...trees(model, edit, config));
  return effects.filter(({ paths }) => paths.length > 0).map(({ message }) => message);
}

describe.each([
  ["IOS", ios],
  ["EOS", eos],
])("on %s", (_, model) => {
  test("through a tunnel, every addressed interface counts on a switch without a rollback timer", () => {
    const routed = "interface Loopback0\n ip address 10.0.0.1 255.255.255.0\n";
    const user = "username tenure privilege 15\n";
    const shut = (logins, lacksTimer) =>
      verdict(model, swap("Loopback0\n", "$& shutdown\n"), {
        config: routed + logins,
        address: "127.0.0.1",
        lacksTimer,
      });
    expect([shut(user, true), shut(user, false), shut("", true)]).toEqual(["guarded", "warned", "warned"]);
  });

  test.each([
    ["another next hop", swap("0 192.0.2.1", "0 192.0.2.3"), "guarded"],
    ["a route that takes the gateway", add("ip route 192.0.2.1/32 Null0"), "guarded"],
    ["a mirror to the uplink", add("monitor session 1 destination interface Po1"), "guarded"],
    ["a mirror to another port", add("monitor session 1 destination interface Et3"), "free"],
    ["a route that takes over", add("ip route 203.0.113.0 255.255.255.0 Null0"), "guarded"],
    ["members that differ from their bundle", swap(/mode active/gu, "$&\n switchport access vlan 20"), "guarded"],
    ["another spanning tree mode", add("spanning-tree mode rapid-pvst"), "guarded"],
    ["removing the VLAN", swap("vlan 10\n", ""), "guarded"],
    ["taking it off the uplink", swap("10,20", "20"), "guarded"],
    ["making it native", under("Port-channel1", "switchport trunk native vlan 10"), "guarded"],
    ["another uplink mode", swap("mode trunk", "mode access"), "guarded"],
    ["shutting the bundle", shut("Port-channel1"), "guarded"],
    ["shutting both members", (text) => shut("Ethernet1")(shut("Ethernet2")(text)), "guarded"],
    ["an ACL on the SVI", under("Vlan10", "ip access-group NOC in"), "guarded"],
    ["ARP inspection with an untrusted uplink", add("ip arp inspection vlan 10"), "guarded"],
    ["an early deny", under("standard NOC", "5 deny any"), "guarded"],
    ["removing Tenure's permit", swap(/ 10 permit.*\n/u, ""), "guarded"],
    ["another login method", swap("ADMIN local", "ADMIN"), "guarded"],
    ["another server before a local fallback", swap("2.49", "2.50"), "warned"],
    ["a further VLAN on the uplink", swap("10,20", "10,20,30"), "free"],
    ["shutting one member", shut("Ethernet1"), "free"],
    ["shutting a host port", shut("Ethernet3"), "free"],
    ["a helper address", under("Vlan10", "ip helper-address 10.0.0.1\n description staff"), "free"],
    ["another route", add("ip route 10.9.0.0 255.255.255.0 10.0.20.2"), "free"],
    ["a floating route", add("ip route 0.0.0.0 0.0.0.0 10.0.20.2 250"), "free"],
    ["802.1X", add("aaa group server radius NAC\naaa authentication dot1x default group NAC"), "free"],
    ["accounting", add("aaa accounting exec default start-stop group ADMIN"), "free"],
    ["a permit and a final deny", under("standard NOC", "30 permit any\n 40 deny any log"), "free"],
  ])("the guard judges %s, also without a known address", (_name, edit, expected) => {
    expect(verdict(model, edit)).toBe(expected);
    expect(verdict(model, edit, { address: "127.0.0.1" })).toBe(expected);
  });

  test("a known source decides which routes and permits count", () => {
    expect(verdict(model, add("ip route 203.0.113.0 255.255.255.0 192.0.2.1"))).toBe("free");
    expect(verdict(model, swap(/ 20 permit.*\n/u, ""))).toBe("free");
    expect(verdict(model, swap(/ip route.*\n/u, ""), { localAddress: "192.0.2.9" })).toBe("free");
  });

  test("only the routes of the session's VRF count", () => {
    const config = `${under("Vlan10", "vrf forwarding M")(CONFIG)}ip route vrf M 0.0.0.0 0.0.0.0 192.0.2.7\n`;
    expect(verdict(model, swap("192.0.2.7", "192.0.2.8"), { config })).toBe("guarded");
    expect(verdict(model, swap("192.0.2.1", "192.0.2.8"), { config })).toBe("free");
  });

  test("without a static route, the routing process counts", () => {
    const config = CONFIG.replace(/ip route.*/u, "router ospf 1\n network 192.0.2.0 0.0.0.255 area 0");
    expect(verdict(model, swap("network 192", "network 193"), { config })).toBe("guarded");
    expect(verdict(model, under("ospf 1", "network 10.0.20.0 0.0.0.255 area 0"), { config })).toBe("free");
  });

  test("without a rollback timer, each routing session and the control-plane filter count", () => {
    const bgp = "router bgp 1\n neighbor 10.0.20.2 remote-as 2\n neighbor 10.0.20.3 remote-as 3";
    const config = CONFIG.replace(/ip route.*/u, bgp);
    const shutPeer = under("remote-as 2", "neighbor 10.0.20.2 shutdown");
    expect(verdict(model, shutPeer, { config })).toBe("warned");
    expect(verdict(model, shutPeer, { config, lacksTimer: true })).toBe("guarded");
    expect(verdict(model, shutPeer, { config: `${CONFIG}${bgp}\n`, lacksTimer: true })).toBe("free");
    const newPeer = under("remote-as 2", "neighbor 10.0.20.4 remote-as 4");
    expect(verdict(model, newPeer, { config, lacksTimer: true })).toBe("free");
    const filter =
      model === ios ? "control-plane\n service-policy input COPP" : "system control-plane\n ip access-group NOC in";
    expect(verdict(model, add(filter))).toBe("guarded");
  });

  test("the last port of the VLAN, a first ACL entry and the servers of a remote user count", () => {
    expect(verdict(model, shut("Ethernet3"), { config: CONFIG.replace("10,20", "20") })).toBe("guarded");
    const config = CONFIG.replace(/ \d+ permit.*\n/gu, "");
    expect(verdict(model, under("standard NOC", "10 permit 10.0.0.0 0.0.0.255"), { config })).toBe("guarded");
    expect(verdict(model, swap("2.49", "2.50"), { user: "remote" })).toBe("guarded");
  });

  test("without a rollback timer, each access port of a VLAN without a trunk counts", () => {
    const config = `${CONFIG.replace("10,20", "20")}interface Ethernet5\n switchport access vlan 10\n`;
    expect(verdict(model, shut("Ethernet3"), { config })).toBe("free");
    expect(verdict(model, shut("Ethernet3"), { config, lacksTimer: true })).toBe("guarded");
    expect(verdict(model, shut("Ethernet3"), { lacksTimer: true })).toBe("free");
  });

  test("behind NAT every interface counts, until the address is stated", () => {
    const nat = { address: "198.51.100.1" };
    expect(verdict(model, shut("Vlan20"), nat)).toBe("guarded");
    expect(verdict(model, shut("Vlan20"), { ...nat, options: { managementAddress: "192.0.2.2" } })).toBe("free");
    expect(verdict(model, shut("Vlan20"), { address: "127.0.0.1" })).toBe("warned");
  });

  test.each([
    [["Ethernet4 no longer carries VLANs 21,22"], swap("20-22", "20,40")],
    [["Ethernet4 now carries all VLANs"], swap(/.*20-22\n/u, "")],
    [["Ethernet4 is shut down; it carried VLANs 20-22"], shut("Ethernet4")],
    [
      ["Ethernet4 changes its mode from trunk to access", "Ethernet4 no longer carries VLANs 20-22"],
      swap("22\n switchport mode trunk", "22\n switchport mode access"),
    ],
    [["Ethernet3 no longer carries VLAN 10"], swap("access vlan 10", "access vlan 20")],
    [["Vlan20 loses address 10.0.20.1/24"], swap("20.1", "20.2")],
    [["route 0.0.0.0/0 loses next hop 192.0.2.1"], swap(/ip route.*\n/u, "")],
    [[], swap("20-22", "20-23\n description lab")],
  ])("a plan reports %j", (expected, edit) => {
    expect(losses(model, edit)).toEqual(expected);
  });

  test.each([
    "ntp server 192.0.2.200",
    "logging host 192.0.2.50",
    "no logging console",
    "snmp-server location lab",
    "snmp-server enable traps",
    "interface Ethernet4\n load-interval 30",
  ])("%j has no effect on traffic", (lines) => {
    expect(uncomputedEffects(model.profile, ...trees(model, add(lines)))).toEqual([]);
  });

  test("a plan names the lines whose effect it does not know", () => {
    const edit = under("Ethernet4", "mtu 9000\n description lab\n shutdown");
    expect(uncomputedEffects(model.profile, ...trees(model, edit))).toMatchObject([
      { message: 'Effects on traffic are not computed for "mtu 9000" in interface Ethernet4' },
    ]);
  });
});

test.each([
  [" exec-timeout 5 0\n transport input ssh", "free"],
  [" transport input telnet", "guarded"],
  [" no exec", "guarded"],
  [" login authentication OTHER", "guarded"],
  ["line con 0\n login authentication LOCAL\naaa authentication login LOCAL local", "free"],
])("on IOS terminal lines, %j is %s", (lines, expected) => {
  expect(verdict(ios, add(lines))).toBe(expected);
});

test.each([
  ["switchport voice vlan 30", "Ethernet9", ios],
  ["switchport trunk native vlan 30", "Ethernet9", ios],
  ["switchport trunk allowed vlan 25-35", "Ethernet9", ios],
  ["switchport mode trunk", "Ethernet9", eos],
  ["vxlan vlan 30 vni 10030", "Vxlan1", eos],
])("%s uses a removed VLAN", (line, port, model) => {
  expect(losses(model, swap("vlan 30\n", ""), `vlan 30\ninterface ${port}\n ${line}`)).toEqual([
    `VLAN 30 is removed, but is still used by "${line}" in interface ${port}`,
  ]);
});

test("a guarded line counts when it turns into its negation", () => {
  expect(verdict(ios, swap("aaa", "no aaa"), { config: "aaa new-model" })).toBe("guarded");
});

test("a trunk group takes its VLAN off the other trunks", () => {
  const edit = under("\nvlan 10", "trunk group PEER");
  expect(losses(eos, edit)).toEqual(["Port-Channel1 no longer carries VLAN 10"]);
  expect(verdict(eos, edit)).toBe("guarded");
});

test("a template is guarded only if the uplink uses it", () => {
  const config = `${under("Port-channel1", "source template UPLINK")(CONFIG)}template UPLINK\ntemplate DESK\n`;
  const asAccess = (name) => add(`template ${name}\n switchport mode access`);
  expect(verdict(ios, asAccess("UPLINK"), { config })).toBe("guarded");
  expect(verdict(ios, asAccess("DESK"), { config })).toBe("free");
});
