/** `tenure export`, with simulated IOS switches and real Git. */
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { gainLine, switchSite } from "../support/cli/switch-site.ts";

let site, cli, added, neverRead, shell;
beforeAll(async () => {
  ({ site, cli, added, neverRead } = await switchSite());
  shell = await added("sw1", "snmp-server community hidden-word RO");
  await edit("ntp server 192.0.2.1");
});
afterAll(() => site.stop());

async function edit(line: string): Promise<void> {
  gainLine(shell.device.running, line);
  await cli.tenure("drift sw1");
}

function repository(name: string) {
  const folder = join(site.folder, name);
  const identity = ["-c", "user.name=anna", "-c", "user.email=anna@example.net"];
  const git = (...args: string[]) =>
    execFileSync("git", ["-C", folder, ...identity, ...args], { encoding: "utf8" }).trim();
  return {
    folder,
    git,
    subjects: () => git("log", "--reverse", "--format=%s").split("\n"),
    run: (options = "--devices sw1") => cli.tenure(`export ${folder} --running --git ${options}`.trim()),
  };
}

test("each version is one commit, also after an interruption before or during the checkout", async () => {
  const { folder, git, subjects, run } = repository("resumed");
  expect(await run()).toMatchObject({ code: 0, text: expect.stringContaining("2 new commits") });
  const all = ["sw1: version 1, first read", "sw1: version 2, +1 -0"];
  expect(git("log", "-p")).not.toContain("hidden-word");
  expect(readFileSync(join(folder, "sw1.cfg"), "utf8")).toMatch(
    /^! Running configuration of sw1.*\n! Secrets are masked/u,
  );

  git("reset", "--hard", "HEAD~");
  expect((await run()).text).toContain("1 new commit");
  expect(subjects()).toEqual(all);

  git("update-ref", "refs/tenure/export", "HEAD");
  git("reset", "--hard", "HEAD~");
  writeFileSync(join(folder, "sw1.cfg"), "half a fi");
  expect((await run()).text).toContain("0 new commits");
  expect(subjects()).toEqual(all);
  expect(git("status", "--porcelain")).toBe("");
});

test("a dirty, foreign or other server's repository is refused and left as it is", async () => {
  const { folder, git, subjects, run } = repository("foreign");
  const refusal = async () => {
    const { code, text } = await run();
    expect(code).toBe(1);
    return text;
  };
  mkdirSync(folder);
  writeFileSync(join(folder, "sw1.cfg"), "mine");
  expect(await refusal()).toContain("is not the top of a Git working tree");
  expect((await cli.tenure(`export ${folder} --running`)).text).toContain("was not written by an export");
  git("init", "--quiet");
  expect(await refusal()).toContain("uncommitted changes: sw1.cfg");
  git("add", ".");
  git("commit", "-m", "Add");
  expect(await refusal()).toContain("a repository of other files");
  git("commit", "--allow-empty", "-m", "Other\n\nTenure-Device: d-other\nTenure-Version: 1\nTenure-Cursor: 5");
  expect(await refusal()).toContain("another Tenure server");
  expect([subjects(), readFileSync(join(folder, "sw1.cfg"), "utf8")]).toEqual([["Add", "Other"], "mine"]);
});

test("a repository that is ahead of a restored server is not set back", async () => {
  const { git, subjects, run } = repository("ahead");
  await run();
  const message = git("log", "-1", "--format=%B").replace(/Cursor: \d/u, "Cursor: 9");
  git("commit", "--allow-empty", "-m", message);
  expect(await run()).toMatchObject({ code: 1, text: expect.stringContaining("may have been restored") });
  expect(subjects()).toHaveLength(3);
});

test("a plan's files have the expected configuration, without secrets", async () => {
  const { plan } = await cli.plan("load sw1 @", "snmp-server community new-word RW\nlogging host 192.0.2.14");
  const folder = join(site.folder, "planned");
  await cli.ok(`export ${folder} --plan ${plan}`);
  const text = readFileSync(join(folder, "sw1.cfg"), "utf8");
  for (const line of ["logging host 192.0.2.14", "ntp server 192.0.2.1"]) expect(text).toContain(line);
  expect(text).not.toContain("-word");
  await cli.ok(`plan withdraw ${plan}`);
});

test("guessed secrets wait for acceptance, an unread device is reported, and files follow the inventory", async () => {
  const { folder, git, subjects, run } = repository("fleet");
  await added("fw1", "ntp server 192.0.2.1\nlogging host 192.0.2.14\nvlan 10", "--profile cli-generic");
  await neverRead("new1");
  await edit("ntp server 192.0.2.2");
  const held = await run("");
  expect(held.code).toBe(1);
  expect(held.text).toMatch(/fw1: not exported, because its profile guesses secrets[^]*new1: .*never read/u);
  expect(git("ls-files")).toBe("sw1.cfg");

  await cli.ok("device remove new1");
  expect((await run("--accept-guessed-secrets fw1")).code).toBe(0);
  expect(git("log", "-1")).toMatch(/fw1: version 1[^]*operator1 has accepted/u);

  await cli.ok("device remove fw1");
  await cli.ok("device rename sw1 fw1");
  expect((await run("")).code).toBe(0);
  expect(subjects().slice(4)).toEqual([expect.stringContaining("Remove fw1.cfg"), "fw1: move to fw1.cfg"]);
  expect(readdirSync(folder).sort()).toEqual([".git", "fw1.cfg"]);
  expect(readFileSync(join(folder, "fw1.cfg"), "utf8")).toContain("hostname sw1");
  expect((await run("")).text).toContain("0 new commits");
});
