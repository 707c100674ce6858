import { LRUCache } from "lru-cache";
import type { DesiredDevice } from "../../services/desired-state.ts";

export interface DeviceAtRevision {
  readonly device: string;
  readonly revision: number;
}
/** The desired configuration of a device; its name is not part of any revision. */
export interface DeviceState extends Omit<DesiredDevice, "device" | "name"> {
  /** How many items share their memory with those of other devices. */
  readonly sharedItems?: number;
}

export interface DeviceCache {
  /** Undefined is not kept: a device without an import costs nothing to read. */
  get(
    key: DeviceAtRevision,
    read: (key: DeviceAtRevision) => Promise<DeviceState | undefined>,
  ): Promise<DeviceState | undefined>;
  set(key: DeviceAtRevision, state: DeviceState): void;
  /** Removes the entry and returns it. */
  take(key: DeviceAtRevision): DeviceState | undefined;
}

/** About 500 bytes each. */
const MAX_ITEMS = 500_000;
const SAVED_BY_SHARING = 3 / 4;

/**
 * A device at a revision never changes. One submission reads its devices several times, and what is derived from a
 * device (sorted paths, links by path, its goal) is cached on the same objects. A device above the limit is kept alone.
 */
export function createDeviceCache(maxItems = MAX_ITEMS): DeviceCache {
  const states = new LRUCache<string, DeviceState>({
    maxSize: maxItems,
    sizeCalculation: ({ items, links, sharedItems = 0 }) =>
      Math.min(maxItems, 1 + items.size + links.length - Math.floor(sharedItems * SAVED_BY_SHARING)),
  });
  const textOf = ({ revision, device }: DeviceAtRevision): string => `${revision} ${device}`;
  return {
    async get(key, read) {
      const state = states.get(textOf(key)) ?? (await read(key));
      if (!states.has(textOf(key))) states.set(textOf(key), state);
      return state;
    },
    set(key, state) {
      states.set(textOf(key), state);
    },
    take(key) {
      const state = states.get(textOf(key));
      states.delete(textOf(key));
      return state;
    },
  };
}
