import { expect, onTestFinished, test } from "vitest";
import { eventually } from "../../support/eventually.ts";
import { mtuService, startSite } from "../../support/pipeline-site.ts";
import { runInProcess } from "../../support/run-cli.ts";

test("case 382: a frozen Temporal is named with the rollback deadline, and the plan continues after it", async () => {
  const site = await startSite({ engine: "temporal", transaction: { confirmWindow: 600 } });
  onTestFinished(() => site.stop());
  const cli = async (...argv: string[]) => (await runInProcess(argv, { TENURE_HOME: site.folder })).out;
  const [device] = await site.imported(["r1"]);
  const planned = await site.put(mtuService({ name: "jumbo", definition: "mtu", mtu: 9000, targets: ["r1"] }));
  device.setFaults([{ id: "hold", operation: "write", occurrence: 1, action: { kind: "hold", when: "after" } }]);
  await site.approve(planned);
  await eventually("the commit", () => device.heldBy("hold") || undefined);
  process.kill(site.temporal.pid!, "SIGSTOP");
  try {
    device.releaseFault("hold");
    const wait = "Temporal, which does not answer; r1 will roll back from 20";
    const status = await cli("status");
    expect(status).toMatch(/^Error: Temporal at \S+ does not answer.*\n {2}Plan \S+ r1 will roll back from/u);
    for (const text of [status, await cli("plan", "list"), await cli("plan", "show", planned.plan)])
      expect(text).toContain(wait);
    expect(await site.api.get(`/plans/${planned.plan}/progress`)).toMatchObject({
      waitingFor: expect.stringContaining(wait),
    });
    expect((await site.status()).alerts).toMatchObject([{ code: "temporal-unavailable" }]);
  } finally {
    process.kill(site.temporal.pid!, "SIGCONT");
  }
  expect(await site.waitForPlan(planned.plan)).toMatchObject({ state: "applied" });
  expect((await site.status()).alerts).toEqual([]);
});
