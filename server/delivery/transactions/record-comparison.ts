/** Records a comparison of a whole device with desired state, and what it shows about the device's changes. */
import { plansWithFact } from "../../../graph/plans/write-facts.ts";
import {
  type DeviceCondition,
  noteComparison,
  recordCondition,
  recordMatch,
} from "../../inventory/devices/record-condition.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { plansAhead } from "../changes/own-changes.ts";
import { findRollbacks, reviewWrites } from "./lost-writes.ts";
import { endWaivedSaves, inheritUnsaved } from "../../inventory/transactions/save-state.ts";

export interface Comparison extends Omit<DeviceCondition, "type"> {
  readonly revision: number;
}

interface Recording {
  /** The journal has this result already, so only its age is renewed. */
  readonly isRepeat?: boolean;
  /** The newest revision that a match shows on the device, if it is not the compared one. */
  readonly seen?: number;
}

export async function recordComparison(
  context: ServerContext,
  comparison: Comparison,
  { isRepeat = false, seen = comparison.revision }: Recording = {},
): Promise<void> {
  const { store } = context;
  const { id: device, status, observation } = comparison;
  const isInSync = status === "true";
  await endWaivedSaves(context, device);
  if (observation !== undefined) {
    await reviewWrites(context, { device, observation, isInSync });
    if (status === "false") await findRollbacks(context, { device, observation });
  }
  if (isInSync && (await plansWithFact(store, "Unsaved", device)).length > 0)
    for (const { plan } of await plansAhead(store, device)) await inheritUnsaved(store, plan, device);
  if (isRepeat) noteComparison(store, device);
  else await recordCondition(store, { ...comparison, type: "InSync" });
  if (isInSync) await recordMatch(store, device, seen);
}
