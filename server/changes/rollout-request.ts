/** The rollout options of a planning request. */
import { z } from "zod";
import type { PlanOptions } from "../../contract/workflows.ts";
import type { GraphStore } from "../../graph/store.ts";
import { DURATION_FORM, parseDuration } from "../../model/duration.ts";
import { type Amount, type RolloutRequest, amountForm, isAmount } from "../../plan/rollout/rollout.ts";
import { badRequest } from "../request-error.ts";
import { findDevices } from "../devices/find-device.ts";

function amount(least: number): z.ZodType<Amount> {
  return z.union([z.number(), z.string()]).refine((value) => isAmount(value, least), amountForm(least));
}

export const rolloutSchema: z.ZodType<RolloutRequest> = z.strictObject({
  canary: z.union([z.array(z.string().min(1).max(256)).min(1).max(100), amount(1)]).optional(),
  batchSize: amount(1).optional(),
  batchWait: z
    .string()
    .refine((text) => parseDuration(text) !== undefined, `expected ${DURATION_FORM}`)
    .optional(),
  maxFailures: amount(0).optional(),
});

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
