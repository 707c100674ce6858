/** Applies a plan while the credential of all devices is suspended. That stops a write, but never a confirm or an undo. */
import assert from "node:assert/strict";
import type { SuspendedCredential } from "../../contract/api/credentials/views.ts";
import { apply, applyInterrupted, cancelRunning, gateOf } from "./applying.ts";
import type { Plan } from "./plan.ts";
import { DEVICES } from "./reference.ts";
import type { SuspendedBefore } from "./steps.ts";
import type { Trial } from "./trial.ts";

/** Four devices leave no choice of a witness, so the fourth decides. */
const REJECTIONS = 4;

export async function applySuspended(trial: Trial, plan: Plan, moment: SuspendedBefore): Promise<void> {
  const { down, decommissioned } = trial.network;
  if (down.size > 0 || decommissioned !== undefined) return apply(trial, plan);
  // The logins to a second device would race with the rotation.
  const device = plan.devices.length === 1 ? gateOf(trial, plan) : undefined;
  if (moment === "write" || device === undefined) await suspendBeforeWrite(trial, plan);
  else await suspendAfterWrite(trial, plan, device, moment);
  await logInToAll(trial);
  assert.deepEqual(await suspended(trial), []);
}

/** For the reference model, every device is down meanwhile. */
async function suspendBeforeWrite(trial: Trial, plan: Plan): Promise<void> {
  const { network, product } = trial;
  await suspend(trial);
  for (const device of DEVICES) network.down.add(device);
  await apply(trial, plan);
  network.down.clear();
  assert.equal(product.account.rejections, REJECTIONS, "the plan sent a suspended credential");
  trial.note("the password is restored; credentials retry");
  product.account.restore();
  await product.api.post("/credentials/retry", {});
}

async function suspendAfterWrite(trial: Trial, plan: Plan, device: string, moment: SuspendedBefore): Promise<void> {
  await applyInterrupted(trial, plan, device, async () => {
    await suspend(trial);
    if (moment === "undo") await cancelRunning(trial, plan);
    trial.note("the password is restored, without a retry");
    trial.product.account.restore();
  });
}

async function suspend(trial: Trial): Promise<void> {
  const { account } = trial.product;
  trial.note("the password is rotated on the central server");
  account.rotate();
  await logInToAll(trial);
  assert.equal(account.rejections, REJECTIONS);
  const [credential] = await suspended(trial);
  assert.equal(credential?.othersAreTried, false, "the credential is not suspended for all devices");
}

/** A read of operational state takes no lock, and changes nothing that the model holds. */
function logInToAll({ product }: Trial): Promise<unknown> {
  return product.run("/state-reads", { devices: DEVICES });
}

function suspended({ product }: Trial): Promise<readonly SuspendedCredential[]> {
  return product.api.get("/credentials");
}
