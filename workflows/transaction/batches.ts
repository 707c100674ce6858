/** Batches keep the history of a large transaction short, and a window bounds its concurrent sessions. */
import { condition } from "@temporalio/workflow";
import type { DeviceWrites } from "../../contract/activities/transaction.ts";
import { writeTo } from "../activity-proxies.ts";
import { DEVICE_WINDOW } from "../in-windows.ts";
import type { DeviceRun, TransactionState } from "./transaction-state.ts";

/** Up to this many devices, each is a batch of its own, so that Temporal's UI names it. */
const BATCHES = 20;
const MAX_BATCH = 25;

export function batchesOf<T>(items: readonly T[]): readonly (readonly T[])[] {
  const size = Math.min(MAX_BATCH, Math.max(1, Math.ceil(items.length / BATCHES)));
  return Array.from({ length: Math.ceil(items.length / size) }, (_, index) =>
    items.slice(index * size, (index + 1) * size),
  );
}

/** Runs one activity when the window has room. Pauses between attempts take no room. */
export async function inWindow<T>(
  state: TransactionState,
  batch: readonly DeviceRun[],
  work: () => Promise<T>,
): Promise<T> {
  const hasRoom = (): boolean => state.active + batch.length <= DEVICE_WINDOW;
  while (!hasRoom()) await condition(hasRoom);
  state.active += batch.length;
  try {
    return await work();
  } finally {
    state.active -= batch.length;
  }
}

/** The device activities, named for the UI: `prepare r1`, `confirm r1 and 24 more`. */
export function activitiesFor({ input }: TransactionState, verb: string, batch: readonly DeviceRun[]): DeviceWrites {
  const more = batch.length > 1 ? ` and ${batch.length - 1} more` : "";
  return writeTo(`${verb} ${batch[0]?.name ?? ""}${more}`, batch, input.timing.heartbeatMs);
}
