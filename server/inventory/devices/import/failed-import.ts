import type { GraphStore } from "../../../../graph/store.ts";
import { type Reason, deviceReason, withCommand } from "../../../../plan/review/reason.ts";
import { IMPORTED } from "../record-condition.ts";

/** After a failed import, the desired configuration may be out of date. */
export async function failedImport(store: GraphStore, id: string): Promise<readonly Reason[]> {
  if ((await store.condition({ kind: "device", id }, IMPORTED))?.status !== "false") return [];
  const name = (await store.device(id))?.name ?? id;
  const reason = deviceReason("import-failed", name, `the last import of ${name} failed`);
  return [withCommand(reason, `tenure import ${name} --keep-desired`)];
}
