/** The quarantine of a device that a transaction could not resolve, and its release by a person. */
import type { GraphStore } from "../../../graph/store.ts";
import { outcomeOf, quarantineMessage } from "../../inventory/transactions/device-progress.ts";
import { type OpenDevice, isUnresolved } from "../../../graph/transactions/transaction-journal.ts";
import { clearCondition, setCondition } from "../../inventory/transactions/device-conditions.ts";
import { recordSaveState } from "../../inventory/transactions/save-state.ts";
import { switchCredentials } from "./switch-credentials.ts";
import { QUARANTINED } from "../../inventory/transactions/quarantined.ts";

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
