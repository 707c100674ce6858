/** The main job on each vendor's published modules, hello and configuration, served by the simulator. */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { DESCRIPTION, MainJob, expectSettled } from "../support/families/main-job.ts";
import { type World, startWorld } from "../support/pipeline-world.ts";
import { markSecrets, readConfiguration } from "./recordings.ts";
import { ResultTable, type Row } from "./result-table.ts";
import { addOptions, missingInput, simulatedDevice } from "./simulated-device.ts";
import { type VendorDevice, vendorDevices } from "./vendor-devices.ts";

const table = new ResultTable();
afterAll(() => void process.stdout.write(table.format()));

for (const vendor of vendorDevices) {
  const title = `${vendor.title} over ${vendor.provider ?? "netconf"}`;
  const missing = missingInput(vendor);
  if (missing !== undefined) {
    test.skip(`${title}: ${missing}`, () => undefined);
    continue;
  }
  test(title, { timeout: 900_000 }, async ({ onTestFinished }) => {
    const row = table.row(title);
    const { configuration } = vendor;
    const { config, secrets } = markSecrets(
      "xml" in configuration ? configuration.xml : readConfiguration(configuration.file),
    );
    expect(secrets).toHaveLength(vendor.secrets);
    const world = await startWorld({
      devices: [await simulatedDevice(vendor, config)],
      transaction: { confirmWindow: 120 },
    });
    const job = new MainJob(world, vendor.needsManagementOption === true ? { managementPath: "allow" } : {});
    onTestFinished(async () => {
      await world.stop();
      await keepTranscript(title, job.transcript + world.worker().errors());
    });
    await onboard({ vendor, world, job, row });
    await changeAndRestore({ vendor, world, job, row });
    await row.step("secrets", async () => {
      await job.tenure("show", "r1", "--as", "xml");
      // The search must be able to find stored values at all.
      expect(await job.placesWith([DESCRIPTION])).toContainEqual(expect.stringContaining(world.folder));
      expect(await job.placesWith(secrets)).toEqual([]);
      return `0 of ${String(secrets.length)} in clear`;
    });
  });
}

interface Run {
  readonly vendor: VendorDevice;
  readonly world: World;
  readonly job: MainJob;
  readonly row: Row;
}

async function onboard({ vendor, world, job, row }: Run): Promise<void> {
  await row.step("add", async () => {
    const profile = await job.add("r1", await addOptions(vendor, world));
    expect(profile).toContain(vendor.family.replace("-default", ""));
    return profile;
  });
  await row.step("import", async () => {
    const output = await job.tenure("import", "r1");
    const items = Number(/(\d+) nodes/u.exec(output)?.[1]);
    expect.soft(items, output).toBe(vendor.items);
    return `${String(items)} nodes, ${/(\d+) unmanaged/u.exec(output)?.[1] ?? "0"} unmanaged`;
  });
  await row.step("drift", async () => void (await job.tenure("drift", "r1")));
}

async function changeAndRestore({ vendor, world, job, row }: Run): Promise<void> {
  const device = world.device("r1");
  const initial = device.configXml("running");
  const plan = await row.step("plan", () => job.planDescriptions({ r1: vendor.description }));
  await row.step("approve", async () => {
    await job.approve(plan);
    return device
      .events()
      .map(({ kind }) => kind)
      .join(", ");
  });
  await row.step("read back", async () => {
    expect(device.configXml("running").includes(DESCRIPTION)).toBe(true);
    expectSettled(device, { saved: vendor.notSaved !== true });
    await job.tenure("drift", "r1");
  });
  await row.step("remove", async () => {
    await job.removeDescriptions();
    expect(device.configXml("running") === initial, "running is as recorded").toBe(true);
    expect(new Set(device.edits().map(({ path }) => path))).toEqual(new Set([vendor.description]));
    expectSettled(device);
  });
  await row.step("in sync", async () => void (await job.tenure("drift", "r1")));
}

async function keepTranscript(title: string, text: string): Promise<void> {
  const folder = process.env["TENURE_VENDOR_LOGS"];
  if (folder === undefined) return;
  await mkdir(folder, { recursive: true });
  await writeFile(join(folder, `${title.replaceAll(" ", "-")}.txt`), text);
}
