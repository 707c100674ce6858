/** Rules on state that changes while a plan is open, and their reasons as data. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { commandLine, linesService, sortedConfig } from "../support/cli/lab.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";

const CONFIG = "hostname edge\ninterface GigabitEthernet0/1\n description uplink\n";
const LINE = "ntp server 192.0.2.8";
const PERMITTED = "--provider cli --provider-option writeUntested=true";
let site, cli;

beforeAll(async () => {
  site = await startSite({ exactApprovals: true, skipsPauses: true });
  cli = commandLine(site);
});
afterAll(() => site.stop());

async function added(name: string, options?: string): Promise<ShellSimulator> {
  const shell = await ShellSimulator.start({ platform: "ios", config: CONFIG, user: LOGIN, enable: "second" });
  site.atEnd(() => shell.stop());
  await cli.add(name, shell.port, { username: LOGIN.name, password: LOGIN.password, enable: "second" }, options);
  return shell;
}

const permit = (name: string, value: string) => cli.ok(`device set ${name} --provider-option writeUntested=${value}`);
const about = (code: string, name: string) => ({ code, subject: { kind: "device", name } });
const untested = (name: string) => ({ ...about("untested", name), remedy: `tenure device test ${name}` });

test("an untested device blocks the preview, the plan, its apply and its retry, until it is permitted again", async () => {
  const shell = await added("edge");
  const reasons = [untested("edge")];
  expect(await cli.plan("load edge @ --preview", LINE)).toMatchObject({
    blockers: [expect.stringContaining("tenure device test edge")],
    blockedBy: reasons,
  });
  expect(JSON.parse((await cli.tenure("load edge @ --json", LINE)).text)).toMatchObject({ code: "Refused", reasons });
  await expect(permit("edge", "ture")).rejects.toThrow("expected one of true, false");

  await permit("edge", "true");
  const plan = await cli.plan("load edge @", LINE);
  expect(plan).not.toHaveProperty("blockedBy");
  await permit("edge", "false");
  expect(await site.plan(plan.plan)).toMatchObject({ blockedBy: reasons });
  expect(await cli.ok(`plan show ${plan.plan}`)).toContain("tenure device test edge");

  const sent = shell.log.length;
  const aborted = { state: "aborted", reasons, outcomes: [{ kind: "not-applied", reason: untested("edge") }] };
  expect(await site.apply(plan)).toMatchObject(aborted);
  expect(await cli.tenure(`plan retry ${plan.plan}`)).toMatchObject({ code: 1 });
  expect(await site.plan(plan.plan)).toMatchObject(aborted);
  expect(shell.log.slice(sent)).toEqual([]);

  await permit("edge", "true");
  await cli.ok(`plan retry ${plan.plan}`);
  const applied = await site.plan(plan.plan);
  expect([applied.state, applied.reasons, applied.outcomes[0].reason]).toEqual(["applied", undefined, undefined]);
  expect(sortedConfig(shell.device.running)).toContain(LINE);
});

test("a device test that fails after planning stops only that device of a per-device plan", async () => {
  const failing = await added("failing");
  await added("other", PERMITTED);
  expect(await cli.apply("device test failing")).toMatch(/^applied/u);
  const plan = await cli.plan(
    "service put @ --policy per-device",
    linesService("ntp", ["failing", "other"], [{ lines: LINE }]),
  );
  failing.fault = (line, run) => (line.trim().startsWith("description") ? "% Invalid input detected\n" : run());
  expect(await cli.apply("device test failing")).toMatch(/^aborted/u);
  const ended = await site.apply(plan);
  expect(ended).toMatchObject({ state: "partial", reasons: [untested("failing")] });
  expect(ended.outcomes.find(({ name }) => name === "other").kind).toBe("applied");
  expect(failing.log).not.toContain(LINE);
});

test("a preview names a profile that cannot write", async () => {
  await added("generic", "--profile cli-generic");
  expect(await cli.plan("load generic @ --preview", LINE)).toMatchObject({
    blockedBy: [about("read-only", "generic")],
  });
});

test("a stale plan keeps its reason whole, whatever the device's text looks like", async () => {
  const { device } = await added("moved", PERMITTED);
  const plan = await cli.plan("load moved @", LINE);
  device.linesOf("interface")[0].lines[0].text = "description a; r9 was changed out of band; b";
  const reason = { ...about("running-changed", "moved"), remedy: `tenure plan refresh ${plan.plan}` };
  const ended = await site.apply(plan);
  expect(ended).toMatchObject({ state: "stale", reasons: [reason], outcomes: [{ reason }] });
  expect(ended.staleSummary).toEqual([expect.stringContaining("a; r9 was changed out of band; b")]);
});
