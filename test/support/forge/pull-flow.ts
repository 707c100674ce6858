/** The shipped job that pulls, on real Gitea. */
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import type { StatusView } from "../../../contract/api/system/views.ts";
import { packageRoot } from "../../../runtime/package-root.ts";
import { platformOf } from "../../../simulator/shell/releases.ts";
import { ShellSimulator } from "../../../simulator/shell/shell-simulator.ts";
import { startingConfig } from "../../../simulator/shell/starting-config.ts";
import { commandLine } from "../cli/lab.ts";
import { eventually } from "../eventually.ts";
import { LOGIN, startSite } from "../pipeline-site.ts";
import { createRepository } from "./gitea-repository.ts";
import type { Gitea } from "./gitea-server.ts";

const JOB = parse(readFileSync(join(packageRoot, "examples/ci/gitea-pull.yml"), "utf8")).jobs.pull;
const FILE = "network/devices/sw1.yaml";

export function pullFlow(gitea: () => Gitea): void {
  test("a paste at night becomes a pull request whose plan has no device change", async () => {
    const repository = await createRepository(gitea(), "night");
    const site = await startSite({ config: { repositories: [repository.settings] } });
    onTestFinished(() => site.stop());
    const cli = commandLine(site);
    const release = "ios-xe-17";
    const shell = await ShellSimulator.start({
      platform: platformOf(release),
      release,
      config: startingConfig(release, "sw1"),
      user: LOGIN,
    });
    site.atEnd(() => shell.stop());
    const login = { username: LOGIN.name, password: LOGIN.password };
    await cli.add("sw1", shell.port, login, "--provider cli --provider-option writeUntested=true");
    await cli.ok(`discover sw1 --out ${join(site.folder, "network")}`);
    await repository.push({
      by: "alice",
      branch: "main",
      files: { [FILE]: readFileSync(join(site.folder, FILE), "utf8") },
    });
    const directory = async (revision: string): Promise<string> => join(await repository.checkout(revision), "network");
    const put = async (): Promise<string> =>
      cli.apply(`service put ${await directory("origin/main")} --origin night/network --commit HEAD`);
    await put();

    const runJob = async (): Promise<string> => {
      const env = {
        PATH: `${join(packageRoot, "bin")}:${process.env["PATH"]}`,
        HOME: site.folder,
        TENURE_HOME: site.folder,
        GIT_TOKEN: gitea().tokenOf("carol"),
        GIT_CONFIG_NOSYSTEM: "1",
        GIT_TERMINAL_PROMPT: "0",
        GITHUB_API_URL: `${gitea().url}/api/v1`,
        GITHUB_REPOSITORY: repository.settings.project,
      };
      const cwd = await repository.checkout("origin/main");
      return (await promisify(execFile)("bash", ["-ec", JOB.steps.at(-1).run], { cwd, env })).stdout;
    };
    const openPulls = (): Promise<{ number: number; body: string }[]> =>
      gitea().call("alice", "GET", `/repos/${repository.settings.project}/pulls?state=open`);
    expect(await runJob()).toContain("Nothing to pull");
    expect(await openPulls()).toEqual([]);

    const status = async (): Promise<string> => (await cli.tenure("status")).out;
    expect(await status()).toMatch(/its services state [\d.]+% of 1 device(?!.*in no file)/u);
    const { origins } = await site.api.get<StatusView>("/status");
    expect(
      origins!.map(({ share }) => share),
      "shares are counted only on request",
    ).toEqual([undefined]);
    const paste = await cli.plan("load sw1 @", "interface GigabitEthernet1/0/5\n description printer\n");
    expect(await cli.ok(`plan show ${paste.plan}`)).toContain(
      "not in the files of night/network. After it is applied, run: tenure pull network",
    );
    await site.apply(paste);
    expect(await status()).toMatch(/origin night\/network: 1 value not pulled.*sw1: 1 value in no file/su);
    await runJob();
    expect(await openPulls()).toHaveLength(1);
    await cli.apply(`plan revert ${paste.plan}`);
    await runJob();
    await eventually("the end of the pull request", async () => (await openPulls()).length === 0 || undefined);

    await cli.apply("load sw1 @", "vlan 40\n name cameras\n");
    await runJob();
    await cli.apply("load sw1 @", "interface GigabitEthernet1/0/5\n description printer\n");
    await runJob();
    await runJob();
    const pulls = await openPulls();
    expect(pulls).toMatchObject([{ body: expect.stringContaining("interface-gigabitethernet1-0-5-sw1") }]);
    const { number } = pulls[0]!;
    const merged = join(await repository.checkout("origin/main", "origin/tenure/pull"), "network");
    await cli.ok(`ci plan ${merged} --pull-request ${number}`);
    expect((await repository.comments(number)).at(-1)?.body).toMatch(/No device changes|Nothing is sent to devices/u);

    await repository.merge("alice", number);
    await put();
    expect(await runJob()).toContain("Nothing to pull");
    expect(await status()).not.toContain("not pulled");
  });
}
