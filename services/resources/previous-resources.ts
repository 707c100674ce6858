/** The resources that an instance's last put brought to its devices. */
import type { PreparedInstance, InstanceTarget } from "../compile/prepare-instances.ts";
import type { DeviceId, ServiceState } from "../desired-state.ts";
import type { PreviousResource } from "../instance-details.ts";
import { expandResources } from "./expand-resources.ts";

/** `stored` is its stored document, and `targets` have the labels and variables that it was put with. */
export function previousResources(
  { details }: Pick<ServiceState, "details">,
  stored: PreparedInstance | undefined,
  targets: readonly InstanceTarget[],
): ReadonlyMap<DeviceId, readonly PreviousResource[]> {
  const byId = new Map(targets.map((each) => [each.id, each]));
  return new Map(
    (details?.resources ?? []).map(({ device, resources, preconditions, previous = [] }) => {
      const target = byId.get(device);
      if (preconditions !== undefined) return [device, previous];
      const expanded = stored && target && expandResources(stored, target);
      const all = expanded?.kind === "ok" ? expanded.value : [];
      return [
        device,
        all.map(({ summary, spec, replaced }, index) => ({ ...resources[index], ...summary, spec, replaced })),
      ];
    }),
  );
}
