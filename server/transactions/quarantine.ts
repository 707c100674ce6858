/** The conditions that a transaction leaves on a device, and a person's release of a quarantined one. */
import type { SaveResult } from "../../contract/transaction-record.ts";
import type { ConditionEntry } from "../../graph/journal/record.ts";
import type { GraphStore } from "../../graph/store.ts";
import { mayKeepWrite, outcomeOf, quarantineMessage } from "./device-progress.ts";
import { type OpenDevice, isUnresolved } from "../../graph/transactions/transaction-journal.ts";
import { type Reason, deviceReason, withCommand } from "../../plan/review/reason.ts";
import { switchCredentials } from "./switch-credentials.ts";

const QUARANTINED = "Quarantined";
const NOT_SAVED = "NotSaved";
const UNFINISHED = "Unfinished";

type Flag = Pick<ConditionEntry, "type" | "status" | "reason" | "message">;

function record(store: GraphStore, id: string, flag: Flag): Promise<unknown> {
  const subject = { kind: "device", id } as const;
  return store.recordCondition({ subject, ...flag, path: undefined, revision: undefined, observation: undefined });
}

/** Records nothing on a device that never had the condition. */
async function clear(store: GraphStore, id: string, flag: Omit<Flag, "status">): Promise<void> {
  const present = await store.condition({ kind: "device", id }, flag.type);
  if (present?.status === "true") await record(store, id, { ...flag, status: "false" });
}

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
    await record(store, device, { type: QUARANTINED, status: "true", reason: "Unresolved", message });
  } else if (state !== "intended") {
    const message = `plan ${header.plan}: ${outcomeOf(header, progress).kind}`;
    await clear(store, device, { type: QUARANTINED, reason: "Recovered", message });
  }
}

/** Ends the quarantine at a user's request. The transaction sends nothing more to the device. */
export async function releaseDevice(store: GraphStore, device: string, note: string): Promise<void> {
  await record(store, device, { type: QUARANTINED, status: "false", reason: "Released", message: note });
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

const SAVE_REASONS = { failed: "SaveFailed", disabled: "SavingDisabled", unsupported: "SavingUnsupported" } as const;

export async function recordSaving(store: GraphStore, device: string, result: SaveResult): Promise<void> {
  if (result.kind === "saved")
    await clear(store, device, { type: NOT_SAVED, reason: "Saved", message: "the running configuration was saved" });
  else
    await record(store, device, {
      type: NOT_SAVED,
      status: "true",
      reason: SAVE_REASONS[result.kind],
      message: result.message,
    });
}

/** Records the result of a transaction's save, or that it left a write on the device and never came to save it. */
export async function recordSaveState(store: GraphStore, { record: header, progress }: OpenDevice): Promise<void> {
  const { device, state, outcome, saving, savesByCommit, reference } = progress;
  if (outcome?.kind === "applied" && saving !== undefined) return recordSaving(store, device, saving);
  if (state === "intended") return;
  const present = await store.condition({ kind: "device", id: device }, NOT_SAVED);
  const isOwn = progress.markedUnsaved === true && present?.reason === UNFINISHED;
  // The condition of an earlier write outlasts this one.
  if (present?.status === "true" && !isOwn) return;
  if (!mayKeepWrite(progress) || savesByCommit === true)
    return clear(store, device, { type: NOT_SAVED, reason: "Recovered", message: "no unsaved write remains" });
  await store.transactions.update(header.transaction, { devices: { [device]: { markedUnsaved: true } } });
  const message = `not saved: what transaction ${header.transaction} wrote may not survive a reboot. To keep it, run: tenure device save ${reference.name}`;
  await record(store, device, { type: NOT_SAVED, status: "true", reason: UNFINISHED, message });
}

export async function hasFailedSave(store: GraphStore, id: string): Promise<boolean> {
  return (await store.condition({ kind: "device", id }, NOT_SAVED))?.reason === SAVE_REASONS.failed;
}
