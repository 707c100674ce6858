import { compareText } from "../../model/compare-text.ts";
import { addressIdentity, type DeviceAddress } from "./device-at.ts";
import type { DeviceRecord } from "../journal/device-record.ts";

/** Device records by id, name and address, with the newest revision that wrote each. */
export class DeviceIndex {
  readonly #byId = new Map<string, DeviceRecord>();
  readonly #byName = new Map<string, DeviceRecord>();
  /** Earlier versions allowed two devices at one address. */
  readonly #byAddress = new Map<string, Set<DeviceRecord>>();
  readonly #revisions = new Map<string, number>();
  #sorted: { readonly all: readonly DeviceRecord[]; readonly present: readonly DeviceRecord[] } | undefined;

  put(device: DeviceRecord): void {
    const before = this.#byId.get(device.id);
    if (before !== undefined && before.state !== "removed") {
      this.#byName.delete(before.name);
      this.#byAddress.get(addressIdentity(before))?.delete(before);
    }
    this.#byId.set(device.id, device);
    this.#sorted = undefined;
    if (device.state === "removed") return;
    const address = addressIdentity(device);
    this.#byName.set(device.name, device);
    this.#byAddress.set(address, (this.#byAddress.get(address) ?? new Set<DeviceRecord>()).add(device));
  }

  /** Finds removed devices too. */
  withId(id: string): DeviceRecord | undefined {
    return this.#byId.get(id);
  }

  withName(name: string): DeviceRecord | undefined {
    return this.#byName.get(name);
  }

  at(address: DeviceAddress): readonly DeviceRecord[] {
    return [...(this.#byAddress.get(addressIdentity(address)) ?? [])];
  }

  /** Sorted by name. `present` leaves out removed devices. */
  list(which: "all" | "present"): readonly DeviceRecord[] {
    if (this.#sorted === undefined) {
      const all = [...this.#byId.values()].sort((a, b) => compareText(a.name, b.name) || compareText(a.id, b.id));
      this.#sorted = { all, present: all.filter(({ state }) => state !== "removed") };
    }
    return this.#sorted[which];
  }

  /** Leaves out devices that no revision wrote. */
  get revisions(): ReadonlyMap<string, number> {
    return this.#revisions;
  }

  setRevision(id: string, revision: number): void {
    if (revision > 0) this.#revisions.set(id, revision);
  }
}
