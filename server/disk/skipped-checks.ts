/** A device whose check failed for lack of disk space no longer counts as in sync. Known drift stays. */
import { isOutOfSpace } from "../../graph/disk/free-space.ts";
import type { GraphStore } from "../../graph/store.ts";
import { recordCondition } from "../devices/record-condition.ts";

const SKIPPED = {
  type: "InSync",
  status: "unknown",
  reason: "NoSpace",
  message: "the last check failed for lack of disk space on the Tenure server",
} as const;

export async function skipCheck(store: GraphStore, device: string): Promise<void> {
  store.skippedChecks.add(device);
  await recordIfPossible(store, device);
}

/** Records those for which there was no space either. */
export async function recordSkippedChecks(store: GraphStore): Promise<void> {
  if (store.skippedChecks.size === 0 || store.space.read().level === "full") return;
  await Promise.all([...store.skippedChecks].map((device) => recordIfPossible(store, device)));
}

/** Returns a test for the devices whose recorded `in sync` may lack a later check. */
export function unrecordedChecks({ space, skippedChecks }: GraphStore): (device: string) => boolean {
  const isFull = space.read().level === "full";
  return (device) => isFull || skippedChecks.has(device);
}

async function recordIfPossible(store: GraphStore, id: string): Promise<void> {
  try {
    const present = await store.condition({ kind: "device", id }, SKIPPED.type);
    if (present?.status === "true") await recordCondition(store, { id, ...SKIPPED });
    store.skippedChecks.delete(id);
  } catch (error) {
    if (!isOutOfSpace(error)) throw error;
  }
}
