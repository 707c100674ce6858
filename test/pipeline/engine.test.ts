/** The in-process engine itself: what the other tests in this folder rely on. */
import { expect, onTestFinished, test } from "vitest";
import { startEngine } from "../support/engine/in-process.ts";
import { type Site, mtuOn, mtuService, startSite } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";

const jumbo = (targets: string[]): string => mtuService({ name: "jumbo", definition: "mtu", mtu: 9000, targets });

async function started(): Promise<Site> {
  const site = await startSite({ exactApprovals: true, engine: "in-process", skipsPauses: true });
  onTestFinished(() => site.stop());
  return site;
}

test("two sites in one process are independent, and the CLI reaches each", async () => {
  const [first, second] = await Promise.all([started(), started()]);
  const [[changed], [other]] = await Promise.all([first.imported(["r1"]), second.imported(["r1"])]);
  expect(await first.apply(await first.put(jumbo(["r1"])))).toMatchObject({ state: "applied" });
  expect([mtuOn(changed), mtuOn(other)]).toEqual(["9000", undefined]);
  const show = (site: Site) => runInProcess(["service", "show", "jumbo"], { TENURE_HOME: site.folder });
  expect((await show(first)).code).toBe(0);
  expect((await show(second)).err).toContain("jumbo");
});

test("a plan outlives a restart of the server, and ends partial if a device is down", async () => {
  const site = await started();
  const [up, down] = await site.imported(["up", "down"]);
  const plan = await site.put(jumbo(["up", "down"]), { policy: "per-device" });
  await site.worker().shutDown();
  await site.restart();
  await down.stop();
  expect(await site.apply(plan)).toMatchObject({ state: "partial" });
  expect(mtuOn(up)).toBe("9000");
});

test("a workflow task that fails is reported when the engine stops", async () => {
  const running = startEngine();
  const start = { workflowId: "w", workflowType: "absent", taskQueue: "q", args: [] };
  const end = await new Promise((resolve) => running.engine.start(start, undefined, resolve));
  expect(end).toMatchObject({ kind: "failed" });
  await expect(running.stop()).rejects.toThrow(/workflow task of w failed.*absent/u);
});
