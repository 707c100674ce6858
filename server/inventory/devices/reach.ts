/** The condition `Reachable`: whether the last read of a device succeeded. */
import type { DeviceView } from "../../../contract/api/devices/views.ts";
import { CANCELLED_READ, FailureType } from "../../../contract/failure.ts";
import type { ConditionView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { ServerContext } from "../server-context.ts";
import { recordUncompared } from "./lifecycle/replacement.ts";
import { recordCondition } from "./record-condition.ts";

export async function recordReach(
  { store, readTimes }: Pick<ServerContext, "store" | "readTimes">,
  id: string,
  failure?: { readonly code: string; readonly message: string },
): Promise<void> {
  if (failure?.code === CANCELLED_READ) return;
  if (failure === undefined) readTimes.set(id, Date.now());
  else store.running.reads.update(id, { failedAt: new Date(store.clock.history().now).toISOString() });
  const status = async (type: string) => (await store.condition({ kind: "device", id }, type))?.status;
  // The device may have come back with another configuration, and not every read is compared.
  if (failure === undefined && (await status("Reachable")) === "false" && (await status("InSync")) === "true")
    await recordUncompared(store, id, "not compared since a read failed");
  await recordCondition(store, {
    id,
    type: "Reachable",
    status: failure === undefined ? "true" : "false",
    reason: failure?.code ?? "Answered",
    message: failure?.message ?? "the last read succeeded",
  });
}

type Contact = Pick<DeviceView, "readError" | "isUnreachable" | "lastContact">;

/** `reach` is the device's condition. A rejected login or an unreadable configuration is an answer. */
export function contactOf(store: GraphStore, id: string, reach: ConditionView | undefined): Contact {
  const { readAt: lastContact, failedAt = "" } = store.running.reads.all.get(id) ?? {};
  if (reach === undefined || reach.status === "true") return { lastContact };
  if (reach.reason !== FailureType.unreachable) return { readError: reach.message, lastContact };
  // The read for a plan leaves the condition as it is, because it does not compare the whole device.
  // After a crash, the condition may be newer than the saved time. Without that time, the failure counts as the later.
  const hasAnswered = Date.parse(lastContact ?? "") > Math.max(Date.parse(failedAt), Date.parse(reach.time));
  return hasAnswered ? { lastContact } : { readError: reach.message, isUnreachable: true, lastContact };
}

/** The error of each device whose last read failed. */
export function failedReads(conditions: readonly ConditionView[]): ReadonlyMap<string, string> {
  return new Map(
    conditions.flatMap(({ subject, type, status, message }) =>
      subject.kind === "device" && type === "Reachable" && status !== "true" ? [[subject.id, message] as const] : [],
    ),
  );
}
