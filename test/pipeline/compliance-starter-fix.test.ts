/** `tenure compliance --fix` with the rule of `tenure init`, on adopted devices. */
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { exampleNetwork } from "../../client/cli/simulate/example-network.ts";
import { platformOf } from "../../simulator/shell/releases.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { startingConfig } from "../../simulator/shell/starting-config.ts";
import { commandLine } from "../support/cli/lab.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";

test("the starter rule is fixed on each family, and the next put of the repository keeps the fix", async () => {
  const site = await startSite({ skipsPauses: true });
  onTestFinished(site.stop);
  const cli = commandLine(site);
  for (const release of ["ios-15", "ios-xe-17", "eos-4.28", "eos-4.35"] as const) {
    const name = release.replace(".", "-");
    const config = startingConfig(release, name);
    const shell = await ShellSimulator.start({ platform: platformOf(release), release, config, user: LOGIN });
    site.atEnd(() => shell.stop());
    const login = { username: LOGIN.name, password: LOGIN.password };
    await cli.add(name, shell.port, login, "--provider cli --provider-option writeUntested=true");
  }
  const [first, second] = exampleNetwork(2);
  const yang = first.settings.modules[0];
  const modules = readdirSync(yang).map((name) => ({ name, text: readFileSync(join(yang, name), "utf8") }));
  const importWithout = ({ name, configXml }, pattern) =>
    site.imported([name], { modules, initialConfigXml: configXml.replace(pattern, "") });
  await importWithout(first, /<server>.*?<\/server>/su);
  await importWithout(second, /<ntp>.*<\/ntp>/su);
  const network = join(site.folder, "repository", "network");
  await cli.ok(`init ${join(network, "..")}`);
  await cli.ok(`discover * --out ${network}/services`);
  await cli.apply(`service put ${network} --origin net/network --adopt`);
  expect((await cli.tenure("compliance")).text).toMatch(/two-ntp-servers.*: 6 fail/u);

  expect(await cli.apply("compliance --fix two-ntp-servers")).toMatch(/^applied/u);
  expect(await cli.ok("compliance --running")).toMatch(/two-ntp-servers.*: 6 pass/u);
  expect((await cli.plan(`service put ${network} --origin net/network --prune`)).operations).toBe(0);
});
