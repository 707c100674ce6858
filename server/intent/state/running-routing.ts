/** The routing protocols of a device, from its last running version. Contacts no device. */
import { configuredRouting } from "../../../analysis/health/configured-routing.ts";
import { type Routing, UNKNOWN_ROUTING } from "../../../plan/state/required-tables.ts";
import { runningDevice } from "../queries/running-fleet.ts";
import type { CacheKind } from "../../base/caches.ts";
import type { ServerContext } from "../../inventory/server-context.ts";

const ROUTING: CacheKind<Routing> = { name: "routing", bytes: () => 100 };

export async function runningRouting(context: ServerContext, device: string): Promise<Routing> {
  const record = await context.device(device);
  const { running } = await runningDevice(context, record);
  if (running === undefined) return UNKNOWN_ROUTING;
  const key = `${device} ${running.stamp}`;
  const cached = context.caches.get(ROUTING, key);
  if (cached !== undefined) return cached;
  const data = await running.load();
  if (!("tree" in data) || data.gaps.length > 0) return UNKNOWN_ROUTING;
  const model = { schema: data.tree.schema, profile: context.profileOf(record) };
  return context.caches.set(ROUTING, key, configuredRouting(model, data.tree));
}
