/** Changes that IOS stores in its own way, applied and reverted through a server. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { ShellSession } from "../../simulator/shell/shell-session.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { commandLine, sortedConfig, summary } from "../support/cli/lab.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";

const ARCHIVE = "archive\n path flash:backup\n";
const CONFIG = `ip routing
interface GigabitEthernet1/0/1
interface GigabitEthernet1/0/2
interface Vlan1
 ip address 10.0.0.2 255.255.255.0
router bgp 1
 network 10.0.0.0
 neighbor 192.0.2.1 remote-as 2
 neighbor 192.0.2.1 next-hop-self
`;
const IPV6_PEER =
  "router bgp 1\n neighbor 2001:db8::1 remote-as 3\n address-family ipv6\n  neighbor 2001:db8::1 activate";
const TICKET = `username guest algorithm-type sha256 secret guest-password
enable algorithm-type scrypt secret level 5 level-password
interface GigabitEthernet1/0/2
 auto qos voip cisco-phone
interface Vlan1
 standby 0 ip 10.0.0.1
ip sla 1
 icmp-echo 192.0.2.1
  frequency 10
`;
const SWITCHES = [
  ["ios-15", ""],
  ["ios-xe-17", ARCHIVE],
  ["ios-15", ARCHIVE],
  ["ios-xe-17", ""],
];

let site, cli;
let count = 0;
beforeAll(async () => {
  site = await startSite({ skipsPauses: true });
  cli = commandLine(site);
});
afterAll(() => site.stop());

describe.for(process.env["TENURE_TEST_LONG"] ? SWITCHES : SWITCHES.slice(0, 2))("%s with %j", ([release, archive]) => {
  async function added(...commands) {
    count += 1;
    const name = `sw${count}`;
    const shell = await ShellSimulator.start({ platform: "ios", release, config: archive + CONFIG, user: LOGIN });
    site.atEnd(() => shell.stop());
    const session = new ShellSession(shell.device, LOGIN.name, undefined);
    for (const command of ["configure terminal", ...commands, "end"]) session.run(command);
    const login = { username: LOGIN.name, password: LOGIN.password };
    await cli.add(name, shell.port, login, "--provider cli --provider-option writeUntested=true");
    return { name, shell };
  }

  test("the first IPv6 neighbor is reverted without a command for IPv4", async () => {
    const { name, shell } = await added();
    const plan = await cli.plan(`load ${name} @`, IPV6_PEER);
    expect(summary(await site.apply(plan))).toContain(`${name} applied`);
    expect(await cli.apply(`plan revert ${plan.plan}`)).toContain(`${name} applied`);
    expect(shell.device.text()).not.toMatch(/2001|ipv6/u);
    expect(shell.log.join()).not.toMatch(/neighbor 192|network/u);
    await cli.ok(`drift ${name}`);
  });

  test("after a failed IPv6 neighbor, a moved line can still be removed", async () => {
    const { name, shell } = await added();
    shell.fault = (line, run) => (line.endsWith("::1 activate") ? "% Invalid input" : run());
    expect(await cli.apply(`load ${name} @`, IPV6_PEER)).toMatch(/sw\d+ (?:compensated|rolled-back|not-applied)/u);
    expect(shell.device.text()).not.toContain("2001");
    expect(await cli.apply(`load ${name} @`, "router bgp 1\n no network 10.0.0.0")).toContain(`${name} applied`);
    expect(shell.device.text()).not.toContain("network");
  });

  test("a VLAN that the VTP server would reject is refused at planning", async () => {
    const { name, shell } = await added("vlan 10");
    const answer = async (text) => (await cli.tenure(`load ${name} @`, text)).text;
    expect(await answer("int gi1/0/1\n switchport access vlan 2000")).toContain("no VLANs above 1005");
    const session = new ShellSession(shell.device, LOGIN.name, undefined);
    for (const command of ["configure terminal", "vtp version 3", "end"]) session.run(command);
    expect(await answer("vlan 10\n name staff")).toContain("only the VTP 3 primary server");
    for (const command of ["vtp primary vlan", ""]) session.run(command);
    expect(await cli.apply(`load ${name} @`, "vlan 2000")).toContain(`${name} applied`);
  });

  test("hashed, generated and respelled lines are verified and reverted", async () => {
    const { name, shell } = await added("interface GigabitEthernet1/0/1", "auto qos voip cisco-phone");
    const before = sortedConfig(shell.device.running);
    const plan = await cli.plan(`load ${name} @ --allow-management-path`, TICKET);
    expect(await cli.ok(`plan show ${plan.plan}`)).not.toMatch(/(?:guest|level)-password/u);
    expect(summary(await site.apply(plan))).toContain(`${name} applied`);
    expect(shell.device.text()).toContain("username guest secret 8 $8$");
    expect(shell.log).toContain("enable algorithm-type scrypt secret level 5 level-password");
    await cli.ok(`drift ${name}`);
    expect(await cli.apply(`plan revert ${plan.plan} --allow-management-path`)).toContain(`${name} applied`);
    expect(sortedConfig(shell.device.running)).toEqual(before);
  });
});
