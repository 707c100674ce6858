/** The order of commands, from a user's file to a simulated IOS shell. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { commandLine, summary } from "../support/cli/lab.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";

const acl = (rule) => `ip access-list standard A\n 10 ${rule}\n`;
let site, cli, shell;

beforeAll(async () => {
  site = await startSite({ skipsPauses: true });
  cli = commandLine(site);
  shell = await ShellSimulator.start({ platform: "ios", config: `hostname edge\n${acl("permit any")}`, user: LOGIN });
  site.atEnd(() => shell.stop());
  const login = { username: LOGIN.name, password: LOGIN.password };
  await cli.add("edge", shell.port, login, "--provider cli --provider-option writeUntested=true");
});
afterAll(() => site.stop());

test("lines without a pattern are listed and sent in their author's order", async () => {
  const lines = ["logging trap warnings", "logging buffered 8192", "logging console errors"];
  const plan = await cli.plan("load edge @ --allow-unmatched-lines", lines.join("\n"));
  expect(await cli.ok(`plan show ${plan.plan} --as cli`)).toContain(lines.join("\n"));
  expect(summary(await site.apply(plan))).toMatch(/^applied/u);
  expect(shell.log.filter((line) => lines.includes(line))).toEqual(lines);
});

test("a gap makes a plan disruptive, and the plan shows its undo", async () => {
  const plan = await cli.plan("load edge @", acl("deny any"));
  expect((await site.section(plan, "edge")).impact.disruptive).toBe(1);
  expect(await cli.ok(`plan show ${plan.plan}`)).toContain('gap: "no 10" removes');
  expect(await cli.ok(`plan show ${plan.plan} --as undo`)).toContain(" no 10\n 10 permit any\nexit\n! gap:");
});
