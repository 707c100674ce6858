/** Adoption, edit and undo of an object that no kind can express, through the command line. */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { readModules } from "../../simulator/simulator-config.ts";
import { commandLine } from "../support/cli/lab.ts";
import { startSite } from "../support/pipeline-site.ts";
import { ciSet } from "../support/resources/ci-sets.ts";

const CONFIG = `<configuration xmlns="http://yang.juniper.net/junos-qfx/conf/root">
  <policy-options xmlns="http://yang.juniper.net/junos-qfx/conf/policy-options"><policy-statement><name>mark</name>
    <term><name>z</name><from><tag>3</tag></from><then><reject/></then></term>
    <term><name>a</name><then><tag><tag>777</tag></tag></then></term>
  </policy-statement></policy-options>
</configuration>`;

test("a native policy is adopted without a change, edited and reverted", async () => {
  const site = await startSite();
  onTestFinished(() => site.stop());
  const [device] = await site.imported(["r1"], {
    modules: await readModules(ciSet("junos").paths),
    initialConfigXml: CONFIG,
  });
  const [cli, folder, before] = [commandLine(site), `${site.folder}/found`, device.configXml("running")];
  const file = `${folder}/devices/r1.yaml`;
  expect(await cli.ok(`discover r1 --out ${folder}`)).toMatch(/^RoutingPolicy +0 +1 +0 +0$/mu);
  expect(await cli.apply(`service put ${folder} --adopt`)).toMatch(/^applied/u);
  expect(device.configXml("running")).toBe(before);

  writeFileSync(file, readFileSync(file, "utf8").replace("777", "888"));
  const plan = await cli.plan(`service put ${folder}`);
  await site.apply(plan);
  expect(device.configXml("running")).toBe(before.replace("777", "888"));
  await cli.apply(`plan revert ${plan.plan}`);
  expect(device.configXml("running")).toBe(before);
});
