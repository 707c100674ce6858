/** The simulated IOS and EOS shells by themselves. */
import { mkdtempSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { SHELLS } from "../../../client/cli/simulate/shell-devices.ts";
import { startKeptShell } from "../../../simulator/kept-shell.ts";
import { verifies } from "../../../simulator/shell/passwords.ts";
import { RELEASES, platformOf } from "../../../simulator/shell/releases.ts";
import { ShellDevice } from "../../../simulator/shell/shell-device.ts";
import { ShellSession } from "../../../simulator/shell/shell-session.ts";
import { startingConfig } from "../../../simulator/shell/starting-config.ts";

/** `run` takes commands that are separated by semicolons, and returns the output of the last. */
function login(device) {
  const session = new ShellSession(device, "lab", undefined);
  session.run("terminal length 0");
  return {
    device,
    run: (lines) =>
      lines
        .split(";")
        .map((line) => session.run(line))
        .at(-1),
  };
}

function start(release, config = startingConfig(release)) {
  return login(new ShellDevice(platformOf(release), config, { release }));
}

test("the shells import no dialect, and cannot read a profile", () => {
  const files = readdirSync("simulator/shell", { recursive: true }).filter((name) => name.endsWith(".ts"));
  const imported = files.flatMap((name) => {
    const file = join("simulator/shell", name);
    const targets = readFileSync(file, "utf8").match(/(?<=from "|import\(")[^"]+/gu) ?? [];
    return targets.map((target) => (target.startsWith(".") ? join(dirname(file), target) : target));
  });
  expect(imported).toContain("node:crypto");
  expect(
    imported.filter((each) => !/^(?:simulator\/(?:shell|protocols)\/|node:(?:crypto|net|util)$)/u.test(each)),
  ).toEqual([]);
});

test.for(RELEASES)("%s is offered, and starts from its own output", (release) => {
  const text = start(release).device.fullText();
  expect(start(release, text).device.fullText()).toBe(text);
  expect(SHELLS).toContain(release);
});

test.for([
  ["ios-15", "int range gi1/0/5 - 6;no shut;span portf", "1/0/6\n spanning-tree portfast edge\n!"],
  ["ios-15", "int vlan 30", "Vlan30\n no ip address\n shutdown"],
  ["ios-15", "ip access-list ext USERS;25 permit 6 any any eq 80", "443\n permit tcp any any eq www\n deny   ip"],
  [
    "ios-15",
    "access-list 5 deny any;ip access-list st 5;5 permit host 192.0.2.1",
    "5 permit 192.0.2.1\naccess-list 5 deny",
  ],
  ["ios-15", "line vty 0 1;exec-timeout 5", "5 0\n transport input ssh\n!\nline vty 2 4"],
  ["ios-15", "tacacs-server key word;service password-encryption", "tacacs-server key 7 "],
  ["ios-xe-17", "ip access-list st ADMINS;20 permit any;no 10", "ADMINS\n 20 permit any\n!"],
  ["ios-xe-17", "int po1;sw tr al vl add 21-22", "1/0/48\n switchport trunk allowed vlan 10,20-22,99"],
  ["ios-xe-17", "span vlan 1-3 pri 4096;span vlan 2 pri 32768", "spanning-tree vlan 1,3 priority 4096\nvlan"],
  ["ios-xe-17", "ip name-server 192.0.2.53", "ip name-server 198.51.100.53 192.0.2.53"],
  ["ios-xe-17", "router bgp 1;network 10.0.0.0 mask 255.0.0.0;address-family ipv6", "ipv4\n  network 10.0.0.0\n"],
  [
    "ios-xe-17",
    "ip access-list st A;permit 10.1.0.0 0.0.0.255;deny 10.0.0.1;deny 10.0.0.2",
    "A\n 30 deny   10.0.0.2\n 20 ",
  ],
  ["ios-xe-17", "ip access-list st A;deny 10.0.0.1;deny 10.0.0.2;ip access-list res A 5 5", "A\n 5 deny   10.0.0.2"],
  ["ios-xe-17", "ip access-list st A;deny any;permit 10.0.0.1", "any\n 20 permit 10.0.0.1"],
  ["ios-xe-17", "ip access-list st A;remark a;permit any;remark b", "A\n 10 remark a\n 10 permit any\n remark b\n"],
  ["ios-xe-17", "ip access-list st A;remark a;permit any;remark b;no 10 remark;no remark", "A\n 10 permit any\n!"],
  ["ios-15", "int vlan 99;standby ip 192.0.2.2;standby version 2", "standby 0 ip 192.0.2.2"],
  ["ios-15", "ip sla 1;icmp-echo 192.0.2.1;frequency 9", "192.0.2.1\n frequency 9"],
  ["ios-xe-17", "ip sla 1;icmp-echo 192.0.2.1;ip sla 1;frequency 9", "192.0.2.1\n  frequency 9"],
  ["ios-xe-17", "int gi1/0/5;auto qos voip cisco-phone", " trust device cisco-phone"],
  ["eos-4.28", "int e5;sw acc vl 40;sw acc vl 41", "\nvlan 40-41\n"],
  ["eos-4.35", "router ospf 1;passive-interface lo0;no passive-interface lo0", "no passive-interface Loopback0"],
  ["eos-4.35", "ip access-list A;permit tcp 10.1.1.1 0.0.0.255 any eq 22", "10 permit tcp 10.1.1.0/24 any eq ssh"],
])("%s stores %s in its own form", ([release, lines, printed]) => {
  expect(start(release).run(`conf t;${lines};do sh run`)).toContain(printed);
});

test.for([
  ["int gi1/0/5", "switchport mode trunk", "Command rejected"],
  ["int gi1/0/5", "service-policy input NONE", "not configured"],
  ["int gi1/0/5", "switchport access vlan", "Incomplete"],
  ["int vlan 99", "standby 1010 ip 192.0.2.2", "Invalid"],
  ["int gi1/0/5", "switchport nonegotiate", "on this interface: Gi1/0/5"],
  ["vtp version 3", "vlan 30", "not the primary server"],
  ["vtp mode off;vlan 2000", "vtp mode server", "extended VLAN(s) exist"],
  ["ip sla 1;icmp-echo 192.0.2.1;ip sla schedule 1 start-time now", "ip sla 1", "already running"],
  ["vtp mode client", "vlan 30", "CLIENT"],
  ["username a password b", "username a secret c", "both"],
  ["username a password b", "no username a", "[confirm]"],
  ["ip access-list ext USERS", "10 permit ip any any", "Duplicate"],
  ["ip access-list ext USERS;remark a", "remark a", "Duplicate remark"],
  ["ip access-list st 7;deny 10.0.0.0 0.0.0.255", "permit 10.0.0.5", "existing rule at sequence num 10"],
])("after %s, IOS does not run %s", ([before, line, says]) => {
  const { device, run } = start("ios-15");
  run(`conf t;${before}`);
  const text = device.fullText();
  expect(run(line)).toContain(says);
  expect(device.fullText()).toBe(text);
});

test.for([
  ["int vlan 99;shut", "interface"],
  ["no vlan 99", "interface"],
  ["int vlan 99;ip address 192.0.2.11 255.255.255.0", "address"],
  ["int po1;sw tr al vl 10", "uplink"],
  ["int range gi1/0/47-48;sw tr al vl add 30", "uplink"],
  ["int po1;sw tr native vl 99", "tagging"],
  ["ip routing", "route"],
  ["int vlan 99;ip access-group USERS in", "acl"],
  ["ip access-list st ADMINS;5 deny any", "login"],
  ["line vty 0 15;transport input none", "login"],
])("%s cuts management access until the rollback", ([lines, part]) => {
  const { device, run } = start("ios-xe-17");
  run(`conf t revert timer 1;${lines}`);
  expect(device.cuts).toContain(part);
  expect(device.keepsSessions).toBe(part === "login");
  device.settle("revert");
  expect(device.reachable).toBe(true);
});

test.for([
  ["vrf definition A", "route-target export 1:1", "rd 1:1"],
  ["", "ntp access-group peer 7", "access-list 7 permit any"],
  ["", "router ospf 2 vrf A", "vrf definition A"],
  ["int gi1/0/5", "duplex half", "speed 100"],
  ["int gi1/0/1;authentication port-control auto", "no switchport", "no authentication port-control"],
  ["track 1 ip sla 1", "track 1 list boolean or", "no track 1"],
])("after '%s', IOS-XE refuses %s until %s", ([before, line, remedy]) => {
  const { run } = start("ios-xe-17");
  expect(run(`conf t;${before};${line};do sh run`)).not.toContain(line);
  expect(run(`${remedy};${line};do sh run`)).toContain(line);
});

test("of the VTP servers, only the primary of version 3 creates an extended VLAN", () => {
  const { run } = start("ios-15");
  expect(run("conf t;vlan 2000;name LAB;exit")).toContain("Failed to create VLANs 2000");
  expect(run("do show vlan brief")).not.toContain("LAB");
  expect(run("vtp version 3;do vtp primary;;vlan 2000;name LAB;end;show vlan brief")).toContain("LAB");
  expect(run("show vtp status")).toContain("Primary Server");
});

test("a VTP server's VLANs and SNMPv3 users are neither listed nor rolled back", () => {
  const { run } = start("ios-15", "archive\n path flash:a");
  expect(run("conf t revert timer 1;vlan 30;name LAB;snmp-server user LAB g v3;end;sh run")).not.toContain("LAB");
  expect(run("configure revert now;show vlan brief")).toMatch(/30 +LAB/u);
  expect(run("show snmp user")).toContain("User name: LAB");
});

test.for([
  ["eos-4.28", { sessions: { one: { state: "pendingCommitTimer" } } }],
  ["eos-4.35", { sessions: { one: { state: "committed" } }, commitTimerSessionName: "one" }],
])("%s reports a commit timer", ([release, report]) => {
  const { run } = start(release);
  run("configure session one;hostname new;commit timer 00:01:00");
  expect(JSON.parse(run("show configuration sessions detail | json"))).toMatchObject(report);
  expect(run("configure session one abort;sh run | i hostname")).toBe("hostname access1");
});

test("an unknown start-up line can be removed and entered again", () => {
  const { run } = start("ios-15", "call-home\n contact me");
  expect(run("conf t;no call-home;do sh run")).not.toContain("contact");
  expect(run("call-home;contact me;do sh run")).toContain("call-home\n contact me");
  expect(run("contact you")).toContain("Invalid");
});

test("a model that prints a default prints it again", () => {
  const { run } = start("ios-15", "interface GigabitEthernet0/1\n speed auto");
  expect(run("conf t;int gi0/1;speed 100;no speed;do sh run | i speed")).toBe(" speed auto");
});

// The hashes are from `openssl passwd`.
test.for([
  "5 $1$test$7K3SwyGQbqqcAffeeSLso0",
  "sha512 $6$test$tuQafUXF3niHL3ViGvGFQufFl6WNK7TKD/SnpIhm32ldyu18XwzBBlSFX.vi8vKRU7L63g1Yu3QDxKHjV.x43/",
  "7 0822455D0A16",
])("%s accepts only its password", (stored) => {
  expect(["cisco", "other"].map((word) => verifies(stored, word))).toEqual([true, false]);
});

test("a restart keeps the port, the host key and a saved password, and loses unsaved lines", async () => {
  const folder = mkdtempSync(join(tmpdir(), "tenure-shell-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const options = { name: "a", platform: "ios", release: "ios-15", config: "", user: { name: "lab", password: "old" } };
  const first = await startKeptShell(options, folder);
  const { port, fingerprint } = first;
  login(first.device).run("conf t;username lab secret new;do wr;hostname unsaved");
  await first.stop();
  const second = await startKeptShell(options, folder);
  onTestFinished(() => second.stop());
  expect([second.port, second.fingerprint]).toEqual([port, fingerprint]);
  expect(second.device.text()).not.toContain("unsaved");
  expect(["old", "new"].map((word) => second.device.acceptsPassword("username lab", word, "old"))).toEqual([
    false,
    true,
  ]);
});
