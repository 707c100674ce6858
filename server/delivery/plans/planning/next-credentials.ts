import type { PlanOptions } from "../../../../contract/workflows.ts";
import { entriesFor } from "../../../../graph/documents/shared-documents.ts";
import type { DeviceRecord } from "../../../../graph/journal/device-record.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { findPlan } from "../find-plan.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import { planContents } from "../../../base/stored/stored-plan.ts";
import type { PlanTarget } from "../../../../contract/activities/observation.ts";

/** A refresh or revert of such a plan switches credentials too, so it needs the right to name them. */
export function switchesCredentials({ nextCredentials, revertsCredentialsOf }: PlanOptions): boolean {
  return (nextCredentials ?? revertsCredentialsOf) !== undefined;
}

export async function targetCredentials(
  store: GraphStore,
  device: DeviceRecord,
  options: PlanOptions | undefined,
): Promise<Pick<PlanTarget, "nextCredentials">> {
  const nextCredentials = options && (await nextCredentialsOf(store, device, options));
  return nextCredentials === undefined ? {} : { nextCredentials };
}

/** The credentials that a plan names for a device. A revert names those that each device had before. */
async function nextCredentialsOf(
  store: GraphStore,
  device: DeviceRecord,
  { nextCredentials, revertsCredentialsOf }: PlanOptions,
): Promise<string | undefined> {
  if (nextCredentials !== undefined || revertsCredentialsOf === undefined) return nextCredentials;
  const { plan } = await findPlan(store, revertsCredentialsOf);
  const { sections } = await planContents(store, plan);
  const [entry] = entriesFor(sections, [device.id]);
  if (entry === undefined) return undefined;
  return (await storedSection(store, entry.section)).credentials?.before;
}
