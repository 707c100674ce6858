/** Whether a device is quarantined, and why. */
import type { GraphStore } from "../../../graph/store.ts";
import { type Reason, deviceReason, withCommand } from "../../../plan/review/reason.ts";
import { quarantineMessage } from "./device-progress.ts";

export const QUARANTINED = "Quarantined";

/** Why nothing may be written to the device. The condition also covers a restored backup, which has no open transactions. */
export async function quarantineOf(store: GraphStore, id: string): Promise<string | undefined> {
  const open = store.transactions.unresolved(id);
  if (open !== undefined) return quarantineMessage(open.record, open.progress);
  const condition = await store.condition({ kind: "device", id }, QUARANTINED);
  return condition?.status === "true" ? condition.message : undefined;
}

/**
 * For work that takes the device's lock later. A transaction that still has that lock is at work, and the device is
 * quarantined only if that transaction ends without a result. Under the lock, this equals `quarantineOf`.
 */
export async function lastingQuarantine(store: GraphStore, id: string): Promise<string | undefined> {
  const { transaction, recovered } = store.transactions.unresolved(id)?.record ?? {};
  const isBeingWritten =
    transaction !== undefined &&
    recovered !== true &&
    store.locks
      .list()
      .holders.some(({ request }) => request.request === transaction && request.keys.includes(`device/${id}`));
  return isBeingWritten ? undefined : quarantineOf(store, id);
}

/** The first few, each with its remedy. */
export async function quarantineReasons(store: GraphStore, devices: readonly string[]): Promise<readonly Reason[]> {
  const reasons: Reason[] = [];
  for (const id of devices) {
    const message = reasons.length < 3 ? await lastingQuarantine(store, id) : undefined;
    if (message === undefined) continue;
    const name = (await store.device(id))?.name ?? id;
    reasons.push(withCommand(deviceReason("quarantined", name, message), `tenure device resolve ${name}`));
  }
  return reasons;
}
