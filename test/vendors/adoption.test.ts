/** Each recorded configuration of a model family goes from import to services and back, without an edit of the device. */
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { DiscoveryReport } from "../../client/cli/services/discovery-text.ts";
import type { PlanSummary } from "../../contract/api/plans/views.ts";
import type { CoverageView } from "../../contract/api/services/views.ts";
import { MainJob } from "../support/families/main-job.ts";
import { startWorld } from "../support/pipeline-world.ts";
import { markSecrets, readConfiguration } from "./recordings.ts";
import { addOptions, missingInput, simulatedDevice } from "./simulated-device.ts";
import { vendorDevices } from "./vendor-devices.ts";

const shares: string[] = [];
afterAll(() => void process.stdout.write(shares.join("")));

const adoptable = vendorDevices.filter(({ family }) => /iosxe|junos|eos|srlinux/u.test(family));

for (const vendor of adoptable) {
  const title = `${vendor.title} over ${vendor.provider ?? "netconf"}`;
  const missing = missingInput(vendor);
  if (missing !== undefined) {
    test.skip(`${title}: ${missing}`, () => undefined);
    continue;
  }
  test(title, { timeout: 900_000 }, async ({ onTestFinished }) => {
    const { configuration } = vendor;
    const { config, secrets } = markSecrets(
      "xml" in configuration ? configuration.xml : readConfiguration(configuration.file),
    );
    const world = await startWorld({ devices: [await simulatedDevice(vendor, config)] });
    onTestFinished(() => world.stop());
    const job = new MainJob(world);
    const json = async <T>(...args: readonly string[]): Promise<T> =>
      JSON.parse(await job.tenure(...args, "--json")) as T;
    const withoutOperations = async (...args: readonly string[]): Promise<void> => {
      const plan = await json<PlanSummary>("service", ...args);
      expect(plan.operations).toBe(0);
      await job.approve(plan);
    };
    await job.add("r1", await addOptions(vendor, world));
    await job.tenure("import", "r1");
    const desired = await job.tenure("show", "r1", "--as", "xml");

    const out = join(world.folder, "discovered");
    const { files, skipped } = await json<DiscoveryReport>("discover", "r1", "--out", out);
    const services = files.flatMap((file) => file.services);
    expect
      .soft(
        skipped.filter(({ reason }) => reason !== "unread"),
        "ensuring what was read gives no operation",
      )
      .toEqual([]);
    expect(services.length).toBeGreaterThan(0);

    await withoutOperations("put", "--adopt", out);
    const { owned, total, share } = await json<CoverageView>("coverage");
    shares.push(
      `${title}: ${String(services.length)} services own ${String(owned)} of ${String(total)} nodes (${(100 * share).toFixed(1)}%); ${String(skipped.length)} objects skipped\n`,
    );
    expect(owned).toBeGreaterThan(0);
    expect(await json<DiscoveryReport>("discover", "r1", "--out", out)).toMatchObject({ files: [] });

    // Each removal is a plan, and the SR Linux recording has about 4,000 VRFs.
    const released = services.length <= 100 ? services : files.flatMap((file) => file.services.slice(0, 1));
    for (const { service } of released) await withoutOperations("remove", service, "--keep");
    const after = await json<CoverageView>("coverage");
    expect(after.total).toBe(total);
    expect(after.owned).toBeLessThan(released === services ? 1 : owned);
    expect((await job.tenure("show", "r1", "--as", "xml")) === desired, "desired state is as imported").toBe(true);
    expect(world.device("r1").edits()).toEqual([]);
    await job.tenure("drift", "r1");
    expect(await job.placesWith(secrets)).toEqual([]);
  });
}
