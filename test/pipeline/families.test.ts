import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type FamilyName, familyNames } from "../../simulator/families/families.ts";
import { DESCRIPTION, MainJob, expectSettled, sshOptions } from "../support/families/main-job.ts";
import { SAMPLE_SECRET, samples } from "../support/families/samples.ts";
import { type World, startWorld } from "../support/pipeline-world.ts";

/** What each device must have done for one change. */
const expectedEvents: Readonly<Record<FamilyName, readonly string[]>> = {
  "cisco-iosxe": ["commit", "save"],
  "cisco-iosxr": ["confirmed-commit", "confirm"],
  "cisco-nxos": ["confirmed-commit", "confirm", "save"],
  "juniper-junos": ["confirmed-commit", "confirm"],
  "juniper-junos-default": ["confirmed-commit", "confirm"],
  "arista-eos": ["commit", "save"],
  "nokia-sros": ["confirmed-commit", "confirm", "save"],
  "nokia-srlinux": ["confirmed-commit", "confirm", "save"],
  "huawei-vrp": ["confirmed-commit", "confirm", "save"],
  netopeer2: ["confirmed-commit", "confirm", "save"],
  clixon: ["confirmed-commit", "confirm", "save"],
};

let world: World;
let job: MainJob;
let initial: readonly string[];

const running = (): readonly string[] => world.devices.map((device) => device.configXml("running"));

beforeAll(async () => {
  const devices = familyNames.map((name) => ({ name, ...samples[name].settings }));
  world = await startWorld({ devices, transaction: { confirmWindow: 600 } });
  job = new MainJob(world);
  initial = running();
});
afterAll(() => world.stop());

async function yangOption(family: FamilyName): Promise<readonly string[]> {
  const folder = join(world.folder, family);
  await mkdir(folder);
  for (const { name, text } of samples[family].settings.modules) await writeFile(join(folder, name), text);
  return ["--yang", folder];
}

test.concurrent.each(familyNames)("%s is added with its profile (case 139, case 140, case 147)", async (family) => {
  const yang = family === "cisco-nxos" ? await yangOption(family) : [];
  expect(await job.add(family, [...sshOptions(world.device(family)), ...yang])).toBe(family.replace("-default", ""));
});

test("all families are in sync after an import", async () => {
  await job.tenure("import", ...familyNames);
  await job.tenure("drift", ...familyNames);
});

test("one plan changes and saves all families (case 108, case 138, case 142)", async () => {
  const paths = Object.fromEntries(familyNames.map((name) => [name, samples[name].description]));
  await job.approve(await job.planDescriptions(paths));
  const events = world.devices.map((device) => [device.name, device.events().map(({ kind }) => kind)]);
  expect(Object.fromEntries(events)).toEqual(expectedEvents);
  for (const device of world.devices) {
    expectSettled(device);
    device.reboot();
    expect(device.configXml("running"), device.name).toContain(DESCRIPTION);
  }
});

test("removing the service restores every configuration", async () => {
  await job.removeDescriptions();
  expect(running()).toEqual(initial);
  for (const device of world.devices) expectSettled(device);
  await job.tenure("drift", ...familyNames);
});

test("no password is stored or printed in clear", async () => {
  expect(await job.placesWith([SAMPLE_SECRET])).toEqual([]);
});
