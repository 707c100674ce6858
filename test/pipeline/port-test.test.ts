/** `tenure device test --port` on simulated switches, and the replay of its trace. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { ShellSession } from "../../simulator/shell/shell-session.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { startingConfig } from "../../simulator/shell/starting-config.ts";
import { commandLine, linesService } from "../support/cli/lab.ts";
import { replayWrites } from "../support/cli/replay-writes.ts";
import { eventually } from "../support/eventually.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";

const ENABLE = "hidden-enable";
const SECRETS = "snmp-server community hidden-community ro\nexample unknown-key hidden-word\n";
const WRITE = ["write", "as predicted"];
const TIMED = ["timed write", "as predicted"];
const WITH_TIMER = [...TIMED, ...TIMED, "confirm", "save", ...WRITE, "save"];
const SHELLS = [
  { release: "ios-15", port: "gi1/0/8", timer: 60, events: [...WRITE, "save", ...WRITE, "save"] },
  { release: "eos-4.35", port: "Et8", timer: 15, events: WITH_TIMER },
];
const LONG_SHELLS = [
  { release: "ios-xe-17", port: "GigabitEthernet1/0/8", timer: 60, events: WITH_TIMER },
  { release: "eos-4.28", port: "Ethernet8", timer: 15, events: WITH_TIMER },
];
let site, cli;

beforeAll(async () => {
  site = await startSite({ exactApprovals: true });
  cli = commandLine(site);
});
afterAll(() => site.stop());

async function added(name, release = "ios-15", options = []) {
  const config = startingConfig(release) + SECRETS;
  const shell = await ShellSimulator.start({
    platform: release.slice(0, 3),
    release,
    config,
    user: LOGIN,
    enable: ENABLE,
  });
  site.atEnd(() => shell.stop());
  const login = { username: LOGIN.name, password: LOGIN.password, enable: ENABLE };
  await cli.add(name, shell.port, login, ["--provider cli", ...options].join(" "));
  return shell;
}

/** Runs the test, and checks that the switch ends as it began. */
async function tested({ device, log }, name, plan) {
  const before = device.fullText();
  await site.api.post("/traces", { devices: [name] });
  await site.approve(plan);
  // Two timers of IOS take longer than one wait may.
  if (/^archive$/mu.test(before)) await eventually("the confirm", () => log.includes("configure confirm") || undefined);
  const { outcomes } = await site.waitForPlan(plan.plan);
  const { text } = await cli.tenure(`device test ${name} --plan ${plan.plan}`);
  const file = join(site.folder, `${name}.json`);
  await cli.ok(`device trace ${name} ${file}`);
  expect(device.fullText(), text).toBe(before);
  return { report: outcomes[0].test, text, trace: readFileSync(file, "utf8") };
}

test.concurrent.for(process.env["TENURE_TEST_LONG"] ? [...SHELLS, ...LONG_SHELLS] : SHELLS)(
  "$release runs the approved tickets, and its trace replays",
  async ({ release, port, timer, events }) => {
    const name = release.replace(".", "-");
    const shell = await added(name, release);
    shell.fault = (line, run) => (line === ENABLE ? `${line}\n${run()}` : run());
    const plan = await cli.plan(`device test ${name} --port ${port} --timer ${timer}`);
    const review = await cli.ok(`plan show ${plan.plan}`);
    expect(shell.log.filter((line) => line.startsWith("configure"))).toEqual([]);

    const { report, text, trace } = await tested(shell, name, plan);
    expect(text).toMatch(/Test of \S+ passed[^]*Not tried: .*traffic/u);
    expect(report.tickets.map(({ verdict }) => verdict)).toEqual(Array(9).fill("passed"));
    const fixed = /^(?:(?:do )?show |terminal |configure |commit|enable$|end$|write memory$)/u;
    const shown = review.replace(/\s+/gu, " ");
    expect(shell.log.filter((line) => !fixed.test(line) && !shown.includes(line))).toEqual([]);
    for (const secret of [ENABLE, "hidden-community", "hidden-word", LOGIN.password])
      expect(trace.includes(secret), secret).toBe(false);
    expect(trace).toContain("hostname ");
    expect(await replayWrites(JSON.parse(trace))).toEqual(events);
  },
);

test.concurrent("a line that the switch ignores fails its ticket and the replay", async () => {
  const shell = await added("deaf");
  shell.fault = (line, run) => (line.startsWith("storm-control") ? "" : run());
  const plan = await cli.plan("device test deaf --port Gi1/0/8 --skip portfast");
  const { report, text, trace } = await tested(shell, "deaf", plan);
  expect(report.tickets.filter(({ verdict }) => verdict !== "passed")).toMatchObject([
    { name: "portfast", verdict: "skipped" },
    { name: "storm-control", verdict: "failed", detail: expect.stringContaining("found no line") },
  ]);
  expect(text).toMatch(/Test of deaf: failed[^]*Not tried: .*ticket portfast/u);
  await expect(replayWrites(JSON.parse(trace))).rejects.toThrow("storm-control");
});

test.concurrent("a save that never ends is no reason to turn saving off", async () => {
  const shell = await added("mute");
  shell.fault = (line, run) => (line === "write memory" ? "Wait [busy]: " : run());
  const { report, text, trace } = await tested(shell, "mute", await cli.plan("device test mute"));
  expect(text).toMatch(/save +failed .*Wait/u);
  expect(report.overrides).toEqual({});
  expect(trace.includes("Wait [busy]")).toBe(true);
});

test.concurrent("only a spare port is tested", async () => {
  const shell = await added("busy", "ios-15", ["--provider-option writeUntested=true"]);
  const refusal = async (port) => (await cli.tenure(`device test busy --port ${port}`)).text;
  const earlier = await cli.plan("device test busy --port Gi1/0/7");
  const lines = "interface GigabitEthernet1/0/7\n no cdp enable";
  await cli.apply("service put @", linesService("printer", "busy", [{ lines }]));
  expect(await refusal("Gi1/0/7")).toContain("service printer uses it");
  expect((await cli.tenure(`plan refresh ${earlier.plan}`)).text).toContain("service printer uses it");
  expect(await refusal("Gi1/0/1")).toContain("not shut down");
  expect(await refusal("Gi1/0/47")).toContain("part of a port-channel");
  expect(await refusal("Vlan99")).toContain("not a switch port");
  expect(await refusal("Gi1/0/9")).toContain("has no port");
  expect(await refusal("Gi1/0/8 --skip storm")).toContain("--skip takes description,");

  const plan = await cli.plan("device test busy --port Gi1/0/8");
  const other = new ShellSession(shell.device, LOGIN.name, undefined);
  for (const line of ["configure terminal", "interface GigabitEthernet1/0/8", "no shutdown", "end"]) other.run(line);
  expect((await site.apply(plan)).state).toBe("stale");
  expect(await refusal("Gi1/0/8")).toContain("not shut down");
  expect(shell.log).not.toContain("description tenure-test");
});
