/** What a plan touches, from memory. Each new plan is compared with every held one, and most have nothing in common with it. */
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import type { CacheContext, CacheKind } from "../../base/caches.ts";
import { planParts } from "../../base/stored/stored-plan.ts";

export interface PlanFootprint {
  /** The ids of those that were read, and of those that could not be. */
  readonly devices: ReadonlySet<string>;
  /** The names of the services and definitions that it writes. */
  readonly documents: ReadonlySet<string>;
}

const FOOTPRINTS: CacheKind<PlanFootprint> = {
  name: "plan-footprints",
  bytes: ({ devices, documents }) => 400 + 80 * (devices.size + documents.size),
};

export function planFootprint({ store, caches }: CacheContext, plan: PlanRecord): Promise<PlanFootprint> {
  return caches.load(FOOTPRINTS, plan.digest + plan.plan, async () => {
    const { sections = [], unreachable = [], body } = (await planParts(store, plan)) ?? {};
    const written = body === undefined ? [] : [...body.services, ...body.definitions];
    return {
      devices: new Set([...sections, ...unreachable].map(({ device }) => device)),
      documents: new Set(written.map(({ name }) => name)),
    };
  });
}

export async function touchesDevices(
  context: CacheContext,
  plan: PlanRecord,
  devices: readonly string[],
): Promise<boolean> {
  const footprint = await planFootprint(context, plan);
  return devices.some((device) => footprint.devices.has(device));
}
