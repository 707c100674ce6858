/** The present devices, indexed so that many instances can be compared with them. */
import type { DeviceMetadata } from "../../model/device-metadata.ts";
import { filterDevices, isSelector } from "../../model/device-selector.ts";
import { getOrCreate } from "../../model/grouped.ts";
import type { DeviceId } from "../desired-state.ts";

export interface InventoryDevice extends DeviceMetadata {
  readonly id: DeviceId;
  readonly name: string;
  readonly formerNames?: readonly string[] | undefined;
}

export class Inventory {
  readonly devices: readonly InventoryDevice[];
  readonly #byId: ReadonlyMap<DeviceId, InventoryDevice>;
  readonly #byName: ReadonlyMap<string, InventoryDevice>;
  readonly #selected = new Map<string, readonly InventoryDevice[]>();

  constructor(devices: readonly InventoryDevice[]) {
    this.devices = devices;
    this.#byId = new Map(devices.map((each) => [each.id, each]));
    this.#byName = new Map(devices.map((each) => [each.name, each]));
  }

  device(id: DeviceId): InventoryDevice | undefined {
    return this.#byId.get(id);
  }

  /** The devices that a stored target means now. A name stays with a covered device that was renamed. */
  resolve(target: string, covered: readonly DeviceId[]): readonly InventoryDevice[] {
    if (isSelector(target)) return getOrCreate(this.#selected, target, () => filterDevices(target, this.devices));
    const named = this.#byName.get(target);
    if (named !== undefined && covered.includes(named.id)) return [named];
    const renamed = covered.map((id) => this.device(id)).find((each) => each?.formerNames?.includes(target));
    const found = renamed ?? named;
    return found === undefined ? [] : [found];
  }
}
