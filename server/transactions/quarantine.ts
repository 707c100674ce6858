/** The quarantine of a device that a transaction could not resolve, and its release by a person. */
import type { GraphStore } from "../../graph/store.ts";
import { outcomeOf, quarantineMessage } from "./device-progress.ts";
import { type OpenDevice, isUnresolved } from "../../graph/transactions/transaction-journal.ts";
import { type Reason, deviceReason, withCommand } from "../../plan/review/reason.ts";
import { clearCondition, setCondition } from "./device-conditions.ts";
import { recordSaveState } from "./save-state.ts";
import { switchCredentials } from "./switch-credentials.ts";

const QUARANTINED = "Quarantined";

/** Why nothing may be written to the device. The condition also covers a restored backup, which has no open transactions. */
export async function quarantineOf(store: GraphStore, id: string): Promise<string | undefined> {
  const open = store.transactions.unresolved(id);
  if (open !== undefined) return quarantineMessage(open.record, open.progress);
  const condition = await store.condition({ kind: "device", id }, QUARANTINED);
  return condition?.status === "true" ? condition.message : undefined;
}

/** The first few, each with its remedy. */
export async function quarantineReasons(store: GraphStore, devices: readonly string[]): Promise<readonly Reason[]> {
  const reasons: Reason[] = [];
  for (const id of devices) {
    const message = reasons.length < 3 ? await quarantineOf(store, id) : undefined;
    if (message === undefined) continue;
    const name = (await store.device(id))?.name ?? id;
    reasons.push(withCommand(deviceReason("quarantined", name, message), `tenure device resolve ${name}`));
  }
  return reasons;
}

export async function recordQuarantine(store: GraphStore, { record: header, progress }: OpenDevice): Promise<void> {
  const { device, state } = progress;
  if (isUnresolved(progress)) {
    const message = quarantineMessage(header, progress);
    await setCondition(store, device, { type: QUARANTINED, status: "true", reason: "Unresolved", message });
  } else if (state !== "intended") {
    const message = `plan ${header.plan}: ${outcomeOf(header, progress).kind}`;
    await clearCondition(store, device, { type: QUARANTINED, reason: "Recovered", message });
  }
}

/** Ends the quarantine at a user's request. The transaction sends nothing more to the device. */
export async function releaseDevice(store: GraphStore, device: string, note: string): Promise<void> {
  await setCondition(store, device, { type: QUARANTINED, status: "false", reason: "Released", message: note });
  const open = store.transactions.unresolved(device);
  if (open === undefined) return;
  await switchCredentials(store, open);
  await recordSaveState(store, open);
  const { transaction, plan } = open.record;
  const outcome = { ...outcomeOf(open.record, open.progress), message: note };
  const { device: _device, transaction: _transaction, ...entry } = outcome;
  await store.recordOutcome({ plan, transaction, device, outcome: entry, key: `${transaction}/${device}/released` });
  // Supersedes a worker that is busy with the device.
  await store.transactions.claim(transaction, device);
  await store.transactions.update(transaction, { devices: { [device]: { outcome, blocked: "no", recorded: true } } });
}
