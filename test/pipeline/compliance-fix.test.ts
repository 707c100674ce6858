/** `compliance --fix` and `--running`, on simulated IOS switches. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { sortedConfig } from "../support/cli/lab.ts";
import { gainLine, loseLines, switchSite } from "../support/cli/switch-site.ts";

let site, cli, start, added, neverRead;
beforeAll(async () => {
  ({ site, cli, start, added, neverRead } = await switchSite());
});
afterAll(() => site.stop());

/** The rule covers the devices whose names start with its own. */
const putRule = (name: string, fields: object, more = "") =>
  cli.ok("service put @ --record", `kind: compliance\n${yaml({ name, devices: `${name}*`, ...fields })}${more}`);
const yaml = (fields: object) =>
  Object.entries(fields)
    .map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`)
    .join("");

/** The lines that an action adds to and removes from a device. */
async function changesOf({ device }, action: () => Promise<unknown>) {
  const before = sortedConfig(device.running);
  await action();
  const after = sortedConfig(device.running);
  const only = (own, others, sign) => own.filter((line) => !others.includes(line)).map((line) => sign + line);
  return [...only(after, before, "+"), ...only(before, after, "-")];
}

const VLANS = "interface Vlan10\n no ip proxy-arp\ninterface Vlan20\n description b\ninterface Vlan30\n description c";

test("a fix writes the missing lines, and leaves waived blocks, compliant devices and other drift", async () => {
  const shell = await added("arp1", VLANS);
  await added("arp2", "interface Vlan10\n no ip proxy-arp\nbanner motd ^C\nKeep out\n^C\nvlan 999\n name parking");
  const waivers = [
    { devices: ["arp1"], path: "interface Vlan30 > no ip proxy-arp", reason: "old", expires: "2999-01-01" },
  ];
  const lines = "interface Vlan*\n no ip proxy-arp\nbanner motd ^C\nKeep out\n^C\nvlan 999\n name parking";
  await putRule("arp", { lines, waivers });
  gainLine(shell.device.running, "ntp server 192.0.2.77");
  const plan = await cli.plan("compliance --fix arp");
  expect(plan).toMatchObject({ title: "Fix compliance rule arp", devices: ["arp1"] });
  expect(await changesOf(shell, () => site.apply(plan))).toEqual([
    expect.stringContaining("+banner motd"),
    "+interface Vlan20 > no ip proxy-arp",
    "+vlan 999",
    "+vlan 999 > name parking",
  ]);
  await cli.ok("compliance --rule arp");
  expect(await cli.ok("compliance --fix arp")).toContain("Nothing to fix");
  const revert = await cli.plan(`plan revert ${plan.plan}`);
  expect(await cli.ok(`plan show ${revert.plan}`)).toContain("violates compliance rule arp (an error, allowed");
  expect(await changesOf(shell, () => site.apply(revert))).toContain("-interface Vlan20 > no ip proxy-arp");
});

test("a rule finds, refuses and deletes the default communities, and compares no other secret", async () => {
  const shell = await added("snmp1", "snmp-server community public RO\nsnmp-server community word-three RO");
  await added("snmp2", "snmp-server community word-three RO");
  await putRule("snmp", { lines: "snmp-server community public *\nsnmp-server community private *", forbidden: true });
  const resultsOf = async (words: string) => {
    const { out } = await cli.tenure(`compliance --json ${words}`);
    return JSON.parse(out).rules[0].results.map(({ device, result }) => `${device} ${result}`);
  };
  expect(await resultsOf("--rule snmp")).toEqual(["snmp1 fail", "snmp2 pass"]);
  expect(await resultsOf("--rule snmp --desired")).toEqual(["snmp1 fail", "snmp2 pass"]);
  const refused = await cli.tenure("load snmp2 @", "snmp-server community private RW\n");
  expect(refused.text).toContain("this would add 1 violation of compliance rule snmp");
  const plan = await cli.plan("compliance --fix snmp");
  expect(await changesOf(shell, () => site.apply(plan))).toEqual(["-snmp-server community public RO"]);
  await putRule("snmp", { lines: "snmp-server community word-three *", forbidden: true });
  expect(await resultsOf("--rule snmp")).toEqual(["snmp1 unknown", "snmp2 unknown"]);
});

test("a fix deletes forbidden lines, also secret ones, but no line of which only a part is forbidden", async () => {
  const trunk = "interface GigabitEthernet0/1\n switchport trunk allowed vlan 10,666";
  const secrets = "enable password word-one\nsnmp-server community word-two RO";
  const shell = await added("ban1", `${secrets}\n${trunk}\nline vty 0 4\n transport input telnet ssh`);
  const lines = `enable password *
interface *
 switchport trunk allowed vlan 666
line vty *
 transport input *telnet*`;
  await putRule("ban", { lines, forbidden: true });
  const { text, out } = await cli.tenure("compliance --fix ban --json --allow-management-path");
  expect(text.match(/not fixed on ban1: [^"]*only a part of the line/gu)).toHaveLength(2);
  expect(text).not.toContain("word-");
  expect(await changesOf(shell, () => site.apply(JSON.parse(out)))).toEqual(["-enable password word-one"]);
});

test.for([
  ["star", { lines: "logging host *" }, "has * in place of the text"],
  ["cel", { path: "/hostname", condition: 'value == "other"' }, "name a definition in the rule's field fix"],
])("a rule that does not say what to write is refused: %s", async ([name, fields, reason]) => {
  await added(`${name}1`, "");
  await putRule(name, fields);
  expect(await cli.tenure(`compliance --fix ${name}`)).toMatchObject({
    code: 1,
    text: expect.stringContaining(reason),
  });
});

test("a definition becomes a service for each violating device, and a later fix leaves the earlier ones", async () => {
  const [first] = [await added("time1", ""), await added("time2", "ntp server 192.0.2.5")];
  const definition = `---\nkind: definition\nname: clock\nversion: "1"\nrules: [{ lines: "ntp server \${params.server}" }]`;
  const fix = { definition: "clock", parameters: { server: "192.0.2.9" } };
  await putRule("time", { path: "/ntp-server", required: true, fix }, definition);
  expect(await changesOf(first, () => cli.apply("compliance --fix time"))).toEqual(["+ntp server 192.0.2.9"]);
  loseLines(first.device.running, "ntp server");
  await added("time.3", "");
  const later = await cli.plan("compliance --fix time");
  expect([later.devices, (await site.apply(later)).state]).toEqual([["time.3"], "applied"]);
  expect(await cli.ok("service list")).toMatch(/fix-time-time-3-[0-9a-f]{8}[^]*fix-time-time1/u);
  expect((await cli.plan(`plan revert ${later.plan}`)).devices).toEqual(["time.3"]);
});

test("options of a plan need --fix", async () => {
  expect(await cli.tenure("compliance --record")).toMatchObject({
    code: 2,
    text: expect.stringContaining("needs --fix"),
  });
});

test("a lost line fails only the running configuration, and its fix puts back that line alone", async () => {
  const acl = "ip access-list standard MGMT\n 10 permit 192.0.2.1\n 20 permit 192.0.2.2";
  const shell = await added(
    "lost1",
    `logging host 192.0.2.14\nenable secret 9 $9$only-a-test\nntp server 192.0.2.5\n${acl}`,
  );
  await putRule("lost", {
    lines: "logging host *\nenable secret *\nip access-list standard MGMT\n 10 permit 192.0.2.1",
  });
  for (const start of ["logging host", "enable secret", "ntp server", "10 permit"])
    loseLines(shell.device.running, start);
  await cli.tenure("drift lost1");
  expect(await cli.ok("compliance --rule lost --desired")).toContain("Compliant (desired state only)");
  const report = await cli.tenure("compliance --rule lost");
  expect(report.code).toBe(3);
  expect(report.text).toMatch(
    /^Running configuration[^]*logging host \*: the required line is missing\n +in version 2/u,
  );
  expect(await cli.ok("compliance --fix lost --desired")).toContain("does; repeat the fix without --desired");
  const goal = await site.goal("lost1");
  const fix = () => cli.apply("compliance --fix lost --allow-management-path");
  expect(await changesOf(shell, fix)).toEqual([
    "+enable secret 9 $9$only-a-test",
    "+ip access-list standard MGMT > 10 permit 192.0.2.1",
    "+logging host 192.0.2.14",
  ]);
  expect(await site.goal("lost1")).toBe(goal);
  await cli.ok("compliance --rule lost --running");
});

test("a rule's definition restores what only the device has lost, each time, and leaves other drift", async () => {
  const shell = await added("clock1", "ntp server 192.0.2.5");
  const rule = { resource: "NTP", where: 'value.servers.exists(s, s.address == "192.0.2.5")', required: true };
  const resources = [{ kind: "NTP", spec: { servers: [{ address: "192.0.2.5" }] } }];
  const definition = `---\nkind: definition\n${yaml({ name: "clock", version: "1", resources })}`;
  const loseServer = () => {
    loseLines(shell.device.running, "ntp server 192.0.2.5");
    return cli.tenure("drift clock1");
  };
  const fix = () => cli.apply("compliance --fix clock --running");
  await putRule("clock", rule);
  gainLine(shell.device.running, "ntp server 192.0.2.77");
  await loseServer();
  const refused = await cli.tenure("compliance --fix clock --running");
  expect(refused.text).toContain("run: tenure plan create --device clock1 --direction enforce");

  await putRule("clock", { ...rule, fix: { definition: "clock" } }, definition);
  expect(await changesOf(shell, fix)).toEqual(["+ntp server 192.0.2.5"]);
  await loseServer();
  expect(await changesOf(shell, fix)).toEqual(["+ntp server 192.0.2.5"]);
  await cli.ok("compliance --rule clock --running");
});

test("a fix negates a setting that cannot be deleted, and its revert also returns the drift that it removed", async () => {
  const shell = await added("web1", "ip http server");
  await putRule("web", { lines: "ip http server\nlogging host *", forbidden: true });
  gainLine(shell.device.running, "logging host 192.0.2.66");
  await cli.tenure("drift web1");
  const before = sortedConfig(shell.device.running);
  const plan = await cli.plan("compliance --fix web --running");
  expect(await changesOf(shell, () => site.apply(plan))).toEqual([
    "+no ip http server",
    "-ip http server",
    "-logging host 192.0.2.66",
  ]);
  await putRule("web-off", { devices: "web1", lines: "no ip http server" });
  await cli.apply(`plan revert ${plan.plan}`);
  expect(sortedConfig(shell.device.running)).toEqual(before);
});

test("a fix covers only the blocks having a line, and deletes the other servers", async () => {
  const ports =
    "interface GigabitEthernet0/1\n switchport mode access\ninterface GigabitEthernet0/2\n switchport mode trunk";
  const servers = "ntp server 192.0.2.1 prefer\nntp server 192.0.2.2\nntp server 192.0.2.9";
  const shell = await added("edge1", `${ports}\n${servers}`);
  await putRule("edge", {
    having: "switchport mode access",
    lines:
      "interface *\n spanning-tree bpduguard enable\nntp server 192.0.2.1\nntp server 192.0.2.2\nntp server 192.0.2.3",
    noOther: "ntp server *",
  });
  const before = sortedConfig(shell.device.running);
  const plan = await cli.plan("compliance --fix edge --running");
  expect(await changesOf(shell, () => site.apply(plan))).toEqual([
    "+interface GigabitEthernet0/1 > spanning-tree bpduguard enable",
    "+ntp server 192.0.2.1",
    "+ntp server 192.0.2.3",
    "-ntp server 192.0.2.1 prefer",
    "-ntp server 192.0.2.9",
  ]);
  await cli.ok("compliance --rule edge --running");
  await cli.apply(`plan revert ${plan.plan}`);
  expect(sortedConfig(shell.device.running)).toEqual(before);
});

test("two devices are compared without their secrets", async () => {
  await added("twin1", "enable password word-one\nntp server 192.0.2.1");
  await added("twin2", "enable password word-one\nntp server 192.0.2.2");
  const { text } = await cli.tenure("history twin2 --against twin1");
  expect(text.match(/^[+-]\w.*/gmu)).toEqual([
    "-hostname twin1",
    "+hostname twin2",
    "-ntp server 192.0.2.1",
    "+ntp server 192.0.2.2",
  ]);
  expect(text).toContain("secrets are not compared");
});

test("the revert of a restore undoes what it wrote, and keeps the drift that it adopted", async () => {
  const shell = await added("back1", "ntp server 192.0.2.1\nntp server 192.0.2.2");
  const { running } = shell.device;
  loseLines(running, "ntp server 192.0.2.1");
  gainLine(running, "interface Vlan7", "description adopted");
  await cli.tenure("drift back1");
  loseLines(running, "ntp server 192.0.2.2");
  gainLine(running, "interface Vlan8", "description later");
  await cli.tenure("drift back1");
  const before = sortedConfig(running);
  const plan = await cli.plan("device restore back1 --version 2");
  expect(await changesOf(shell, () => site.apply(plan))).toContain("+ntp server 192.0.2.2");
  await cli.apply(`plan revert ${plan.plan}`);
  expect(sortedConfig(shell.device.running)).toEqual(before);
  await cli.ok("drift back1");
});

test("a fix deletes a forbidden line that only the device has, and adopts no block of the device", async () => {
  const shell = await added("own1", "");
  await putRule("own", { lines: "logging host *", forbidden: true });
  await putRule("own-arp", { devices: "own1", lines: "interface Vlan*\n no ip proxy-arp" });
  gainLine(shell.device.running, "logging host 192.0.2.66");
  gainLine(shell.device.running, "interface Vlan99", "description new");
  await cli.tenure("drift own1");
  expect(await changesOf(shell, () => cli.apply("compliance --fix own --running"))).toEqual([
    "-logging host 192.0.2.66",
  ]);
  expect((await cli.tenure("compliance --fix own-arp --running")).text).toContain("its block has drifted");
});

test("search and query answer from the last read with its age, and a device that was never read is unknown", async () => {
  const shell = await added("seen1", "ntp server 192.0.2.5");
  await putRule("seen", { lines: "ntp server *" });
  gainLine(shell.device.running, "ntp server 192.0.2.200");
  await cli.tenure("drift seen1");
  await shell.stop();
  expect(await cli.plan("search 192.0.2.200")).toMatchObject({ total: 0 });
  expect(await cli.ok("search 192.0.2.200 --running --devices seen*")).toMatch(/^Found 1 node.*last read \d+ \w+ ago/u);
  const page = await cli.plan("query seen* /ntp-server --running");
  expect(page).toMatchObject({ total: 2, reads: [{ device: "seen1", version: 2, ageSeconds: expect.any(Number) }] });
  expect(page.rows[0]).not.toHaveProperty("changed");
  await cli.ok("compliance --rule seen --running");

  await neverRead("seen2");
  for (const line of ["search nothing --devices seen*", "query seen* /logging-host", "compliance --rule seen"]) {
    const { code, text } = await cli.tenure(`${line} --running`);
    expect({ line, code }).toEqual({ line, code: 1 });
    expect(text).toMatch(/seen2: never read/u);
    expect(text).not.toMatch(/No match|Compliant/u);
  }
  expect((await cli.tenure("compliance --fix seen --running")).code).toBe(1);
});

test("a failed read is named, and new hardware that was never read is unknown", async () => {
  const shell = await added("gone1", "ntp server 192.0.2.5");
  await putRule("gone", { lines: "ntp server *" });
  await shell.stop();
  await cli.tenure("drift gone1");
  expect(await cli.tenure("compliance --rule gone --running")).toMatchObject({
    code: 1,
    text: expect.stringMatching(/unknown +gone1: a later read failed[^]*an earlier one was checked: gone1/u),
  });
  expect(await cli.ok("search ntp --running --devices gone1")).toContain("a later read failed on gone1");

  const { port } = await start("hostname blank");
  await cli.ok(`device set gone1 --address 127.0.0.1:${port} --accept-new-host-key`);
  expect(await cli.tenure("compliance --rule gone --running")).toMatchObject({
    code: 1,
    text: expect.stringMatching(/unknown +gone1: it may be new hardware/u),
  });
  await cli.tenure("drift gone1");
  expect((await cli.tenure("compliance --rule gone --running")).code).toBe(3);
});

test("a rule about lines whose read is skipped is unknown", async () => {
  await added("skip1", "snmp-server location a", "--provider-option skipReads=snmp-users");
  for (const [fields, code] of [
    [{ lines: "snmp-server user *", forbidden: true }, 1],
    [{ lines: "snmp-server user noc *" }, 1],
    [{ path: "/snmp-server-user-v3", condition: "false" }, 1],
    [{ lines: "snmp-server location *" }, 0],
    [{ path: "/hostname", required: true }, 0],
  ]) {
    await putRule("skip", fields);
    expect(await cli.tenure("compliance --rule skip --desired")).toMatchObject({ code });
    expect(await cli.tenure("compliance --rule skip")).toMatchObject({ code });
  }
});
