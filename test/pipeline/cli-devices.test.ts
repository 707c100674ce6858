/** The pipeline on simulated IOS and EOS shells. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { commandLine, linesService, sortedConfig, summary } from "../support/cli/lab.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";

const CONFIG = `hostname edge
enable secret 9 $9$only-a-test
snmp-server community hidden-word RO
vrf definition RED
interface GigabitEthernet0/1
 description uplink
 ip address 192.0.2.1 255.255.255.0
interface GigabitEthernet0/2
 switchport mode trunk
interface GigabitEthernet0/3
 switchport trunk allowed vlan 10,20
line vty 0 15
 exec prompt timestamp
ntp server 192.0.2.9
banner motd ^C
end
edge#
^C
`;
const login = { username: LOGIN.name, password: LOGIN.password, enable: "second" };
const PROFILES = {
  "hidden-notes": 'secrets: [{ path: "/tenure-cli:interface/description", returned: stable }]',
  "wrong-path": `managementPaths: ["/tenure-cli:interface[id='1']"]`,
  "wrong-secret": 'secrets: [{ path: "/tenure-cli:interface/note", returned: stable }]',
};
let site, cli;

beforeAll(async () => {
  const folder = mkdtempSync(join(tmpdir(), "tenure-profiles-"));
  const profiles = Object.entries(PROFILES).map(([name, field]) => {
    const file = join(folder, `${name}.yaml`);
    writeFileSync(file, `kind: device-profile\nname: ${name}\nprovider: cli\nextends: cisco-ios-cli\n${field}\n`);
    return file;
  });
  site = await startSite({ exactApprovals: true, skipsPauses: true, config: { profiles } });
  site.atEnd(() => rmSync(folder, { recursive: true }));
  cli = commandLine(site);
});
afterAll(() => site.stop());

async function start(platform = "ios", config = CONFIG) {
  const shell = await ShellSimulator.start({ platform, config, user: LOGIN, enable: "second", accepts: /^example /u });
  site.atEnd(() => shell.stop());
  return shell;
}

async function added(name, ...settings) {
  const shell = await start(...settings);
  // The session uses none of the interfaces, although the terminal lines suggest a tunnel.
  const options = "--provider-option writeUntested=true --provider-option managementSource=127.0.0.1";
  await cli.add(name, shell.port, login, `--provider cli ${options}`);
  return shell;
}

async function addedWithProfile(name) {
  const shell = await start();
  await cli.add(name, shell.port, login, `--provider cli --profile ${name} --provider-option writeUntested=true`);
  return shell;
}

test("show, search, query, blame, drift and diff work on lines, without secrets", async () => {
  const { device } = await added("read");
  const shown = await cli.ok("show read --as tree");
  expect(shown).toContain("interface GigabitEthernet0/1\n description uplink\n");
  expect(shown + (await site.goal("read"))).not.toMatch(/hidden-word|only-a-test/u);
  expect(await cli.ok("load read @ --replace /", shown)).toMatch(/no changes/iu);
  expect(await cli.ok("search 192.0.2.1")).toContain("GigabitEthernet0/1");
  const found = async (text) => JSON.parse(await cli.ok(["search", text, "--json"])).rows.map((row) => row.text);
  expect(await found("description upl")).toEqual(["description uplink"]);
  expect(await found("uplink")).toEqual(["uplink"]);
  expect(await found("snmp-server community")).toEqual(["snmp-server community RO"]);
  expect(await found("community secret")).toEqual([]);
  expect(await cli.ok("query read /interface/description")).toContain("uplink");
  expect(await cli.ok("blame read /hostname")).toContain("import");
  const { revision } = (await site.status()).health;
  device.linesOf("snmp")[0].text = "snmp-server community other-word RO";
  device.linesOf("interface")[0].lines.push({ text: "ip ospf cost 5", lines: [] });
  const drift = await cli.tenure("drift read");
  expect(drift.text).toMatch(/interface GigabitEthernet0\/1\n.*ip ospf cost 5[^]*snmp-server community secret/u);
  expect(drift.text).not.toContain("-word");
  await cli.ok("import read --overwrite-desired");
  expect(await cli.ok(`diff ${revision} ${revision + 1}`)).toMatch(/\+ +ip ospf cost 5/u);
});

test("a negation that matches no line is a warning of the plan, of a procedure, and of an empty change", async () => {
  await added("missed");
  const warning =
    /missed: line 1: "no ntp server 192.0.2.8": it matches no line in desired state; the nearest is "ntp server 192.0.2.9"/gu;
  const text = "no ntp server 192.0.2.8\nntp server 192.0.2.7\n";
  expect((await cli.tenure("load missed @", "no ntp server 192.0.2.8")).text.match(warning)).toHaveLength(1);
  const { plan } = await cli.plan("load missed @", text);
  expect(await cli.ok(`plan show ${plan}`)).toMatch(warning);
  writeFileSync(join(site.folder, "ntp.cfg"), text);
  const procedure = "kind: procedure\nname: ntp\neach: [missed]\nsteps: [{ load: { file: ntp.cfg } }]\n";
  const started = await cli.plan("plan create --procedure @", procedure);
  expect(await cli.ok(`plan show ${started.plan}`)).toMatch(warning);
  expect(await cli.ok(`plan approve ${started.plan} --digest ${started.digest}`)).toContain("applied");
});

test("a banner with a question mark and the usual delimiter is written", async () => {
  const { device } = await added("banner");
  expect(await cli.apply("load banner @", "banner motd #\nQuestions?\nCall ^ the NOC\n#")).toContain("banner applied");
  expect(device.text()).toContain("banner motd ^C\nQuestions?\nCall ^ the NOC\n^C");
});

test.for([
  ["truncated", (text) => text.slice(0, text.indexOf("ntp")), "last line"],
  ["in-banner", (text) => text.slice(0, text.indexOf("\nedge#")), "does not end"],
  ["logged", (text) => text.replace("ntp", "*Mar  1 00:00:01: %SYS-5-CONFIG_I: Configured\nntp"), "printed"],
])("a read that is %s is not imported", async ([name, damage, says]) => {
  const shell = await added(name);
  const goal = await site.goal(name);
  shell.fault = (line, run) => (line === "show running-config" ? damage(run()) : run());
  expect(await cli.tenure(`import ${name}`)).toMatchObject({ code: 1, text: expect.stringContaining(says) });
  expect(await site.goal(name)).toBe(goal);
});

test("a wrong enable password is sent once, and the generic profile only reads", async () => {
  const shell = await start();
  await expect(cli.add("generic", shell.port, { ...login, enable: "wrong" })).rejects.toThrow(
    "refused the enable password",
  );
  expect(shell.log.filter((line) => line === "enable")).toHaveLength(1);
  await cli.add("generic", shell.port, login, "--profile cli-generic");
  expect(await cli.ok("show generic --as tree")).toContain("hostname edge\nenable secret secret ");
  await expect(cli.plan("load generic @", "ntp server 192.0.2.8")).rejects.toThrow("read-only");
});

test("the first write needs a device test", async () => {
  await cli.add("untested", (await start()).port, login);
  await expect(cli.plan("load untested @", "ntp server 192.0.2.8")).rejects.toThrow("tenure device test untested");
  expect(await cli.apply("device test untested")).toMatch(/^applied/u);
  expect(await cli.apply("load untested @", "ntp server 192.0.2.8")).toBe("applied: untested applied.");
});

test("a service sends exactly the commands of its plan, and its removal restores the device", async () => {
  const shell = await added("lines");
  const before = sortedConfig(shell.device.running);
  const secret = `${site.folder}-secret`;
  onTestFinished(() => rmSync(secret));
  writeFileSync(secret, "peer-word", { mode: 0o600 });
  const lines = `interface GigabitEthernet0/3
 description \${params.text}
 no shutdown
 switchport trunk allowed vlan add 30
route-map IN permit 10
 set local-preference 50
router bgp 64500
 neighbor 192.0.2.2 password \${params.key}
 neighbor 192.0.2.2 remote-as 64501
banner login ^C
edge(config)#
^C`;
  const plan = await cli.plan(
    "service put @",
    linesService("peer", "lines", [{ lines }], { text: "to the core", key: { secretRef: `file:${secret}` } }),
  );
  const review = await cli.ok(`plan show ${plan.plan}`);
  expect(review).toMatch(/Commands for lines[^]*remote-as 64501\n.*password \(secret\)/u);
  expect((await site.apply(plan)).state).toBe("applied");
  const { commands } = (await site.section(plan, "lines")).cli;
  expect(shell.log.slice(shell.log.indexOf("configure terminal") + 1, shell.log.indexOf("end"))).toEqual(
    commands.map((each) => each.trim().replace("(secret)", "peer-word")),
  );
  expect(shell.device.startup).toContain("vlan 10,20,30");
  expect(await cli.apply("service remove peer")).toBe("applied: lines applied.");
  expect(sortedConfig(shell.device.running)).toEqual(before);
});

test("a plan is stale if an unrelated line would add a command, and its refresh lists that command", async () => {
  const shell = await added("more");
  const plan = await cli.plan("load more @ --allow-unrelated", "interface GigabitEthernet0/1\n vrf forwarding RED");
  shell.device.linesOf("interface")[0].lines.push({ text: "ipv6 enable", lines: [] });
  expect(summary(await site.apply(plan))).toMatch(/^stale.*other commands than were approved.*tenure plan refresh/u);
  expect(shell.log).not.toContain("configure terminal");
  const refreshed = await cli.plan(`plan refresh ${plan.plan}`);
  expect((await site.section(refreshed, "more")).cli.commands).toContain(" ipv6 enable");
  expect((await site.apply(refreshed)).state).toBe("applied");
});

test("a write that is repeated after a lost session is compared with the plan again", async () => {
  const shell = await added("again");
  await cli.ok("device set again --timeout commit=2");
  const plan = await cli.plan("load again @ --allow-unrelated", "interface GigabitEthernet0/1\n vrf forwarding RED");
  shell.fault = (line, run) => {
    if (!line.startsWith("interface")) return run();
    shell.fault = undefined;
    shell.device.linesOf("interface")[0].lines.push({ text: "ipv6 enable", lines: [] });
    return undefined;
  };
  expect(summary(await site.apply(plan))).toMatch(/again not-applied.*other commands than were approved/u);
  expect(shell.log.filter((line) => line === "configure terminal")).toHaveLength(1);
});

test("a plan names drift and the cause of its staleness as lines", async () => {
  const { device } = await added("worded");
  const port = device.linesOf("interface")[0];
  port.lines[0].text = "description moved";
  const plan = await cli.plan("load worded @", "ntp server 192.0.2.8");
  port.lines.push({ text: "shutdown", lines: [] });
  expect(summary(await site.apply(plan))).toContain('extra line "interface GigabitEthernet0/1 > shutdown"');
  const { text } = await cli.tenure(`plan show ${plan.plan}`);
  expect(text).toContain('interface GigabitEthernet0/1: desired "description uplink", running "description moved"');
});

test("a value that only a rule of the profile hides is listed as a fingerprint, and is sent", async () => {
  const shell = await addedWithProfile("hidden-notes");
  shell.device.linesOf("interface")[0].lines[0].text = "description other";
  const plan = await cli.plan("plan create --device hidden-notes --direction enforce");
  expect((await site.section(plan, "hidden-notes")).cli.commands[1]).toMatch(/^ description secret /u);
  expect((await site.apply(plan)).state).toBe("applied");
  expect(shell.log).toContain("description uplink");
});

test("a change of a terminal line needs --allow-management-path", async () => {
  await added("vty", "ios", "hostname edge\nline vty 0 4\n transport input ssh");
  const lines = "line vty 0 4\n transport input none";
  await expect(cli.plan("load vty @", lines)).rejects.toThrow("--allow-management-path");
  const plan = await cli.plan("load vty @ --allow-management-path", lines);
  expect((await site.section(plan, "vty")).operations).toMatchObject([{ impact: "management-path" }]);
});

test("a refusal names each line without a pattern, and a revert has the permissions of its plan", async () => {
  const { device } = await added("back", "ios", "hostname edge\nline vty 0 4\n transport input ssh");
  const before = device.text();
  const lines = "example one\nline vty 0 4\n example two";
  expect((await cli.tenure("load back @ --allow-management-path", lines)).text).toMatch(
    /(?=[^]*"example one")[^]*"example two"/u,
  );
  const plan = await cli.plan("load back @ --allow-management-path --allow-unmatched-lines", lines);
  await site.apply(plan);
  expect(await cli.apply(`plan revert ${plan.plan}`)).toBe("applied: back applied.");
  expect(device.text()).toBe(before);
});

test("the ACL of a terminal line is management access, and another ACL is not", async () => {
  const acl = (name) => `ip access-list standard ${name}\n 10 permit 192.0.2.0 0.0.0.255\n`;
  await added(
    "filtered",
    "ios",
    `hostname edge\n${acl("ADMINS")}${acl("POLLERS")}line vty 0 4\n access-class ADMINS in`,
  );
  const deny = (name) => cli.plan("load filtered @", `ip access-list standard ${name}\n 5 deny any`);
  await expect(deny("ADMINS")).rejects.toThrow("--allow-management-path");
  expect((await deny("POLLERS")).state).toBe("waiting");
});

test("impact names the lines that use a VLAN, and a plan that takes it off a trunk is disruptive", async () => {
  await added("vlans", "eos", "hostname edge\nvlan 20\ninterface Ethernet1\n   switchport mode trunk");
  expect(JSON.parse(await cli.ok("impact vlans vlan 20 --json"))).toMatchObject({
    steps: [{ line: "interface Ethernet1 > switchport mode trunk", targetLine: "vlan 20" }],
    complete: false,
  });
  const plan = await cli.plan("load vlans @", "interface Ethernet1\n switchport trunk allowed vlan 40");
  expect(await site.section(plan, "vlans")).toMatchObject({
    impact: { disruptive: 1 },
    effects: [{ message: "Ethernet1 no longer carries any VLAN but 40" }],
  });
});

test("an unusable management path stops a plan, and an unusable secret stops the import", async () => {
  await addedWithProfile("wrong-path");
  await expect(cli.plan("load wrong-path @", "ntp server 192.0.2.8")).rejects.toThrow(
    /profile wrong-path cannot use .* in managementPaths: interface has no key id\. Nothing was sent/u,
  );
  await cli.ok("drift wrong-path");
  await expect(addedWithProfile("wrong-secret")).rejects.toThrow("in secrets: the modules have no tenure-cli:note");
});

test("exclusive, absent and depends keep their meaning", async () => {
  const { device } = await added("kinds");
  const rules = [
    { lines: "ntp server ${each}", for: "each in ['192.0.2.7', '192.0.2.8']", exclusive: true },
    { lines: "interface GigabitEthernet0/3\n switchport trunk allowed vlan 10", absent: true },
    { lines: "interface GigabitEthernet0/1\n description uplink", relation: "depends" },
  ];
  expect(await cli.apply("service put @", linesService("kinds", "kinds", rules))).toBe("applied: kinds applied.");
  expect(device.text().match(/ntp server .*|vlan \d.*/gu)).toEqual([
    "vlan 20",
    "ntp server 192.0.2.7",
    "ntp server 192.0.2.8",
  ]);
  await cli.apply("service remove kinds");
  expect(device.text()).toContain("description uplink");
});

test("what would add a command or cut traffic is refused", async () => {
  await added("guard");
  const put = (lines, p) =>
    cli.plan(
      "service put @",
      linesService("guard", "guard", [{ lines: `interface GigabitEthernet0/2\n ${lines}` }], { p }),
    );
  await expect(put("description ${params.p}", "x\n shutdown")).rejects.toThrow("line break");
  await expect(put("description ${params.p}", "why? not")).rejects.toThrow("question mark");
  await expect(put("no description ${params.p}", "old")).rejects.toThrow("whatever its value");
  const load = (lines) => cli.plan("load guard @", `interface GigabitEthernet0/1\n ${lines}`);
  await expect(load("no ip address 10.9.9.9 255.0.0.0")).rejects.toThrow("another value");
  await expect(put("${params.p}", "shutdown")).rejects.toThrow("first word");
  await expect(put("tx-ring-limit ${params.p}", "30 more")).rejects.toThrow("several words");
  await expect(put("tx-ring-limit ${params.p}", 30)).rejects.toThrow("--allow-unmatched-lines");
  await expect(
    cli.plan("load guard @", "interface GigabitEthernet0/2\n switchport trunk allowed vlan add 5"),
  ).rejects.toThrow("no list to add to");
  await expect(put("switchport trunk allowed vlan add ${params.p}", 5)).rejects.toThrow("is not in desired state");
});

test("a line that the device puts into a new block is adopted, unless the request rules it out", async () => {
  const shell = await added("filled");
  shell.fault = (line, run) => {
    const output = run();
    if (line === "mtu 1400")
      shell.device.linesOf("interface Loopback1")[0].lines.push({ text: "ipv6 enable", lines: [] });
    return output;
  };
  const block = "interface Loopback1\n mtu 1400";
  expect(await cli.apply("load filled @", `${block}\n no ipv6 enable`)).toMatch(/^aborted.*ipv6 enable/u);
  expect(await cli.apply("load filled @", block)).toMatch(/^applied/u);
});

test.for(["ios", "eos"])("on %s, an edit that failed verification is planned as the device showed it", async (name) => {
  const shell = await added(name, name, "hostname edge\nntp server 192.0.2.9");
  shell.fault = (line, run) => {
    const output = run();
    for (const each of shell.device.linesOf("ntp")) each.text = each.text.replace(/ [a-z]+$/u, "$&.example.net");
    return output;
  };
  const failed = await cli.plan(`load ${name} @`, "ntp server time\nlogging host 192.0.2.3");
  const command = `plan refresh ${failed.plan} --as-shown`;
  await expect(cli.plan(command)).rejects.toThrow("no CLI device showed other lines");
  expect(summary(await site.apply(failed))).toMatch(/^aborted.*verification failed/u);
  expect((await cli.tenure(`plan show ${failed.plan}`)).text).toContain(`tenure ${command}`);

  expect((await cli.tenure(command)).text).toContain('showed it: extra line "ntp server time.example.net"');
  const again = await cli.plan(command);
  expect(again.state).toBe("waiting");
  expect((await site.apply(again)).state).toBe("applied");
  await cli.ok(`drift ${name}`);
  expect(shell.device.text()).toContain("ntp server time.example.net");
  expect(shell.device.text()).toContain("logging host 192.0.2.3");

  const put = await cli.plan("service put @", linesService(name, name, [{ lines: "ntp server clock" }]));
  await site.apply(put);
  expect((await cli.tenure(`plan refresh ${put.plan} --as-shown`)).text).toMatch(
    /not made by set, delete or load[^]*extra line "ntp server clock.example.net"/u,
  );
});

test("--as-shown takes no line that the undo kept, and undoes no later change", async () => {
  const shell = await added("later");
  shell.fault = (line, run) => {
    const output = run();
    if (line === "description core") {
      shell.device.linesOf("interface GigabitEthernet0/1")[0].lines.find(({ text }) => text === line).text += "-1";
      shell.device.running.lines.push({ text: "logging host 192.0.2.77", lines: [] });
    }
    return output;
  };
  const failed = await cli.plan("load later @", "interface GigabitEthernet0/1\n description core");
  expect(summary(await site.apply(failed))).toMatch(/^aborted.*192\.0\.2\.77/u);
  const command = `plan refresh ${failed.plan} --as-shown`;
  const corrected = await cli.plan(command);
  expect((await site.apply(corrected)).state).toBe("applied");
  expect(await site.goal("later")).toContain("core-1");
  expect(await site.goal("later")).not.toContain("192.0.2.77");

  for (const line of ["description newer", "no description"]) {
    await cli.ok("load later @ --record", `interface GigabitEthernet0/1\n ${line}`);
    await expect(cli.ok(command)).rejects.toThrow(/description has changed since the failed plan/u);
  }
});

test("--as-shown says that the device ignored the only line", async () => {
  const shell = await added("ignores");
  shell.fault = (line, run) => (line.startsWith("logging host") ? "" : run());
  const failed = await cli.plan("load ignores @", "logging host 192.0.2.3");
  await site.apply(failed);
  const { text } = await cli.tenure(`plan refresh ${failed.plan} --as-shown`);
  expect(text).toContain('missing line "logging host 192.0.2.3"');
});

test("a port that the goal lacks is emptied, and is then in sync", async () => {
  const { device } = await added("port");
  expect(await cli.apply("delete port interface GigabitEthernet0/1")).toBe("applied: port applied.");
  expect(device.linesOf("interface GigabitEthernet0/1")).toMatchObject([{ lines: [] }]);
  await cli.ok("drift port");
});

test("compliance rules report lines, and refuse a plan that adds a violation", async () => {
  await added(
    "audit",
    "eos",
    "hostname audit\nntp server 192.0.2.9\ninterface Ethernet1\n   mtu 9000\ninterface Ethernet2",
  );
  const rule = (name, fields) => `kind: compliance\nname: ${name}\ndevices: [audit]\n${fields}\n`;
  const rules = [
    rule("mtu", 'lines: "interface Ethernet*\\n mtu 9000"'),
    rule("logs", "lines: logging host *\nforbidden: true"),
  ];
  await cli.apply("service put @", rules.join("---\n"));
  expect((await cli.tenure("compliance")).text).toMatch(/interface Ethernet2 > mtu 9000.*missing/u);
  await expect(cli.plan("load audit @", "logging host 192.0.2.3")).rejects.toThrow("forbidden");
  const checks = join(site.folder, "checks.yaml");
  writeFileSync(checks, "checks: [{ check: interfaces, delay: 0s, settle: 5s, hold: 0s }]");
  expect(
    await cli.apply(
      `load audit @ --checks ${checks}`,
      "interface Ethernet2\n mtu 9000\n shutdown\nbanner motd\nHello\nEOF",
    ),
  ).toBe("applied: audit applied.");
  await cli.ok("compliance");
});

test("Ansible's network_cli adds CLI devices, and leaves the provider of an existing one", async () => {
  const [[yang], shell] = [await site.imported(["yang"]), await start("eos", "hostname leaf")];
  const [inventory, file] = [join(site.folder, "hosts.ini"), join(site.folder, "login.json")];
  writeFileSync(file, JSON.stringify(login), { mode: 0o600 });
  writeFileSync(
    inventory,
    `yang\nleaf\n[all:vars]\nansible_host=127.0.0.1\nansible_port=${shell.port}\nansible_connection=ansible.netcommon.network_cli\n`,
  );
  await cli.ok(`inventory load ${inventory} --credentials file:${file} --accept-new-host-key`);
  expect(await site.show("leaf")).toMatchObject({ provider: "cli", profile: { name: "arista-eos-cli" } });
  expect(await site.show("yang")).toMatchObject({ provider: "netconf", address: `127.0.0.1:${yang.port}` });
});
