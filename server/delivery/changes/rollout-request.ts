import type { PlanOptions } from "../../../contract/workflows.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { badRequest } from "../../base/request-error.ts";
import { findDevices } from "../../inventory/devices/find-device.ts";

/** Refuses what is wrong with a rollout before any device is read. */
export async function checkRollout(store: GraphStore, { policy, rollout }: PlanOptions): Promise<void> {
  if (rollout === undefined) return;
  const { canary, batchSize, batchWait } = rollout;
  if (policy !== "per-device")
    throw badRequest(
      "an all-or-nothing plan cannot be rolled out in batches; create the plan with --policy per-device",
    );
  if (batchWait !== undefined && (canary ?? batchSize) === undefined)
    throw badRequest("--batch-wait needs --canary or --batch-size");
  if (typeof canary === "object") await findDevices(store, canary);
}
