/** Restores to blank replacements and from running versions, and the export with secrets. */
import { mkdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { FrameDecoder } from "../../codec/netconf/framing.ts";
import { AuditLog } from "../../graph/audit/audit-log.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { readModules } from "../../simulator/simulator-config.ts";
import { settingsOf } from "../support/cli/frr-goals.ts";
import { commandLine, summary } from "../support/cli/lab.ts";
import { UNKNOWN_COMMANDS, blankSwitch, oldSwitch } from "../support/cli/replacements.ts";
import { LOGIN, TWO_PORTS, interfaceXml, mtuOn, mtuService, startSite } from "../support/pipeline-site.ts";
import { ciSet } from "../support/resources/ci-sets.ts";

let site, cli;
beforeAll(async () => {
  site = await startSite({ exactApprovals: true, skipsPauses: true });
  cli = commandLine(site);
});
afterAll(() => site.stop());

async function startSwitch(platform, config) {
  const shell = await ShellSimulator.start({ platform, config, user: LOGIN, accepts: UNKNOWN_COMMANDS });
  site.atEnd(() => shell.stop());
  return shell;
}

/** Follows "Replace a device" up to its plan. `lacking` lists the old switch's lines that the new one does not have. */
async function replaced(name, platform) {
  const old = await startSwitch(platform, oldSwitch(platform));
  const login = { username: LOGIN.name, password: LOGIN.password };
  const options = "--provider cli --provider-option writeUntested=true --credentials file:@ --accept-new-host-key";
  await cli.ok(`device add ${name} --address 127.0.0.1:${old.port} ${options}`, JSON.stringify(login));
  const imported = await cli.ok(`import ${name}`);
  const blank = await startSwitch(platform, blankSwitch(platform));
  await cli.ok(`device set ${name} --address 127.0.0.1:${blank.port} --host-key ${blank.fingerprint}`);
  await cli.ok(`import ${name} --keep-desired`);
  const lacking = () => {
    const present = new Set(settingsOf(blank.device.fullText()));
    return settingsOf(old.device.fullText()).filter((line) => !present.has(line));
  };
  return { blank, lacking, imported };
}

/** Returns the plan's text. */
async function enforce(name, options = "") {
  const plan = await cli.plan(`plan create --device ${name} --direction enforce${options}`);
  const text = await cli.ok(`plan show ${plan.plan}`);
  expect(summary(await site.apply(plan))).toMatch(/^applied/u);
  expect(text).not.toContain("hidden");
  expect((await site.show(name)).sync.kind).toBe("drift");
  return text;
}

test("a blank IOS switch gets its ports and a rollback timer, and then its logins under that timer", async () => {
  const { blank, lacking, imported } = await replaced("ios", "ios");
  const [, warned] = imported.split(/^Warning: ios: a plan cannot restore these lines.*\n/mu);
  expect(warned.match(/(?<=")\w\S* \w+/gu).sort()).toEqual(["crypto pki", "snmp-server user", "vault password"]);
  expect(warned).not.toContain("hidden");
  const first = await enforce("ios");
  expect(first).toMatch(/"aaa new-model".* are not corrected: management access/u);
  expect(first).toContain('"vault mode strict" is not corrected: the undo is not known');
  expect(lacking().join("\n")).not.toMatch(/archive|vtp|^vlan|community|banner|tacacs server|0\/[1-8]\b/mu);
  expect(blank.log.join("\n")).not.toMatch(/^aaa|access-class/mu);

  const second = await enforce("ios");
  expect([first, second].map((plan) => plan.includes("no automatic rollback"))).toEqual([true, false]);
  for (const line of ["crypto pki certificate chain CAMPUS-CA", "vault password", "snmp-server user nms"])
    expect(second).toMatch(new RegExp(`"${line}.*" is not corrected`, "u"));
  expect(lacking().filter((line) => !/^(?:crypto pki|vault password|snmp-server user)/u.test(line))).toEqual([]);
});

test.runIf(process.env["TENURE_TEST_LONG"])("with console access, one plan restores a blank IOS switch", async () => {
  const { lacking } = await replaced("console", "ios");
  await enforce("console", " --allow-management-path --allow-unmatched-lines");
  expect(lacking().filter((line) => !/^(?:crypto pki|vault password|snmp-server user)/u.test(line))).toEqual([]);
});

test.runIf(process.env["TENURE_TEST_LONG"])("a blank EOS switch is restored by one plan", async () => {
  const { lacking } = await replaced("eos", "eos");
  await enforce("eos");
  expect(lacking()).toEqual(["vault password hidden-vault"]);
  const again = await cli.tenure("plan create --device eos --direction enforce");
  expect(again).toMatchObject({ code: 1, text: expect.stringContaining("none of the remaining lines can be written") });
});

test("an export has the secrets, names what it lacks, and is audited first", async () => {
  const { out, text } = await cli.tenure("show ios --secrets");
  for (const line of [
    "snmp-server community hidden-read RO 10",
    " key 7 0011223344556677",
    "vault password hidden-vault",
  ])
    expect(out.split("\n")).toContain(line);
  expect(out).not.toMatch(/^snmp-server user|\?/mu);
  expect(out).toContain("! Not included: snmp-server user nms");
  expect(text).toContain("Not included: snmp-server user nms");
  expect(await cli.ok("show ios --secrets --version 1")).toBe(out);
  const entries = await cli.plan("audit --action device.secret-export");
  expect(entries.map(({ subject, detail }) => `${subject}: ${detail}`)).toEqual([
    expect.stringMatching(/^ios: desired state at revision \d+$/u),
    "ios: running version 1",
  ]);

  const record = vi.spyOn(AuditLog.prototype, "record").mockRejectedValue(new Error("the disk is full"));
  const unaudited = await cli.tenure("show ios --secrets").finally(() => record.mockRestore());
  expect(unaudited.code).not.toBe(0);
  expect(unaudited.text).not.toContain("hidden");
});

test("exported files are readable only by their owner, and never go to Git", async () => {
  const folder = join(site.folder, "safe");
  await cli.ok(`export ${folder} --secrets --devices ios`);
  const file = join(folder, "ios.secrets.cfg");
  expect(readFileSync(file, "utf8")).toContain("hidden-read");
  expect(statSync(file).mode & 0o777).toBe(0o600);
  expect((await cli.tenure(`export ${folder} --running --secrets --git`)).code).toBe(2);
  mkdirSync(join(folder, ".git"));
  expect((await cli.tenure(`export ${folder} --secrets`)).text).toContain("is a Git repository");
});

const SECRET = `<system xmlns="urn:tenure:demo:system"><management><shared-secret>hidden from readers</shared-secret></management></system>`;

test("a version is an ordinary plan: it names the services that it overrides, goes stale and is reverted", async () => {
  const [device] = await site.imported(["yang"], { initialConfigXml: SECRET + TWO_PORTS });
  const first = mtuOn(device);
  await cli.apply("service put @", mtuService({ name: "jumbo", definition: "mtu", mtu: 9000, targets: ["yang"] }));

  const stale = await cli.plan("device restore yang --version 1");
  expect(await cli.ok(`plan show ${stale.plan}`)).toMatch(/restore version 1 of yang[^]*jumbo/u);
  device.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  expect((await site.apply(stale)).state).toBe("stale");

  const plan = await cli.plan(`plan refresh ${stale.plan}`);
  expect(summary(await site.apply(plan))).toMatch(/^applied/u);
  expect(mtuOn(device)).toBe(first);
  expect((await site.show("yang")).sync.kind).toBe("in-sync");
  expect((await site.service("jumbo")).status.kind).toBe("inconsistent");

  expect(await cli.apply(`plan revert ${plan.plan}`)).toMatch(/^applied/u);
  expect(mtuOn(device)).toBe("9000");
  expect((await cli.tenure("device restore yang --version 99")).text).toContain("yang has no version 99");
  expect(await cli.ok("show yang --secrets")).toContain("<shared-secret>hidden from readers</shared-secret>");
});

/** Junos or SR Linux over NETCONF. `xmlOf` converts set lines, and `has` tests the running configuration. */
async function vendorDevice(name, vendor, text) {
  const [folder] = ciSet(vendor).paths;
  const xmlOf = async (lines) =>
    (await cli.ok(`convert --yang ${folder} --to xml --envelope data @`, lines)).replace(/^<\?.*\?>\s*/u, "");
  const family = vendor === "junos" ? "juniper-junos" : "nokia-srlinux";
  const options = { modules: await readModules([folder]), family };
  const [device] = await site.imported([name], { ...options, initialConfigXml: await xmlOf(text) });
  const replace = async (lines) => {
    const blank = await site.start(name, { ...options, initialConfigXml: await xmlOf(lines) });
    await cli.ok(`device set ${name} --address 127.0.0.1:${blank.port} --host-key ${blank.fingerprint}`);
    return blank;
  };
  return { device, replace, edit: async (lines, target = device) => target.edit(await xmlOf(lines)) };
}

const rootPassword = (hash) => `set system root-authentication encrypted-password ${hash}\n`;
const secretsOn = (device) => device.configXml("running").match(/hash-\w+/gu);

test("an enforce plan overwrites a secret only on new hardware that was imported with --keep-desired, and only once", async () => {
  const { device, replace, edit } = await vendorDevice("j1", "junos", `${rootPassword("hash-a")}set snmp contact noc`);
  const enforceAll = () => cli.apply("plan create --device j1 --direction enforce");
  await edit(`${rootPassword("hash-rotated")}set snmp contact lab`);
  await cli.ok("import j1 --keep-desired");
  expect(await enforceAll()).toMatch(/^applied: j1/u);
  expect(secretsOn(device)).toEqual(["hash-rotated"]);

  const blank = await replace(`${rootPassword("hash-factory")}set system host-name new`);
  expect(await cli.apply("plan create --device j1 --direction enforce --path /configuration/system")).toMatch(
    /^applied/u,
  );
  expect(secretsOn(blank)).toEqual(["hash-factory"]);
  await cli.ok("import j1 --keep-desired");
  await cli.apply("plan create --device j1 --direction enforce --path /configuration/system");
  expect(secretsOn(blank)).toEqual(["hash-a"]);

  // The contact is still missing, so the device still awaits its restore.
  await edit(rootPassword("hash-rotated"), blank);
  await cli.ok("import j1 --keep-desired");
  expect(await enforceAll()).toMatch(/^applied: j1/u);
  expect(secretsOn(blank)).toEqual(["hash-rotated"]);
});

test("a secret that changed on the device is drift, not a change that was never sent", async () => {
  const { edit } = await vendorDevice("j3", "junos", rootPassword("hash-a"));
  await edit(`${rootPassword("hash-b")}set snmp contact noc`);
  await cli.tenure("drift j3");
  await cli.ok("device restore j3 --version 2 --record");
  await edit(rootPassword("hash-c"));
  const { code, text } = await cli.tenure("drift j3");
  expect([code, text]).toEqual([3, expect.stringContaining("encrypted-password")]);
  expect(text).not.toContain("never sent");
});

const srLinuxPassword = (hash) => `set / system aaa authentication user noc password ${hash}\n`;

test.for([["junos", rootPassword], ...(process.env["TENURE_TEST_LONG"] ? [["srlinux", srLinuxPassword]] : [])])(
  "a version of %s gets its secrets back, whether or not the change was accepted",
  async ([vendor, password]) => {
    const { device, edit } = await vendorDevice(vendor, vendor, password("hash-a"));
    for (const noticed of ["drift", "import"]) {
      await edit(password(`hash-${noticed}`));
      await cli.tenure(`${noticed} ${vendor}${noticed === "import" ? " --overwrite-desired" : ""}`);
      const plan = await cli.plan(`device restore ${vendor} --version 1`);
      expect(await cli.ok(`plan show ${plan.plan}`)).not.toContain("hash-");
      await site.apply(plan);
      expect(secretsOn(device)).toEqual(["hash-a"]);
      expect(await cli.ok(`drift ${vendor}`)).toContain("in sync");
    }
  },
);

test("a restore names the nodes that are deactivated in the version or on the device, and writes the others", async () => {
  const users = "set system login user a class x\nset system login user b class x\nset snmp contact noc";
  const { device, edit } = await vendorDevice("j2", "junos", users);
  // The simulator cannot deactivate a node, so its replies are marked.
  let inactive = "";
  const { push } = FrameDecoder.prototype;
  const marking = vi.spyOn(FrameDecoder.prototype, "push").mockImplementation(function (bytes) {
    const user = `><name>${inactive}</name>`;
    const text = Buffer.from(bytes).toString("latin1").replace(`<user${user}`, `<user inactive="inactive"${user}`);
    push.call(this, Buffer.from(text, "latin1"));
  });
  onTestFinished(() => marking.mockRestore());
  const restore = async (version) => {
    const plan = await cli.plan(`device restore j2 --version ${version}`);
    const text = await cli.ok(`plan show ${plan.plan}`);
    expect(summary(await site.apply(plan))).toMatch(/^applied/u);
    return text;
  };

  inactive = "a";
  await edit("set snmp contact lab");
  await cli.ok("import j2 --overwrite-desired");
  expect(await restore(1)).toMatch(/Desired, but not active on the device: .*user a/u);
  expect(device.configXml("running")).toContain("<contact>noc</contact>");
  expect((await site.show("j2")).sync.kind).toBe("drift");

  inactive = "";
  expect(await restore(2)).toMatch(/the version has them deactivated, which counts as absent: .*'a'/u);
  expect(device.configXml("running").match(/(?<=<user><name>)\w/gu)).toEqual(["b"]);
});
