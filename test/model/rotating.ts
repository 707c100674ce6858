/** Changes Tenure's password on the CLI device and back, so the reference model needs no password. */
import assert from "node:assert/strict";
import type { DeviceView } from "../../contract/api/devices/views.ts";
import type { PlanDetail } from "../../contract/api/plans/views.ts";
import { CREDENTIALS } from "../support/pipeline-world.ts";
import { MISTYPED, NEXT, ROTATION } from "./cli-device.ts";
import { compare } from "./compare.ts";
import type { Network } from "./network.ts";
import { CLI } from "./reference.ts";
import type { RotationFault } from "./steps.ts";
import type { Trial } from "./trial.ts";

const OUTCOMES: Readonly<Record<RotationFault, readonly string[]>> = {
  none: ["applied"],
  mistyped: ["aborted"],
  cut: ["applied", "aborted"],
};

export function mayRotate({ mayWriteCli, down, paused }: Network): boolean {
  return mayWriteCli && !down.has(CLI) && !paused.has(CLI);
}

export async function rotate(trial: Trial, fault: RotationFault): Promise<void> {
  const { network, product } = trial;
  trial.note(`rotate the password of ${CLI}, fault: ${fault}`);
  if (fault === "cut") product.cli.cutAfter(ROTATION);
  const { plan, state } = await carryOut(trial, "/edits", {
    devices: [CLI],
    edit: { kind: "load", file: { name: "login.cfg", text: ROTATION } },
    managementPath: "allow",
    nextCredentials: fault === "mistyped" ? MISTYPED : NEXT,
  });
  product.cli.setDown(false);
  assert.ok(OUTCOMES[fault].includes(state), `the rotation is ${state}`);
  if (state === "applied") {
    await expectLogin(trial, NEXT);
    assert.equal((await carryOut(trial, `/plans/${plan}/revert`, {})).state, "applied");
    network.setDesired(network.desired, trial.revision + 2, [CLI]);
  }
  await expectLogin(trial, CREDENTIALS);
  network.checked.delete(CLI);
  product.clearLogs();
  await compare(trial);
}

async function carryOut(trial: Trial, route: string, body: object): Promise<PlanDetail> {
  const { product } = trial;
  const answer = await product.submit(route, { mode: "plan", ...body });
  assert.ok(answer.kind === "planned", JSON.stringify(answer));
  const { plan, digest } = answer.plan;
  await product.as("any-approver").post(`/plans/${plan}/approve`, { digest });
  const detail = await product.ended(plan);
  trial.note(`  ${route} is ${detail.state} ${detail.reason ?? ""}`);
  if (detail.state === "applied") trial.noteApplied(detail, [CLI]);
  return detail;
}

/** After any outcome, the device's record has credentials that the device accepts. */
async function expectLogin({ product }: Trial, expected: string): Promise<void> {
  const { credentials } = await product.api.get<DeviceView>(`/devices/${CLI}`);
  assert.equal(credentials, expected);
  assert.ok(product.cli.accepts(expected), `${CLI} rejects the credentials of its record, ${expected}`);
}
