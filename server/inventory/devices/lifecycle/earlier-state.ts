/** A rollback cannot bring back a decommissioned device, so it restores services on their other targets. */
import type { GraphStore } from "../../../../graph/store.ts";
import type { DesiredState } from "../../../../services/desired-state.ts";
import { serviceWithout } from "../../../../services/ownership/decommission.ts";
import type { Explanation } from "../../../../services/ownership/explanation.ts";

export interface RestorableState {
  readonly state: DesiredState;
  /** One for each decommissioned device that concerns the rollback. */
  readonly explanations: readonly Explanation[];
}

export async function withoutDecommissioned(store: GraphStore, then: DesiredState): Promise<RestorableState> {
  const leaving = (await store.everyDevice()).filter(({ decommissionedAt = 0 }) => decommissionedAt > then.revision);
  const departure = { leaving, remaining: await store.devices() };
  const all = [...then.services.values()];
  const kept = all.flatMap((service) => serviceWithout(service, departure) ?? []);
  const devices = new Map(then.devices);
  for (const { id } of leaving) devices.delete(id);
  return {
    state: { ...then, devices, services: new Map(kept.map((service) => [service.name, service])) },
    explanations: leaving
      .filter(({ id }) => then.devices.has(id))
      .map(({ id, name }) => {
        const services = all.flatMap((service) => (service.targets.includes(id) ? service.name : [])).sort();
        return { kind: "left-alone", device: id, path: "/", name, reason: "removed", services };
      }),
  };
}
