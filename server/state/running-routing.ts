/** The routing protocols of a device, from its last running version. Contacts no device. */
import { configuredRouting } from "../../analysis/health/configured-routing.ts";
import { type Routing, UNKNOWN_ROUTING } from "../../plan/state/required-tables.ts";
import { runningDevice } from "../queries/running-fleet.ts";
import type { CacheKind } from "../caches.ts";
import type { ServerContext } from "../server-context.ts";

const ROUTING: CacheKind<Routing> = { name: "routing", bytes: () => 100 };

export async function runningRouting(context: ServerContext, device: string): Promise<Routing> {
  const record = await context.device(device);
  const { running } = await runningDevice(context, record);
  if (running === undefined) return UNKNOWN_ROUTING;
  return context.caches.load(ROUTING, `${device} ${running.stamp}`, async () => {
    const data = await running.load();
    if (!("tree" in data) || data.gaps.length > 0) return UNKNOWN_ROUTING;
    return configuredRouting({ schema: data.tree.schema, profile: context.profileOf(record) }, data.tree);
  });
}
