/** One device test covers the devices with the same profile, model, release and commit class. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { startingConfig } from "../../simulator/shell/starting-config.ts";
import { commandLine, linesService } from "../support/cli/lab.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";

const LINE = "ntp server 192.0.2.8";
let site;
let cli;

beforeAll(async () => {
  site = await startSite({ exactApprovals: true, skipsPauses: true });
  cli = commandLine(site);
});
afterAll(() => site.stop());

const versionOf = (model, release = "15.2(4)E10") =>
  `Cisco IOS Software, Version ${release}, simulated\n${model === undefined ? "" : `Model number : ${model}\n`}`;

async function added(name, model, { release = undefined, more = "" } = {}) {
  const config = startingConfig("ios-15", name) + more;
  const shell = await ShellSimulator.start({ platform: "ios", release: "ios-15", config, user: LOGIN });
  site.atEnd(() => shell.stop());
  const device = { version: versionOf(model, release), rejects: false };
  shell.fault = (line, run) => {
    if (device.rejects && line.includes("tenure-test")) return "% Invalid input detected\n";
    return line === "show version" ? device.version : run();
  };
  await cli.add(name, shell.port, { username: LOGIN.name, password: LOGIN.password });
  return device;
}

const refusal = async (name) => {
  const { code, text } = await cli.tenure(`load ${name} @`, LINE);
  return code === 0 ? undefined : text;
};

test("the refusal of a first change prints the command that tests one switch of each model", async () => {
  for (const name of ["a1", "a2", "a3"]) await added(name, name === "a3" ? "A-24" : "A-48");
  await cli.ok(`discover a* --out ${site.folder}/services`);
  await cli.apply(`service put ${site.folder}/services --adopt`);
  const service = linesService("more-ntp", ["a1", "a2", "a3"], [{ lines: LINE }]);
  const { text } = await cli.tenure("service put @ --repair more-ntp", service);
  expect(text).toContain("a1, a2: no A-48 with release 15.2(4)E10 and commit class direct has passed a device test");
  const [, command] = /Run: tenure (.*)/u.exec(text);
  expect(command).toBe("device test a1 a3");

  const printed = await cli.ok(command);
  for (const [, plan] of printed.matchAll(/^\w+ (p-\w+): /gmu)) await site.apply(await site.plan(plan));
  expect(await cli.apply("service put @ --repair more-ntp", service)).toBe(
    "applied: a1 applied, a2 applied, a3 applied.",
  );
  expect(await cli.ok("device show a2")).toMatch(/^test +covered by the test of a1$/mu);
  expect((await cli.tenure("device test a2")).text).toContain("a2 is already covered by the test of a1.");
});

test("another release, another commit class, an unknown model and a failed test are not covered", async () => {
  const tested = await added("b1", "B");
  const failing = await added("b2", "B");
  await added("b3", "B");
  await added("release", "B", { release: "15.2(7)E9" });
  await added("timer", "B", { more: "archive\n path flash:archive\n" });
  for (const name of ["unknown1", "unknown2"]) await added(name, undefined);
  for (const name of ["b1", "unknown1"]) expect(await cli.apply(`device test ${name}`)).toMatch(/^applied/u);
  failing.rejects = true;
  expect(await cli.apply("device test b2")).toMatch(/^aborted/u);

  expect([await refusal("b3"), await refusal("unknown1")]).toEqual([undefined, undefined]);
  expect(await refusal("b2")).toContain("b2: its latest device test failed. Run: tenure device test b2");
  expect(await refusal("timer")).toContain("commit class two-phase has passed");
  expect(await refusal("unknown2")).toContain("its model or release is unknown");

  // The test ran before this upgrade.
  tested.version = versionOf("B", "15.2(7)E9");
  await cli.ok("device set b1");
  expect(await cli.ok("device show b1")).toContain("15.2(7)E9");
  expect(await refusal("release")).toContain("no B with release 15.2(7)E9");
  expect(await refusal("b3")).toBeUndefined();
});

test("a selector tests one ready device of each group that is not covered, and says so", async () => {
  for (const name of ["c1", "c2", "c3"]) await added(name, "C");
  await added("c4", "D");
  await cli.ok("device pause c1");
  const { text } = await cli.tenure("device test c*");
  expect(text).toContain("c1..c3 (C, 15.2(4)E10): testing c2, which covers the others.");

  const { plans } = await cli.plan("device test c*");
  expect(plans.map(({ devices }) => devices)).toEqual([["c2"], ["c4"]]);
  for (const plan of plans) await site.apply(plan);
  expect((await cli.tenure("device test c*")).text).toBe(
    "c1..c3: covered by the test of c2.\nc4: covered by the test of c4.\nNo test is needed.\n",
  );
  for (const line of ["device test c* c1", "device test c* --apply --report r.json"])
    expect((await cli.tenure(line)).code).toBe(2);
});
