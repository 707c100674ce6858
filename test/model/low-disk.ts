/** In the disk reserve, new work is refused without any effect, and an open transaction finishes. */
import assert from "node:assert/strict";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { vi } from "vitest";
import type { DeviceView } from "../../contract/api/devices/views.ts";
import type { StatusView } from "../../contract/api/system/views.ts";
import type { CheckDriftResult } from "../../contract/workflows/observation.ts";
import { apply, applyInterrupted, cancelRunning, gateOf } from "./applying.ts";
import { compare } from "./compare.ts";
import type { Plan } from "./plan.ts";
import { refusalOf } from "./product.ts";
import { requestFor } from "./requests.ts";
import { without } from "./tables.ts";
import type { Trial } from "./trial.ts";

/** Below the default reserve, and above the limit of the journal. */
const FREE_MIB = 100;

/** The model does not change, so the later steps show any effect of a refused request. */
export async function refuseOnLowDisk(trial: Trial, device: string): Promise<void> {
  trial.product.clearLogs();
  await withDisk(trial, async (fill) => {
    await fill();
    await expectRefusal(trial, "/imports", { devices: [device], mode: "record", empty: "refuse" });
    await expectRefusal(trial, ...requestFor({ kind: "enforce", devices: [device] }));
    for (const plan of trial.network.plans) await expectNoStart(trial, plan);
    await expectFailedCheck(trial, device);
    await compare(trial);
  });
}

/** The disk fills while a device withholds its reply to the plan's write, and stays full until the plan has ended. */
export async function applyOnLowDisk(trial: Trial, plan: Plan, isCancelled: boolean): Promise<void> {
  const device = gateOf(trial, plan);
  if (device === undefined) return apply(trial, plan);
  await withDisk(trial, (fill) =>
    applyInterrupted(trial, plan, device, async () => {
      await fill();
      // The transactions of the other devices may not have begun.
      if (plan.policy === "per-device") trial.network.interrupted = without(plan.devices, [device]);
      else if (isCancelled) await cancelRunning(trial, plan);
    }),
  );
}

/** The work may fill the disk, which has space again afterwards. */
async function withDisk(trial: Trial, work: (fill: () => Promise<void>) => Promise<void>): Promise<void> {
  const statfs = vi.spyOn(fs, "statfsSync");
  syncBuiltinESMExports();
  try {
    await work(async () => {
      trial.note(`the disk has ${FREE_MIB} MiB left`);
      statfs.mockReturnValue({ ...fs.statfsSync("."), bsize: 2 ** 20, bavail: FREE_MIB });
      assert.ok(await hasAlert(trial), "no alert for the disk reserve");
    });
  } finally {
    statfs.mockRestore();
    syncBuiltinESMExports();
  }
  trial.note("the disk has space again");
  assert.ok(!(await hasAlert(trial)), "the alert for the disk reserve remains");
}

async function hasAlert({ product }: Trial): Promise<boolean> {
  const { alerts = [] } = await product.api.get<StatusView>("/status");
  return alerts.some(({ code }) => code === "disk-reserve");
}

async function expectRefusal({ product }: Trial, route: string, body: object): Promise<void> {
  const refusal = await product.api.post(route, body).then(() => undefined, refusalOf);
  assert.equal(refusal?.code, "no-space", `POST ${route}: ${refusal?.message ?? "accepted in the disk reserve"}`);
}

async function expectNoStart(trial: Trial, { id, digest }: Plan): Promise<void> {
  const before = await trial.product.stateOf(id);
  await expectRefusal(trial, `/plans/${id}/approve`, { digest });
  for (const verb of ["apply", "retry", "refresh"]) await expectRefusal(trial, `/plans/${id}/${verb}`, {});
  await expectRefusal(trial, `/plans/${id}/revert`, { mode: "plan" });
  assert.equal(await trial.product.stateOf(id), before);
}

async function expectFailedCheck(trial: Trial, device: string): Promise<void> {
  const { network, product } = trial;
  trial.note(`drift ${device}`);
  const { outcomes } = await product.run<CheckDriftResult>("/drift-checks", { devices: [device] });
  assert.equal(outcomes[0]?.kind, "failed");
  network.checked.delete(device);
  const views = await product.api.get<DeviceView[]>("/devices");
  assert.notEqual(views.find(({ name }) => name === device)!.sync.kind, "in-sync");
}
