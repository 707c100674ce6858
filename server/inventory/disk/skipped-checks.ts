/** A device whose check failed for lack of disk space no longer counts as in sync. Known drift stays. */
import { isOutOfSpace } from "../../../graph/disk/free-space.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { recordCondition } from "../devices/record-condition.ts";

const SKIPPED = {
  type: "InSync",
  status: "unknown",
  reason: "NoSpace",
  message: "drift checks failed for lack of disk space on the Tenure server",
} as const;

export async function skipCheck(store: GraphStore, device: string): Promise<void> {
  store.skippedChecks.devices.add(device);
  await recordIfPossible(store, device);
  await store.skippedChecks.save();
}

/** Records those for which there was no space either. */
export async function recordSkippedChecks(store: GraphStore): Promise<void> {
  const { skippedChecks, space } = store;
  await skippedChecks.recover(() => store.devices());
  if (skippedChecks.devices.size > 0 && space.read().level !== "full")
    await Promise.all([...skippedChecks.devices].map((device) => recordIfPossible(store, device)));
  await skippedChecks.save();
}

/** Returns a test for the devices whose recorded `in sync` may lack a later check. */
export function unrecordedChecks({ space, skippedChecks }: GraphStore): (device: string) => boolean {
  const isFull = space.read().level === "full";
  return (device) => isFull || skippedChecks.mayInclude(device);
}

async function recordIfPossible(store: GraphStore, id: string): Promise<void> {
  try {
    const present = await store.condition({ kind: "device", id }, SKIPPED.type);
    if (present?.status === "true") await recordCondition(store, { id, ...SKIPPED });
    store.skippedChecks.devices.delete(id);
  } catch (error) {
    if (!isOutOfSpace(error)) throw error;
  }
}
