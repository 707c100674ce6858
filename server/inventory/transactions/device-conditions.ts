/** Sets and clears the conditions that a transaction leaves on a device. */
import type { ConditionEntry } from "../../../graph/journal/record.ts";
import type { GraphStore } from "../../../graph/store.ts";

type Store = Pick<GraphStore, "condition" | "recordCondition">;
type Flag = Pick<ConditionEntry, "type" | "status" | "reason" | "message">;

export function setCondition(store: Store, id: string, flag: Flag): Promise<unknown> {
  const subject = { kind: "device", id } as const;
  return store.recordCondition({ subject, ...flag, path: undefined, revision: undefined, observation: undefined });
}

/** Records nothing on a device that never had the condition. */
export async function clearCondition(store: Store, id: string, flag: Omit<Flag, "status">): Promise<void> {
  const present = await store.condition({ kind: "device", id }, flag.type);
  if (present?.status === "true") await setCondition(store, id, { ...flag, status: "false" });
}
