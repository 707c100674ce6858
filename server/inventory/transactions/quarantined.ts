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
