/** The addresses of all devices in one sorted list, in which those of a subnet are next to each other. */
import { compareText } from "../../model/compare-text.ts";

interface HeldAddress {
  /** Its `searchKey`. */
  readonly key: string;
  readonly device: string;
}

export class AddressIndex {
  readonly #byDevice = new Map<string, readonly string[]>();
  #sorted: readonly HeldAddress[] = [];

  get size(): number {
    return this.#sorted.length;
  }

  hasAddress(device: string): boolean {
    return this.#keysOf(device).length > 0;
  }

  /** Replaces the search keys of these devices. Most changes of a device keep its addresses, and cost no sorting. */
  update(addresses: ReadonlyMap<string, readonly string[]>): this {
    const changed = new Map([...addresses].filter(([device, keys]) => keys.join() !== this.#keysOf(device).join()));
    if (changed.size === 0) return this;
    const held = this.#sorted.filter(({ device }) => !changed.has(device));
    for (const [device, keys] of changed) {
      this.#byDevice.set(device, keys);
      for (const key of keys) held.push({ key, device });
    }
    this.#sorted = held.sort((a, b) => compareText(a.key, b.key));
    return this;
  }

  /** The devices that have an address in the subnet with this search key. The search stops at `limit` devices. */
  holders(subnet: string, limit: number): ReadonlySet<string> {
    const devices = new Set<string>();
    for (let at = this.#firstFrom(subnet); devices.size < limit; at += 1) {
      const held = this.#sorted[at];
      if (held?.key.startsWith(subnet) !== true) break;
      devices.add(held.device);
    }
    return devices;
  }

  #keysOf(device: string): readonly string[] {
    return this.#byDevice.get(device) ?? [];
  }

  #firstFrom(key: string): number {
    let low = 0;
    let high = this.#sorted.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#sorted[middle]?.key ?? key) < key) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
