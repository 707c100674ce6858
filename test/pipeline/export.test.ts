/** `tenure export`, with simulated devices and real Git. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { createApiClient } from "../../client/api-client.ts";
import { lockExport } from "../../client/cli/export/export-lock.ts";
import { VersionStore } from "../../graph/running/version-store.ts";
import { StoreError } from "../../graph/store-error.ts";
import { readModules } from "../../simulator/simulator-config.ts";
import { gainLine, switchSite } from "../support/cli/switch-site.ts";
import { exampleModules } from "../support/pipeline-site.ts";
import { ciSet } from "../support/resources/ci-sets.ts";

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

test("the Git locks of a killed export are removed, but not those of another program or a running export", async () => {
  const { folder, git, subjects, run } = repository("locked");
  await run();
  git("reset", "--hard", "HEAD~");
  const [own, ...locks] = ["tenure-export", "index", "refs/heads/main"].map((name) => `${folder}/.git/${name}.lock`);
  for (const file of locks) writeFileSync(file, "");
  expect(await run()).toMatchObject({ code: 1, text: expect.stringContaining("index.lock") });
  await lockExport(own, []);
  expect(await run()).toMatchObject({ code: 1, text: expect.stringContaining("another export is writing") });
  expect(locks.every((file) => existsSync(file))).toBe(true);

  writeFileSync(own, `${process.pid} of an earlier process\n`);
  expect((await run()).code).toBe(0);
  expect(subjects()).toHaveLength(2);
  expect(existsSync(own)).toBe(false);
});

test.runIf(process.env["TENURE_TEST_LONG"])("an export that is killed inside any Git write continues", async () => {
  const { folder, git, subjects, run } = repository("killed");
  const shims = join(site.folder, "shims");
  mkdirSync(shims);
  const script = `#!/bin/sh
PATH="${process.env["PATH"]}"
[ "$3" = "$COMMAND" ] || exec git "$@"
calls=rename,renameat,renameat2,unlink,unlinkat,link,linkat
strace -o /dev/null -e trace=$calls -e inject=$calls:signal=KILL:when=$CALL git "$@"
kill -KILL $PPID\n`;
  writeFileSync(join(shims, "git"), script, { mode: 0o755 });
  const args = [join(import.meta.dirname, "../../bin/tenure"), "export", folder, "--running", "--git"];
  for (const COMMAND of ["init", "status", "fast-import", "reset", "update-ref"])
    for (const CALL of ["1", "2", "3", "4", "99"]) {
      // Every second export starts in a repository that has the first version.
      if (COMMAND === "init" || Number(CALL) % 2 === 0) rmSync(folder, { recursive: true, force: true });
      else git("reset", "--hard", "HEAD~");
      const env = { PATH: `${shims}:${process.env["PATH"]}`, TENURE_HOME: site.folder, COMMAND, CALL };
      expect(await once(spawn(process.execPath, args, { env, stdio: "ignore" }), "exit")).toEqual([null, "SIGKILL"]);
      expect(await run(), `${COMMAND} ${CALL}`).toMatchObject({ code: 0 });
      expect(subjects()).toEqual(["sw1: version 1, first read", "sw1: version 2, +1 -0"]);
      expect(git("status", "--porcelain") + git("fsck", "--no-dangling")).toBe("");
    }
});

test("a file that somebody has deleted is written again", async () => {
  const { git, subjects, run } = repository("deleted");
  await run();
  git("rm", "sw1.cfg");
  git("commit", "-m", "Tidy");
  await run();
  expect([subjects().at(-1), git("ls-files")]).toEqual(["sw1: write sw1.cfg again", "sw1.cfg"]);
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
  await cli.ok(`plan cancel ${plan}`);
});

test("guessed secrets wait for acceptance, an unread device is reported, and files follow the inventory", async () => {
  const { folder, git, subjects, run } = repository("fleet");
  const firewall = await added(
    "fw1",
    "ntp server 192.0.2.1\nlogging host 192.0.2.14\nvlan 10",
    "--profile cli-generic",
  );
  await neverRead("new1");
  await edit("ntp server 192.0.2.2");
  const held = await run("");
  expect(held.code).toBe(1);
  expect(held.text).toMatch(/fw1: not exported, because its profile guesses secrets[^]*new1: .*never read/u);
  expect(git("ls-files")).toBe("sw1.cfg");

  await cli.ok("device remove new1");
  expect((await run("--accept-guessed-secrets fw1")).code).toBe(0);
  expect(git("log", "-1")).toMatch(/fw1: version 1[^]*Accepted-By: operator1/u);
  gainLine(firewall.device.running, "ntp server 192.0.2.3");
  await cli.tenure("drift fw1");
  expect(await run("")).toMatchObject({ code: 0, text: expect.stringContaining("1 new commit") });
  expect((await repository("other").run("--devices fw1")).text).toContain("guesses secrets");
  expect(await cli.plan("audit --action device.accept-guessed-secrets")).toMatchObject([
    { actor: "operator1", subject: "fw1" },
  ]);

  await cli.ok("device remove fw1");
  await cli.ok("device rename sw1 fw1");
  expect((await run("")).code).toBe(0);
  expect(subjects().slice(5)).toEqual([expect.stringContaining("Remove fw1.cfg"), "fw1: move to fw1.cfg"]);
  expect(readdirSync(folder).sort()).toEqual([".git", "fw1.cfg"]);
  expect(readFileSync(join(folder, "fw1.cfg"), "utf8")).toContain("hostname sw1");
  expect((await run("")).text).toContain("0 new commits");
});

test("a device that cannot be exported stops no other, and a failed read is a warning", async () => {
  const down = await added("two1", "ntp server 192.0.2.1");
  await added("two2", "");
  const { folder, subjects, run } = repository("partly");
  const { versions } = VersionStore.prototype;
  const damaged = vi.spyOn(VersionStore.prototype, "versions").mockImplementation(async function (...range) {
    const found = await versions.apply(this, range);
    if (found.some(({ name }) => name === "two1")) throw new StoreError("document-damaged", "corrupt");
    return found;
  });
  onTestFinished(() => damaged.mockRestore());
  for (const options of ["--running", "--running --secrets"]) {
    const { code, text } = await cli.tenure(`export ${folder}-plain --devices two* ${options}`);
    expect({ code, text }).toEqual({
      code: 1,
      text: expect.stringMatching(/1 device[^]*two1: not exported: corrupt/u),
    });
  }
  expect((await run("--devices two*")).code).toBe(1);
  damaged.mockRestore();

  await down.stop();
  await cli.tenure("drift two1");
  expect(await run("--devices two*")).toMatchObject({
    code: 1,
    text: expect.stringMatching(/2 devices[^]*Warning: two1: its file is from .*a later read failed/u),
  });
  await cli.ok("device pause two1");
  expect(await run("--devices two*")).toMatchObject({ code: 0, text: expect.stringContaining("a later read failed") });
  await cli.ok("device resume two1");
  expect(subjects()).toEqual(["two2: version 1, first read", "two1: version 1, first read"]);
});

test("secrets are not written below a Git repository, also through a link", async () => {
  const { folder, run } = repository("around");
  await run("--devices two2");
  mkdirSync(join(folder, "inner"));
  symlinkSync(join(folder, "inner"), `${folder}-link`);
  for (const target of [`${folder}/new/safe`, `${folder}-link/safe`])
    expect((await cli.tenure(`export ${target} --secrets`)).text).toContain("is a Git repository");
});

test("values that only look like secrets stay out of the files", async () => {
  const text = `module box { namespace "urn:box"; prefix b; container box {
    leaf api-password { type string; } leaf note { type string; } leaf place { type string; }
    list peer { key token; leaf token { type string; } } } }`;
  await site.imported(["box1"], {
    modules: [...exampleModules(), { name: "box.yang", text }],
    initialConfigXml: `<box xmlns="urn:box"><api-password>sesame</api-password><note>$6$sesame</note>
      <place>cellar</place><peer><token>sesame</token></peer></box>`,
  });
  const { plan } = await cli.plan("set box1 /box/place attic");
  for (const source of ["--running", `--plan ${plan}`]) {
    const folder = join(site.folder, "boxes");
    await cli.ok(`export ${folder} ${source} --devices box1`);
    const file = readFileSync(join(folder, "box1.cfg"), "utf8");
    expect(file).toMatch(/# Omitted: \S+peer [^]*place/u);
    expect(file).not.toContain("sesame");
  }
  await cli.ok(`plan cancel ${plan}`);
});

/** Returns a device's masked file, its file with secrets, and what its modules read of a text. */
async function exportsOf(name: string, vendor: "junos" | "srlinux", initial: (xml: string) => string, lines: string) {
  const [yang] = ciSet(vendor).paths;
  const initialConfigXml = initial(await cli.ok(`convert --yang ${yang} --to xml --envelope data @`, lines));
  const family = vendor === "junos" ? "juniper-junos" : "nokia-srlinux";
  await site.imported([name], { modules: await readModules([yang]), initialConfigXml, family, recorded: true });
  const folder = join(site.folder, name);
  await cli.ok(`export ${folder} --running --devices ${name}`);
  await cli.ok(`export ${folder} --running --secrets --devices ${name}`);
  return {
    masked: readFileSync(join(folder, `${name}.cfg`), "utf8"),
    clear: readFileSync(join(folder, `${name}.secrets.cfg`), "utf8"),
    read: (text: string) => cli.ok(`convert --yang ${yang} --to cli @`, text),
  };
}

test("a Junos file with secrets has the SNMP communities, and keeps deactivated lines as comments", async () => {
  const active = `set interfaces ge-0/0/1 description "to \\"r2\\"; ok"
set system root-authentication encrypted-password "$6$hidden"
set snmp community hidden-a authorization read-only
set snmp community hidden-b
`;
  const others = `set interfaces ge-0/0/2 mtu 9000
set system login user a authentication encrypted-password withheld`;
  const deactivate = (xml: string) => xml.replace(/<interface(?=>\s*<name>ge-0\/0\/2)/u, '$& inactive="inactive"');
  const asRead = (xml: string) => deactivate(xml).replace(">withheld<", ">/* SECRET-DATA */<");
  const { masked, clear, read } = await exportsOf("j1", "junos", asRead, active + others);
  expect(masked).not.toContain("hidden");
  expect(masked).toMatch(/# Omitted: \S+community \(secret-key/u);
  expect(await read(clear)).toBe(await read(`${active}set system login user a\n`));
  expect(clear).toContain("# deactivated: set interfaces ge-0/0/2 mtu 9000\n");
  expect(clear).toMatch(/# Not included: \S+user\[name='a'\]\/authentication\/encrypted-password \(invalid-value/u);
  expect(await cli.ok("device show j1")).toContain("the account may not read secrets");
  expect(await cli.ok("show j1 --as cli")).not.toContain("user a authentication encrypted-password");
  const placeholder = 'set system root-authentication encrypted-password "/* SECRET-DATA */"';
  expect((await cli.tenure("load j1 @ --preview", placeholder)).text).toContain("the device hid this value");
  expect(await cli.ok("load j1 @ --preview", masked)).toContain("No configuration changes");
});

test("an SR Linux file loads, with and without its secrets", async () => {
  const lines = `set / interface ethernet-1/1 description "to \\"r2\\""
set / system aaa authentication user a password "$y$hidden"\n`;
  const { masked, clear, read } = await exportsOf("s1", "srlinux", (xml) => xml, lines);
  expect(masked).not.toContain("hidden");
  expect(await read(clear)).toBe(await read(lines));
  expect(await cli.ok("load s1 @ --preview", masked)).toContain("No configuration changes");
});

test("an agent reads a device whose secrets are guessed only once the guess is accepted", async () => {
  const firewall = await added("guessed", "ntp server 192.0.2.1", "--profile cli-generic");
  await added("known", "ntp server 192.0.2.1");
  gainLine(firewall.device.running, "ntp server 192.0.2.4");
  const { plan, digest } = await cli.plan("plan create --device guessed --direction accept");
  const agent = createApiClient({ dataFolder: site.folder, agent: "helper", environment: {} });
  const reads = [
    () => agent.call("GET /v1/devices/:device/running/config", { params: { device: "guessed" } }),
    () => agent.call("GET /v1/plans/:plan/review", { params: { plan } }),
    () => agent.call("GET /v1/search", { query: { text: "ntp" } }),
    () => agent.call("GET /v1/compliance", { query: { selector: "gue*" } }),
  ];
  const query = () => agent.call("GET /v1/query", { query: { selector: "guessed", kind: "NTP" } });
  const unselected = [
    () => agent.call("GET /v1/diff", { query: { from: 1, to: 2 } }),
    () => agent.text("GET /v1/documents/:digest", { params: { digest } }),
    () => agent.call("GET /v1/runs/:kind/:id", { params: { kind: "drift", id: "any" }, query: {} }),
    () => agent.call("GET /v1/discoveries/:findings", { params: { findings: digest } }),
  ];
  for (const read of [...reads, query, ...unselected])
    await expect(read()).rejects.toThrow(/an agent cannot read .*guessed/u);
  await agent.call("GET /v1/search", { query: { text: "ntp", devices: "known" } });
  await cli.ok(`export ${join(site.folder, "accepted")} --running --devices guessed --accept-guessed-secrets guessed`);
  for (const read of reads) await read();
});
