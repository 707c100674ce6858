/** A profile can be edited while a plan is open. A safety setting that became unusable protects nothing. */
import { type Reason, deviceReason } from "../../../../plan/review/reason.ts";
import { safetyErrors } from "../../../inventory/devices/safety-errors.ts";
import type { PendingWrites } from "../pending-change.ts";
import type { GoalContext } from "../staleness/changed-goals.ts";

const REMEDY = "correct the profile and restart the server";

/** Names only the first device, because a fleet shares its profiles. */
export async function unusableProfiles(context: GoalContext, { writes }: PendingWrites): Promise<readonly Reason[]> {
  for (const { device } of writes) {
    const record = await context.store.device(device);
    if (record?.moduleSet === undefined) continue;
    const profile = context.profileOf(record);
    const schema = await context.schemaOf(record.moduleSet);
    for (const work of ["read", "change"] as const) {
      const [error] = await safetyErrors(work, profile, schema);
      if (error === undefined) continue;
      const message = `${record.name}: ${error.message}; ${REMEDY}`;
      return [{ ...deviceReason("profile-unusable", record.name, message), remedy: REMEDY }];
    }
  }
  return [];
}
