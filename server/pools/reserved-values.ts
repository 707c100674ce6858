/** Values that no service holds, but that an unfinished plan may have left on a device. */
import type { GraphStore } from "../../graph/store.ts";
import type { DeviceId } from "../../services/desired-state.ts";
import type { Holding } from "../../services/pools/holdings.ts";
import { devicesBehind, unfinishedPlans } from "../plans/unfinished-plans.ts";

export interface ReservedValue extends Holding {
  readonly plan: string;
  readonly devices: readonly DeviceId[];
}

/**
 * A per-device plan frees its values before it writes a device, and a plan that could not be undone has written values
 * that it never took. Both stay reserved while such a device is not in sync. The caller leaves out those that are held.
 */
export async function reservedValues(store: GraphStore): Promise<readonly ReservedValue[]> {
  const reserved: ReservedValue[] = [];
  for await (const plan of unfinishedPlans(store)) {
    const moves = plan.body.basis.pools?.moves ?? [];
    const behind = await devicesBehind(
      store,
      plan,
      moves.flatMap(({ devices }) => devices),
    );
    for (const { service, takes, frees, devices: all } of moves) {
      const devices = all.filter((id) => behind.has(id));
      for (const each of devices.length === 0 ? [] : plan.revision === undefined ? takes : frees)
        reserved.push({ ...each, service, plan: plan.view.plan.plan, devices });
    }
  }
  return reserved;
}
