/** Plans that change the password with which Tenure logs in. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { DEVICE_KINDS } from "../faults/device-kinds.ts";
import { commandLine, linesService, summary } from "../support/cli/lab.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";
import { eventually } from "../support/eventually.ts";

const MODULE = `module box { yang-version 1.1; namespace "urn:box"; prefix b;
  container box { list user { key name; leaf name { type string; } leaf word { type string; } leaf zone { type string; } } } }`;
const PROFILE = `kind: device-profile
name: box-PROVIDER
provider: PROVIDER
userLeafs: [/box:box/user/name]
secrets: [{ leaf: word, returned: stable }]
`;
const ALLOW = "--allow-management-path";
let site, cli, folder, next, wrong;

function privateFile(name, text) {
  writeFileSync(join(folder, name), text, { mode: 0o600 });
  return join(folder, name);
}
const reference = (name, password, enable) =>
  `file:${privateFile(name, JSON.stringify({ username: LOGIN.name, password, enable }))}`;
const credentialsOf = async (name) => (await site.show(name)).credentials;
const review = async ({ plan }) => (await cli.ok(`plan show ${plan}`)).replaceAll(/\s+/gu, " ");

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "tenure-logins-"));
  const profiles = ["netconf", "gnmi", "restconf"].map((provider) =>
    privateFile(`${provider}.yaml`, PROFILE.replaceAll("PROVIDER", provider)),
  );
  next = reference("next", "new-word", "new-enable");
  wrong = reference("wrong", "new-word", "mistyped");
  site = await startSite({ exactApprovals: true, skipsPauses: true, config: { profiles } });
  cli = commandLine(site);
});
afterAll(async () => {
  await site.stop();
  rmSync(folder, { recursive: true });
});

describe("on an IOS shell", () => {
  const CONFIG = "hostname edge\nenable secret 9 $9$first\nusername admin secret 9 $9$second\n";
  const CHANGE = "username admin secret new-word\nenable secret new-enable";
  const rotation = (name, credentials = next) => `load ${name} @ ${ALLOW} --next-credentials ${credentials}`;

  async function added(name) {
    const shell = await ShellSimulator.start({ platform: "ios", config: CONFIG, user: LOGIN, enable: "old-enable" });
    site.atEnd(() => shell.stop());
    const login = { username: LOGIN.name, password: LOGIN.password, enable: "old-enable" };
    await cli.add(name, shell.port, login, "--provider cli --provider-option writeUntested=true");
    const { mock } = vi.spyOn(shell.device, "acceptsPassword");
    const rejections = () => mock.results.filter(({ value }) => !value).length;
    return { shell, rejections, earlier: await credentialsOf(name), before: shell.device.text() };
  }

  test("a plan asks for next credentials, switches to them and saves, and its revert switches back", async () => {
    const { shell, rejections, earlier, before } = await added("both");
    const unnamed = await cli.plan(`load both @ ${ALLOW}`, CHANGE);
    expect(await review(unnamed)).toMatch(/own login password and enable password.*--next-credentials/u);
    const named = await cli.plan(`plan refresh ${unnamed.plan} --next-credentials ${next}`);
    const plan = await cli.plan(`plan refresh ${named.plan}`);
    expect(await review(plan)).toContain(`credentials ${next}, and then uses them instead of ${earlier}`);
    expect(summary(await site.apply(plan))).toBe("applied: both applied.");
    expect(await credentialsOf("both")).toBe(next);
    expect(shell.device.startup).toBe(shell.device.text());
    expect(await cli.apply(`plan revert ${plan.plan}`)).toBe("applied: both applied.");
    expect(await credentialsOf("both")).toBe(earlier);
    expect(shell.device.startup).toBe(before);
    expect(rejections()).toBe(0);
  });

  test("missing credentials send nothing, wrong ones are undone, and a retry uses the corrected ones", async () => {
    const { shell, rejections, earlier, before } = await added("typo");
    expect((await cli.tenure(rotation("typo", "env:TENURE_UNSET"), CHANGE)).text).toContain("next credentials env:");
    const plan = await cli.plan(rotation("typo", wrong), CHANGE);
    const retry = async () => {
      await cli.ok(`plan retry ${plan.plan} --no-wait`);
      return summary(await site.waitForPlan(plan.plan));
    };
    privateFile("wrong", "{}");
    expect(summary(await site.apply(plan))).toMatch(/^aborted: typo not-applied/u);
    expect(shell.log).not.toContain("configure terminal");
    reference("wrong", "new-word", "mistyped");
    expect(await retry()).toMatch(/^aborted: typo compensated.*next credentials.*refused the enable password/u);
    expect([shell.device.text(), await credentialsOf("typo"), rejections()]).toEqual([before, earlier, 1]);
    reference("wrong", "new-word", "new-enable");
    expect(await retry()).toMatch(/^applied/u);
    expect(await credentialsOf("typo")).toBe(wrong);
  });

  test("a write that is cut between the two passwords is undone", async () => {
    const { shell, earlier, before } = await added("half");
    shell.fault = (line, run) => {
      const output = run();
      return line.includes("secret new-") ? undefined : output;
    };
    expect(await cli.apply(rotation("half"), CHANGE)).toMatch(/^aborted: half compensated/u);
    expect([shell.device.text(), await credentialsOf("half")]).toEqual([before, earlier]);
  });

  test("a write that cannot be undone is NotSaved until the device is saved", async () => {
    const { shell } = await added("kept");
    shell.fault = (line, run) => (line.includes("$9$") ? "% Invalid input detected at '^' marker." : run());
    const attention = async () => (await site.show("kept")).attention ?? [];
    expect(await cli.apply(`load kept @ ${ALLOW}`, CHANGE)).toMatch(/^partial/u);
    expect(await attention()).toContain("NotSaved");
    await cli.ok("device resolve kept --force");
    await cli.ok(`device set kept --credentials ${next}`);
    await cli.ok("import kept --overwrite-desired");
    expect(await cli.ok("plan create --device kept --direction enforce")).toMatch(/no changes/iu);
    expect(await attention()).toEqual(["NotSaved"]);
    await cli.ok("device save kept");
    expect(await attention()).toEqual([]);
  });
});

const KINDS = /gnmi two-phase|single-edits/u;
const kinds = DEVICE_KINDS.filter(({ name }) => process.env["TENURE_TEST_LONG"] !== undefined || KINDS.test(name));

describe("on a YANG device", () => {
  const modules = [{ name: "box.yang", text: MODULE }];
  const wordOn = (device) => /<word>(.*)<\/word>/u.exec(device.configXml("running"))[1];

  async function added(kind, name) {
    const user = { ...LOGIN };
    const initialConfigXml = `<box xmlns="urn:box"><user><name>admin</name><word>${LOGIN.password}</word></user></box>`;
    const device = await site.start(name, { ...kind.simulator, modules, users: [user], initialConfigXml });
    Object.defineProperty(user, "password", { get: () => wordOn(device) });
    const settings = kind.settings(device);
    const contact = await site.add({ ...settings, name, modules, profile: `box-${settings.provider}` });
    expect(contact).toMatchObject({ kind: "completed" });
    await site.importOf(name);
    return device;
  }

  test.for(kinds)(
    "an abort restores the password, and only a device that succeeds is switched: $name",
    async (kind) => {
      const prefix = kind.name.replace(" ", "-");
      const good = await added(kind, `${prefix}-1`);
      const bad = await added(kind, `${prefix}-2`);
      bad.setFaults([
        {
          id: "no",
          operation: "write",
          occurrence: "every",
          action: { kind: "fail", tag: "operation-failed", message: "no" },
        },
      ]);
      const service = linesService(
        prefix,
        [good.name, bad.name],
        [
          { path: "/box:box/user[name='admin']/word", value: { secretRef: `file:${privateFile("word", "new-word")}` } },
          { path: "/box:box/user[name='admin']/zone", value: "written after the password" },
        ],
      );
      const options = { managementPath: "allow", nextCredentials: next };
      expect(await review(await site.put(service, { managementPath: "allow" }))).toContain("own login password, but");
      expect(summary(await site.apply(await site.put(service, options)))).toMatch(
        /^aborted: \S+ (?:rolled-back|compensated)/u,
      );
      expect([wordOn(good), await credentialsOf(good.name)]).toEqual([LOGIN.password, site.credentials]);
      const plan = await site.put(service, { ...options, policy: "per-device" });
      expect(summary(await site.apply(plan))).toMatch(/^partial: \S+ applied, \S+ not-applied/u);
      expect([wordOn(good), await credentialsOf(good.name)]).toEqual(["new-word", next]);
      expect(await credentialsOf(bad.name)).toBe(site.credentials);
      expect(good.state().pending).toBeUndefined();
    },
  );

  test("the switch survives a restart between the write and its verification", async () => {
    const kind = DEVICE_KINDS.find(({ name }) => name === "gnmi direct");
    const device = await added(kind, "restarted");
    const word = { path: "/box:box/user[name='admin']/word", value: "new-word" };
    device.setFaults([
      { id: "hold", operation: "read", occurrence: "every", while: word, action: { kind: "hold", when: "before" } },
    ]);
    const value = { secretRef: `file:${privateFile("word", word.value)}` };
    const plan = await site.put(linesService("restarted", "restarted", [{ ...word, value }]), {
      managementPath: "allow",
      nextCredentials: next,
    });
    await site.approve(plan);
    await eventually("the verification", () => device.heldBy("hold") || undefined);
    await site.worker().shutDown();
    device.setFaults([]);
    await site.restart();
    const { state } = await site.waitForPlan(plan.plan);
    expect([
      ["applied", "new-word", next],
      ["aborted", LOGIN.password, site.credentials],
    ]).toContainEqual([state, wordOn(device), await credentialsOf("restarted")]);
  });
});
