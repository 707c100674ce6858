import type { GraphStore } from "../../../graph/store.ts";
import { PARTLY_COMPARED } from "./sync-status.ts";

export interface DeviceCondition {
  readonly id: string;
  readonly type: string;
  readonly status: "true" | "false" | "unknown";
  readonly reason: string;
  readonly message: string;
  readonly revision?: number | undefined;
  readonly observation?: string | undefined;
}

/** The results of a comparison of a whole device. */
export const NO_DRIFT = {
  type: "InSync",
  status: "true",
  reason: "NoDrift",
  message: "the device matches its desired configuration",
} as const;
export const DRIFT = {
  type: "InSync",
  status: "false",
  reason: "Drift",
  message: "the device differs from its desired configuration",
} as const;

/** Whether the last import of a device succeeded. */
export const IMPORTED = "Imported";

/** The device may be new hardware, and has not matched its desired configuration since. */
export const REPLACED = "Replaced";

/** The device was imported with `--keep-desired`, and has not matched its desired configuration since. */
export const RESTORING = "Restoring";

/** The newest revision that an import, a drift check or a verified write found complete on the device. */
const SEEN = "Seen";

/** For a read that shows the whole desired configuration of `revision`. It ends a replacement. */
export async function recordMatch(store: GraphStore, device: string, revision: number): Promise<void> {
  const message = "the device matched its desired configuration";
  for (const type of [REPLACED, RESTORING]) {
    if (await hasCondition(store, device, type))
      await recordCondition(store, { id: device, type, status: "false", reason: "Matched", message });
  }
  await recordSeen(store, device, revision);
}

export async function hasCondition(store: GraphStore, id: string, type: string): Promise<boolean> {
  return (await store.condition({ kind: "device", id }, type))?.status === "true";
}

/** The recorded revision never decreases. */
export async function recordSeen(store: GraphStore, device: string, revision: number): Promise<void> {
  if (revision <= ((await seenRevision(store, device)) ?? -1)) return;
  await recordCondition(store, {
    id: device,
    type: SEEN,
    status: "true",
    reason: "Observed",
    message: "the device matched the desired configuration of this revision",
    revision,
  });
}

export async function seenRevision(store: GraphStore, device: string): Promise<number | undefined> {
  return (await store.condition({ kind: "device", id: device }, SEEN))?.revision;
}

/** Writes a journal record only if the condition changes. */
export async function recordCondition(store: GraphStore, condition: DeviceCondition): Promise<void> {
  await store.recordCondition({
    subject: { kind: "device", id: condition.id },
    type: condition.type,
    status: condition.status,
    reason: condition.reason,
    message: condition.message,
    path: undefined,
    revision: condition.revision,
    observation: condition.observation,
  });
  if (condition.type === "InSync" && (condition.status !== "unknown" || condition.reason === PARTLY_COMPARED))
    noteComparison(store, condition.id);
}

/** Renews the age of the device's sync status. */
export function noteComparison({ running, clock }: GraphStore, device: string): void {
  running.reads.update(device, { comparedAt: new Date(clock.history().now).toISOString() });
}
