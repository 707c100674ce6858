/** The services of a put, in the round of one device of `each`. */
import type { ServiceState } from "../desired-state.ts";
import type { InstanceDocument } from "../documents/document-types.ts";
import type { Inventory } from "../inputs/inventory.ts";

/**
 * A service gains only the round's device, and keeps the devices that it has. One that does not target the device is left
 * out. For `targets: [role=spine]`:
 *
 *     round    stored    put with
 *     spine1   none      spine1
 *     spine2   none      spine2       the first round has reverted it, as with a drain
 *     spine2   spine1    role=spine   it now has all its targets
 */
export function narrowedInstances(
  instances: readonly InstanceDocument[],
  device: string,
  stored: ReadonlyMap<string, ServiceState>,
  inventory: Inventory,
): readonly InstanceDocument[] {
  return instances.flatMap((instance) => {
    const present = stored.get(instance.name)?.targets ?? [];
    const written = instance.targets.map(({ name }) => inventory.resolve(name, present));
    // The put reports a target that means no device.
    if (written.some(({ length }) => length === 0)) return instance;
    const all = new Set(written.flat().map(({ id }) => id));
    if (!all.has(device)) return [];
    const narrowed = new Set([...present, device]);
    if (narrowed.size === all.size && present.every((id) => all.has(id))) return instance;
    const names = [...narrowed].flatMap((id) => inventory.device(id)?.name ?? []);
    return { ...instance, targets: names.map((name) => ({ name, position: instance.position })) };
  });
}
