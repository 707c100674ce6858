/** Values that no service holds, but that an unfinished plan may have left on a device. */
import type { GraphStore } from "../../../graph/store.ts";
import { grouped } from "../../../model/grouped.ts";
import type { DeviceId, RevisionBody } from "../../../services/desired-state.ts";
import type { Holding } from "../../../services/pools/holdings.ts";
import type { PoolMove } from "../../../services/pools/pool-types.ts";
import { devicesBehind, unfinishedPlans } from "../../inventory/transactions/unfinished-plans.ts";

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
    const moves = [...(plan.body.basis.pools?.moves ?? []), ...withdrawals(plan.body)];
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

/** A service that gives up nodes, such as those of a target, may free its values later, while that device still has them. */
function withdrawals({ services, devices }: RevisionBody): readonly PoolMove[] {
  const links = devices.flatMap(({ device, removeLinks }) => removeLinks.map(({ service }) => ({ device, service })));
  const left = grouped(links, ({ service }) => service);
  return services.flatMap((write) => {
    const frees = write.kind === "put" ? write.details?.allocations : undefined;
    const from = new Set(left.get(write.name)?.map(({ device }) => device));
    return frees === undefined ? [] : { service: write.name, takes: [], frees, devices: [...from] };
  });
}
