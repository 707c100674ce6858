/** Devices that are only read: from a router.db to drift checks, and a profile that comes to hide more. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { SshServer, generateHostKey } from "../../simulator/protocols/netconf/ssh-server.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { commandLine, linesService } from "../support/cli/lab.ts";
import { mockTerminal } from "../support/cli/mock-terminal.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";

const folder = mkdtempSync(join(tmpdir(), "tenure-backups-"));
const login = { username: LOGIN.name, password: LOGIN.password, enable: "second" };
const hostKey = generateHostKey();
let site, cli;

function file(name, text) {
  writeFileSync(join(folder, name), text, { mode: 0o600 });
  return join(folder, name);
}

const ownProfile = (dialect) =>
  file("own.json", JSON.stringify({ kind: "device-profile", name: "own", provider: "cli", dialect }));

async function serve(device) {
  const server = new SshServer({
    port: 0,
    hostKey,
    passwordMethod: "password",
    serves: "shell",
    logins: { users: [LOGIN], attempt: ({ user }) => ({ kind: "accepted", user }) },
    onSession(wire) {
      const receive = mockTerminal(device, (text) => wire.write(Buffer.from(text)));
      return { receive: (bytes) => receive(Buffer.from(bytes).toString()), transportClosed: () => undefined };
    },
  });
  await server.listen();
  site.atEnd(() => server.close());
  return server.port;
}

beforeAll(async () => {
  const profiles = [ownProfile({ broadSecrets: false, opaqueSecrets: ["^password ENC"] })];
  site = await startSite({ skipsPauses: true, config: { profiles } });
  site.atEnd(() => rmSync(folder, { recursive: true }));
  cli = commandLine(site);
});
afterAll(() => site.stop());

/** It encrypts its key again for each read. */
function firewall() {
  const state = { reads: 0, community: "hidden-a", hash: "SH2aaaa", policies: [1, 2] };
  const config = () => `#config-version=A\n#conf_file_ver=${(state.reads += 1)}
config system snmp community\n    edit 1\n        set name "${state.community}"\n    next\nend
config user radius\n    edit "a"\n        set secret ENC SH2${String(state.reads).padStart(5, "0")}\n    next\nend
config system admin\n    edit "a"\n        set password ENC ${state.hash}\n    next\nend
config firewall policy\n${state.policies.map((id) => `    edit ${id}\n        set action accept\n    next\n`).join("")}end`;
  const replies = { show: config, "get system status": () => "Version: FortiGate-60F v7.4", "": () => "" };
  const pager = { rows: 5, prompt: "--More-- ", erase: "\r         \r" };
  return { state, prompt: "fw $ ", pager, reply: (line) => replies[line]?.() ?? "Unknown action 0" };
}

test("a firewall from a router.db is backed up, and only real changes are drift", async () => {
  const device = firewall();
  const inventory = file("router.db", `fw:127.0.0.1:${await serve(device)}:fortios:a:hidden-b\nold:ios:down\n`);
  const load = `inventory load ${inventory} --credentials file:${file("login", JSON.stringify(login))} --accept-new-host-key`;
  expect(await cli.ok(load)).toMatch(/profile fortinet-fortios-cli[^]*\(not up\): old[^]*1 added/u);
  expect(await cli.ok(load)).toContain("1 unchanged");
  expect(await cli.ok("import fw")).toContain("Warning: fw: secrets are guessed by profile fortinet-fortios-cli");
  const shown = await cli.ok("show fw --as tree");
  expect(shown).toContain("    edit 2\n        set action accept\n    next\nend\n");
  expect(shown + (await site.goal("fw"))).not.toMatch(/hidden-|SH2/u);
  expect(await cli.ok("drift fw")).toContain("in sync");
  expect(await cli.ok("import fw")).toMatch(/unchanged +\d+ nodes\n$/u);
  for (const change of [{ community: "hidden-c" }, { hash: "SH2bbbb" }, { policies: [2, 1] }]) {
    Object.assign(device.state, change);
    expect(await cli.tenure("drift fw")).toMatchObject({ code: 3, text: expect.not.stringContaining("hidden-") });
    expect(await cli.ok("import fw --overwrite-desired")).not.toContain("guessed");
  }
  expect(await cli.ok("drift fw")).toContain("in sync");
  device.state.reads = 90_000;
  await cli.ok("drift fw");
  expect(await cli.ok("show fw --running --secrets")).toContain("set secret ENC SH2900");
});

test("a platform without show version is recognised", async () => {
  await cli.add("found", await serve(firewall()), login);
  expect(await cli.ok("device show found")).toContain("fortinet-fortios-cli");
});

/** It prints the time before each output. */
async function addedVrp(name) {
  const state = { vlan: 10 };
  const replies = {
    "display version": () => "Huawei Versatile Routing Platform Software",
    "display current-configuration": () => `${vrpConfig(state.vlan)}return`,
  };
  const reply = (line) => `2030-01-31 10:00:00.120\n${replies[line]?.() ?? "Error: Unrecognized command"}`;
  await cli.add(name, await serve({ prompt: "<sw>", reply }), login);
  return state;
}

const vrpConfig = (vlan) => `#\nsysname sw\n#\ninterface GE0/0/1\n port default vlan ${vlan}\n#\n`;

test("the drift of a read-only device has no commands, and each hint works", async () => {
  const state = await addedVrp("vrp");
  state.vlan = 20;
  const accept = "plan create --device vrp --direction accept";
  const { text } = await cli.tenure("drift vrp --as cli");
  expect(text).toContain("shown as a tree: profile huawei-vrp-cli cannot write");
  expect(text).toContain(accept);
  expect(text).not.toMatch(/enforce|no port/u);
  for (const change of ["load vrp @", "plan create --device vrp"])
    expect((await cli.tenure(change, "vlan 30")).text).toMatch(/--direction accept.*netconf.*--profile huawei-vrp\b/u);
  expect((await cli.tenure(accept)).text).toContain("a reboot may lose it. Save it on the device.");
  expect(await cli.apply(accept)).toMatch(/^applied/u);
  expect(await cli.ok("drift vrp")).toContain("in sync");
});

test("a recorded load merges no line into a read-only device that may replace another", async () => {
  const state = await addedVrp("recorded");
  const load = (options, text) => cli.tenure(`load recorded @ --record${options}`, text);
  expect(await load("", "interface GE0/0/1\n port default vlan 20")).toMatchObject({
    code: 1,
    text: expect.stringMatching(/cfg:2\b.*cannot predict which line[^]*--replace \//u),
  });
  expect((await load("", vrpConfig(10))).code).toBe(0);
  const { text } = await load(" --replace /", vrpConfig(20));
  expect(text).toContain("next: tenure drift recorded");
  expect(text).not.toContain("plan create");
  state.vlan = 20;
  expect(await cli.ok("drift recorded")).toContain("in sync");
  expect((await load(" --allow-unmatched-lines", "vlan 30")).text).toContain("recorded as revision");
});

test("a recorded service adds no line to a read-only device that may replace another", async () => {
  await addedVrp("served");
  const put = (vlan, options = "") => {
    const rules = [{ lines: `interface GE0/0/1\n port default vlan ${vlan}` }];
    return cli.tenure(`service put @ --record${options}`, linesService(`vlan${vlan}`, "served", rules));
  };
  expect(await put(20)).toMatchObject({ code: 1, text: expect.stringMatching(/cannot predict.*vlan 20/u) });
  expect((await put(10)).text).toContain("recorded as revision");
  expect((await put(20, " --allow-unmatched-lines")).text).toContain("recorded as revision");
});

test("a recorded service may add a new line to a read-only device, and change its own value", async () => {
  await addedVrp("owned");
  for (const size of [1600, 9216]) {
    const rules = [{ lines: `interface GE0/0/1\n jumboframe enable ${size}` }];
    const { text } = await cli.tenure("service put @ --record", linesService("jumbo", "owned", rules));
    expect(text).toContain("recorded as revision");
  }
});

test("an IOS account that may not set up its terminal is read through the pager", async () => {
  const config = Array.from({ length: 60 }, (_, at) => `interface Loopback${at}\n description l${at}\n`).join("");
  const shell = await ShellSimulator.start({ platform: "ios", config, user: LOGIN, enable: "second" });
  site.atEnd(() => shell.stop());
  await cli.add("paged", shell.port, login, "--profile cisco-ios-cli");
  expect(shell.log.slice(0, 3)).toEqual(["enable", "", "terminal length 0"]);
  shell.fault = (line, run) => (line.startsWith("terminal") ? "Command authorization failed." : run());
  expect(await cli.ok("drift paged")).toContain("in sync");
  expect(await cli.ok("device set paged")).toContain('setup command "terminal length 0" was refused');
});

test("a profile that comes to hide more encrypts the stored lines, without drift", async () => {
  const config = `config system snmp community\n edit 1\n  set name hidden-a\nwpa-hexkey hidden-b\nwpa-hexkey hidden-c
wpa-hexkey\nradius auth-pwd hidden-d key hidden-e\nmgmt-user a root hidden-f\n role b\npassword\thidden-g
user a\n password ENC SH2hidden-h\nuser b\n password ENC hidden-i`;
  const port = await serve({ prompt: "sw#", reply: (line) => (line === "show running-config" ? config : "") });
  await cli.add("old", port, login, "--profile own");
  expect(await site.goal("old")).toContain("hidden-a");
  ownProfile({ broadSecrets: true, opaqueSecrets: ["^password ENC (?!SH2)"] });
  await site.worker().shutDown();
  await site.restart();
  expect(await cli.ok("drift old")).toContain("in sync");
  expect(await site.goal("old")).not.toContain("hidden-");
  expect(await site.api.get("/devices/old/running/versions")).toMatchObject({ total: 1 });
});

test("a closing line that was stored as configuration is dropped, without drift", async () => {
  const port = await serve({ prompt: "sw#", reply: (line) => (line === "show running-config" ? "a\nb\nreturn" : "") });
  await cli.add("closed", port, login, "--profile own");
  expect(await site.goal("closed")).toContain("return");
  ownProfile({ closingLine: "return" });
  await site.worker().shutDown();
  await site.restart();
  expect(await cli.ok("drift closed")).toContain("in sync");
  expect(await site.goal("closed")).not.toContain("return");
});
