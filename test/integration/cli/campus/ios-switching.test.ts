import { describe, expect, test } from "vitest";
import { IOS, runTicket } from "../../../support/cli/campus.ts";
import { cliModel } from "../../../support/cli/dialects.ts";
import { typedDevice } from "../../../support/cli/typed-device.ts";

const ios = await cliModel("cisco-ios-cli");
const PORT = "interface GigabitEthernet1/0/";
const rows = (text) => text.replaceAll(";", "\n");

function switchOf(release) {
  const encapsulation = release === "ios-15" ? " switchport trunk encapsulation dot1q;" : "";
  const trunk = `${encapsulation} switchport trunk allowed vlan 10,20; switchport mode trunk`;
  return rows(`version ${release === "ios-15" ? "15.2" : "17.9"}
hostname sw
vtp mode transparent
ip dhcp snooping vlan 10,20
spanning-tree mode rapid-pvst
spanning-tree vlan 1-10 priority 4096
vlan 10;vlan 20
class-map match-any BULK; match dscp af11
interface Port-channel1;${trunk}
${PORT}1; switchport access vlan 10; switchport mode access; switchport voice vlan 20
${PORT}2
${PORT}3;${trunk}
${PORT}47;${trunk}; channel-group 1 mode active
${PORT}48;${trunk}; channel-group 1 mode active
interface Vlan20; ip address 10.0.20.2 255.255.255.0; standby 20 ip 10.0.20.1; standby 20 priority 110
`);
}

const RELEASES = process.env.TENURE_TEST_LONG ? IOS : ["ios-15"];

describe.for(RELEASES)("on %s", (release) => {
  const run = (text) => runTicket(release, switchOf(release), rows(text));
  const portfast = release === "ios-15" ? "portfast edge" : "portfast";

  test.for([
    ["a value is overwritten", "int vlan20; standby 20 priority 90", "interface Vlan20;standby 20 priority 90"],
    [
      "a missing VLAN is created first",
      "int g1/0/1; switchport voice vlan 21",
      `vlan 21;${PORT}1;switchport voice vlan 21`,
    ],
    [
      "lines are written as the switch shows them",
      "int g1/0/1; spanning-tree portfast; storm-control broadcast level 1",
      `${PORT}1;storm-control broadcast level 1.00;spanning-tree ${portfast}`,
    ],
    [
      "only the channel of a bundle is written",
      "int range g1/0/47-48, po1; switchport trunk allowed vlan add 40",
      "interface Port-channel1;switchport trunk allowed vlan add 40",
    ],
    [
      "a new channel is complete before its member joins",
      "int g1/0/2; switchport mode access; channel-group 2 mode on",
      `${PORT}2;switchport mode access;interface Port-channel2;switchport mode access;no shutdown;${PORT}2;channel-group 2 mode on`,
    ],
    [
      "lists change by their difference",
      "spanning-tree vlan 1-12 priority 4096;ip dhcp snooping vlan 20,40,50",
      "spanning-tree vlan 11-12 priority 4096;ip dhcp snooping vlan 40,50",
    ],
    ["the members follow a channel that is shut down", "int po1; shutdown", "interface Port-channel1;shutdown"],
    ["a routed port gets no switchport command", "int g1/0/3; no switchport", `${PORT}3;no switchport`],
    [
      "a new gateway has its HSRP version first and comes up last",
      "int vlan10; standby 1010 ip 10.0.10.1; standby version 2; ip address 10.0.10.2 255.255.255.0",
      "interface Vlan10;ip address 10.0.10.2 255.255.255.0;standby version 2;standby 1010 ip 10.0.10.1;no shutdown",
    ],
    [
      "802.1X closes the port last",
      "int g1/0/1; authentication port-control auto; mab",
      `${PORT}1;mab;authentication port-control auto`,
    ],
    [
      "a policy follows its class maps and keeps the order of its classes",
      "int g1/0/1; service-policy input E;policy-map E; class VOICE;  set dscp 46; class BULK;class-map VOICE; match dscp ef",
      `class-map match-all VOICE;match dscp ef;policy-map E;class VOICE;set dscp ef;class BULK;${PORT}1;service-policy input E`,
    ],
  ])("%s", async ([, text, expected]) => {
    const commands = (await run(text)).commands.map((each) => each.trim());
    expect(commands.filter((each) => each !== "exit").join(";")).toBe(expected);
  });

  test.for(["int g1/0/47; switchport trunk native vlan 20", "int g1/0/2; channel-group 1 mode active"])(
    "a member must not differ from its channel: %s",
    async (text) => {
      await expect(run(text)).rejects.toThrow("would differ from interface Port-channel1");
    },
  );
});

test("an encapsulation is refused on a switch whose trunks have none", () => {
  const device = typedDevice(ios, switchOf("ios-xe-17"));
  expect(() => device.load(`${PORT}2\n switchport trunk encapsulation dot1q`)).toThrow("leave the line out");
});

test("a trunk keeps its encapsulation until it has another mode", () => {
  const trunk = rows(`${PORT}3; switchport trunk encapsulation dot1q; switchport mode trunk`);
  const { commands } = ios.plan(trunk, rows(`${PORT}3; switchport mode access`)).value;
  expect(commands.slice(1, -1)).toEqual([" switchport mode access", " no switchport trunk encapsulation"]);
});

test.for([
  ["", "vlan 5"],
  ["vlan 5", ""],
  ["vlan 5", "vlan 5\n name lab"],
])("a VLAN change from %j to %j spreads from a VTP server, and is refused on a client", ([before, after]) => {
  const planIn = (mode) => ios.plan(`vtp mode ${mode}\n${before}`, `vtp mode ${mode}\n${after}`);
  expect(planIn("transparent").value.warnings.join()).not.toContain("spreads");
  expect(planIn("server").value.warnings.join()).toContain("spreads");
  expect(planIn("client").diagnostics[0].message).toContain("vtp mode client");
  expect(ios.plan(before, after).value.warnings.join()).toContain("the VTP mode is unknown");
});

test("a line without a pattern is compared with those that have another number", () => {
  const { notes } = typedDevice(ios, `${PORT}1\n tx-buffer 10 cells`).compile(`${PORT}1\n tx-buffer 20 cells`);
  expect(notes).toEqual([expect.stringContaining('added beside "tx-buffer 10 cells"')]);
});

test("a VLAN that a service's port created stays while another service's port uses it", () => {
  const device = typedDevice(ios, rows(`vtp mode off;${PORT}1;${PORT}2`));
  device.put({ desk: `${PORT}1\n switchport access vlan 40` });
  device.put({ printer: `${PORT}2\n switchport access vlan 40` });
  expect(device.remove("desk")).not.toContain("- vlan 40");
  expect(device.remove("printer")).toContain("- vlan 40");
});

test.for(["negotiation auto", "speed auto"])("a port that is reset still shows %s", (line) => {
  const device = typedDevice(ios, rows(`${PORT}1; description old; ${line}`));
  expect(device.load("default interface g1/0/1")).toEqual([`- ${PORT}1 > description old`]);
});

test.for([
  ["no class A; class C; class A", "BCA"],
  ["no class A; class A", "BA"],
  ["class B;  drop; class A;  drop", "AB"],
  ["class C; class A;  drop", "ABC"],
])("after %j the classes have the device's order", ([text, order]) => {
  const maps = ["A", "B", "C"].map((name) => `class-map match-any ${name}`);
  const device = typedDevice(ios, rows([...maps, "policy-map P; class A; class B"].join(";")));
  device.load(rows(`policy-map P; ${text}`));
  expect(
    device
      .text()
      .match(/(?<= class )./gu)
      .join(""),
  ).toBe(order);
});

test("a service that changes a port-channel need not name its members", () => {
  const allowed = " switchport trunk allowed vlan";
  const config = rows(`interface Port-channel1;${allowed} 10;${PORT}1;${allowed} 10; channel-group 1 mode active`);
  const device = typedDevice(ios, config);
  device.put({ uplink: `interface Port-channel1\n${allowed} add 40` });
  expect(ios.plan(config, device.text()).value.commands).toEqual([
    "interface Port-channel1",
    `${allowed} add 40`,
    "exit",
  ]);
  expect(device.remove("uplink")).toContain(`+ ${PORT}1 >${allowed} 10`);
});

test("a trunk's first list, too long for one command, never lacks a VLAN that stays", async () => {
  const vlans = Array.from({ length: 40 }, (_, at) => 4000 + 2 * at);
  const text = `${PORT}1\n switchport trunk allowed vlan ${vlans.join()}`;
  const { commands } = await runTicket("ios-xe-17", `${PORT}1\n switchport mode trunk`, text);
  expect(commands.slice(1, -1).map((each) => /vlan (\w+)/u.exec(each)[1])).toEqual(["remove", "remove"]);
});

test("the note on a line with several other numbers has the command that replaces it", () => {
  const { notes } = typedDevice(ios, "fan timers 1 2").compile("fan timers 3 4");
  expect(notes).toEqual([expect.stringContaining('write "no fan timers 1 2" above it')]);
  const { unsure } = ios.plan("fan timers 1 2", "fan timers 1 2\nfan timers 3 4").value;
  expect(unsure).toEqual([expect.stringContaining('write "no fan timers 1 2" above it')]);
});

test.for(["vtp version 3", "no vtp version", "vtp pruning", "no vtp pruning"])("%s is refused", (line) => {
  expect(() => typedDevice(ios, "vtp version 2").load(line)).toThrow("enter it on the device");
});

test.for([
  ["vtp version 2", "vtp version 2", []],
  [`${PORT}1`, "cdp run", []],
  [`${PORT}1`, "no cdp run", ["+ no cdp run"]],
  ["no cdp run", "cdp run", ["- no cdp run"]],
  ["license udi pid CSR1000V sn 1", "cdp run", ["+ cdp run"]],
  ["interface GigabitEthernet1", "no cdp run", []],
  ["interface GigabitEthernet1\ncdp run", "no cdp run", ["- cdp run"]],
  ["hostname a", "a#show version\nuptime is 1 day\na#\nhostname b\na#", ["- hostname a", "+ hostname b"]],
])("on %j, predicts %j", ([config, text, changes]) => {
  expect(typedDevice(ios, config).load(text)).toEqual(changes);
});

test("a terminal message of one row can be removed", () => {
  const { commands } = ios.plan("line con 0\n vacant-message ^Cfree^C", "line con 0").value;
  expect(commands).toContain(" no vacant-message ^Cfree^C");
});
