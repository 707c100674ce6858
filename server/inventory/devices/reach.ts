/** The condition `Reachable`: whether the last read of a device succeeded. */
import { CANCELLED_READ } from "../../../contract/failure.ts";
import type { ConditionView } from "../../../graph/reads.ts";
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

/** The error of each device whose last read failed. */
export function failedReads(conditions: readonly ConditionView[]): ReadonlyMap<string, string> {
  return new Map(
    conditions.flatMap(({ subject, type, status, message }) =>
      subject.kind === "device" && type === "Reachable" && status !== "true" ? [[subject.id, message] as const] : [],
    ),
  );
}
