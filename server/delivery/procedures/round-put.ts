/** A put in a round of `each` changes the device of that round, and no other. */
import { namesText } from "../../../plan/text/value-text.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import type { InstanceDocument } from "../../../services/documents/document-types.ts";
import type { Inventory } from "../../../services/inputs/inventory.ts";
import { narrowedInstances } from "../../../services/procedures/narrow-targets.ts";
import type { CompiledSubmission } from "../../inventory/compile-context.ts";
import { RefusedError } from "../../base/refused-error.ts";

/** `device` is an id. Without one, the put is in no such round. */
export function roundInstances(
  instances: readonly InstanceDocument[],
  device: string | undefined,
  stored: ReadonlyMap<string, ServiceState>,
  inventory: Inventory,
): readonly InstanceDocument[] {
  if (device === undefined) return instances;
  const narrowed = narrowedInstances(instances, device, stored, inventory);
  if (narrowed.length > 0) return narrowed;
  const name = inventory.device(device)?.name ?? device;
  throw new RefusedError(`no service of the step's files has ${name} among its targets`, []);
}

export function refuseOtherDevices({ proposal, state }: CompiledSubmission, device: string | undefined): void {
  if (device === undefined) return;
  const others = proposal.body.devices.filter(
    (each) => each.device !== device && each.put.length + each.remove.length > 0,
  );
  if (others.length === 0) return;
  const names = others.map((each) => state.devices.get(each.device)?.name ?? each.device);
  throw new RefusedError(
    `the put would also change ${namesText(names)}, because a service's document holds for all its targets. ` +
      "Give each device a service of its own, or use set or load",
    [],
  );
}
