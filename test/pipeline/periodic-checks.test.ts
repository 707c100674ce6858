/** The drift checks that the server makes without a watch, with the default interval. */
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { eventually } from "../support/eventually.ts";
import { type Site, interfaceXml, mtuService, startSite } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";
import { shiftClock } from "../support/shifted-clock.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite({ config: { drift: {} } });
});
afterAll(() => site.stop());

const tenure = (...args: readonly string[]) => runInProcess(args, { TENURE_HOME: site.folder });
const unread = async () => (await site.status()).alerts?.find(({ code }) => code === "devices-unread")?.details;

test("an old read is unknown and fails an export, until the server reads the device by itself", async () => {
  const [edited] = await site.imported(["edited", "same", "paused"]);
  await tenure("device", "pause", "paused");
  await site.approve(await site.put(mtuService({ name: "m", definition: "m", mtu: 9000, targets: ["edited"] })));
  await site.idle();
  const before = (await site.show("same")).sync;
  edited.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  const exported = () => tenure("export", join(site.folder, "backups"), "--running");
  expect((await exported()).code).toBe(0);

  shiftClock(4 * 3_600_000);
  onTestFinished(() => shiftClock(0));
  expect((await tenure("device", "list")).out.match(/unknown: not compared for 4 hours/gu)).toHaveLength(3);
  expect(await unread()).toEqual(["edited: not compared for 4 hours", "same: not compared for 4 hours"]);
  expect(await exported()).toMatchObject({ code: 1, out: expect.stringContaining("Exported 3 devices") });

  const realNow = performance.now.bind(performance);
  const clock = vi.spyOn(performance, "now");
  onTestFinished(() => clock.mockRestore());
  for (const round of [1, 2]) {
    clock.mockImplementation(() => realNow() + round * 300_000);
    await eventually("a check", async () => ((await unread()) ?? []).length === 2 - round || undefined);
  }
  expect((await site.show("edited")).sync.kind).toBe("drift");
  expect((await site.show("same")).sync).toMatchObject({ kind: "in-sync", revision: before.revision });
  expect((await site.show("paused")).sync).toMatchObject({ kind: "unchecked", cause: "old" });
  expect((await exported()).code).toBe(0);
});
