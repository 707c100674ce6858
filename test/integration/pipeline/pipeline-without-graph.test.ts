/** A restarted server carries out decisions while a gate keeps its graph closed. */
import { rm, writeFile } from "node:fs/promises";
import { Client, Connection } from "@temporalio/client";
import { afterAll, beforeAll, expect, test } from "vitest";
import { readApiAccess } from "../../../runtime/api/api-access.ts";
import { dataPaths } from "../../../runtime/paths.ts";
import type { Simulator } from "../../../simulator/simulator.ts";
import { eventually } from "../../support/eventually.ts";
import { graphGate } from "../../support/graph-gate.ts";
import { type Site, mtuOn, mtuService, startSite } from "../../support/pipeline-site.ts";
import { runInProcess } from "../../support/run-cli.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite({ engine: "temporal", transaction: { confirmWindow: 300, reserve: 60 } });
});
afterAll(() => site.stop());

const DIRECT = { offer: { candidate: "none", confirmedCommit: "none", writableRunning: "offered" } } as const;

/** Approves a change of the targets, and returns when the device holds back the first such operation, for ever. */
async function heldAt(device: Simulator, operation: string, targets: readonly string[]): Promise<string> {
  const planned = await site.put(mtuService({ name: device.name, definition: device.name, mtu: 9000, targets }));
  device.setFaults([{ id: "hold", operation, occurrence: 1, action: { kind: "hold", when: "before" } }]);
  await site.approve(planned);
  await eventually("a held request", () => device.heldBy("hold") || undefined);
  return planned.plan;
}

test("case 202: confirms, recovery and compensation do not wait for the rebuild of the graph", async () => {
  const connection = await Connection.connect({ address: site.temporal.address });
  site.atEnd(() => connection.close());
  const [[resumed, recovered], [written, unwritten]] = await Promise.all([
    site.imported(["a", "b"]),
    site.imported(["c1", "c2"], DIRECT),
  ]);
  const plans = await Promise.all([
    heldAt(resumed, "confirm", ["a"]),
    heldAt(recovered, "confirm", ["b"]),
    heldAt(unwritten, "write", ["c1", "c2"]),
  ]);
  await site.worker().kill();
  const { workflow } = new Client({ connection });
  for (const plan of plans.slice(1)) await workflow.getHandle(`apply/${plan}`).terminate();
  expect([resumed.state().pending, recovered.state().pending, mtuOn(written)]).toEqual([
    expect.anything(),
    expect.anything(),
    "9000",
  ]);
  await rm(dataPaths(site.folder).graph, { recursive: true });
  await writeFile(graphGate(site.folder), "");
  const restarted = site.restart();
  try {
    const isSettled = (device: Simulator) => device.state().pending === undefined && mtuOn(device) === "9000";
    await eventually("the confirms", () => [resumed, recovered].every(isSettled) || undefined);
    await eventually("the compensation", () => [written, unwritten].every((each) => !mtuOn(each)) || undefined);

    const ready = await fetch(`${(await readApiAccess(site.folder))!.address}/readyz`);
    expect([ready.status, await ready.json()]).toMatchObject([503, { checks: { store: "failed", workers: "ok" } }]);
    const status = await runInProcess(["status"], { TENURE_HOME: site.folder });
    expect(status.err).toContain("opening or rebuilding its graph database");
  } finally {
    await rm(graphGate(site.folder));
    await restarted;
  }
  const revision = expect.any(Number) as number;
  expect(await Promise.all(plans.map((plan) => site.waitForPlan(plan)))).toMatchObject([
    { state: "applied", revision },
    { state: "applied", revision },
    { state: "aborted" },
  ]);
});
