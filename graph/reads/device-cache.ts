import { LRUCache } from "lru-cache";
import type { Item } from "../../model/item.ts";
import type { DesiredDevice } from "../../services/desired-state.ts";
import { PackedItems, limitDecodedBlocks } from "../../codec/packed-items.ts";
import { cacheBytes } from "../../runtime/cache-budget.ts";
import { compressedText } from "../../runtime/compressed-text.ts";

export interface DeviceAtRevision {
  readonly device: string;
  readonly revision: number;
}
/** The desired configuration of a device; its name is not part of any revision. */
export type DeviceState = Omit<DesiredDevice, "device" | "name">;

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

const MAX_BYTES = cacheBytes("desiredDevices");
limitDecodedBlocks(cacheBytes("decodedBlocks"));
const NODE_BYTES = 200;
const LINK_BYTES = 500;

/** An estimate of a node's memory, as if it shared no text with other nodes. */
export function nodeBytes(item: Item | undefined): number {
  if (item === undefined) return NODE_BYTES;
  const own = NODE_BYTES + item.path.length;
  if (item.kind === "anydata") return own + item.content.length;
  if (item.kind === "order") return item.order.reduce((sum, key) => sum + key.length, own);
  return "value" in item && item.value.kind === "plain" ? own + item.value.text.length : own;
}

function stateBytes({ items, links }: DeviceState): number {
  let bytes = NODE_BYTES + links.length * LINK_BYTES;
  if (items instanceof PackedItems) return bytes + items.bytes;
  for (const { item } of items.values()) bytes += nodeBytes(item);
  return bytes;
}

/**
 * A device at a revision never changes. One submission reads its devices several times, and what is derived from a
 * device (sorted paths, links by path, its goal) is cached on the same objects. A device above the limit is kept alone.
 */
export function createDeviceCache(maxBytes = MAX_BYTES): DeviceCache {
  const states = new LRUCache<string, DeviceState>({
    maxSize: maxBytes,
    sizeCalculation: (state) => Math.min(maxBytes, stateBytes(state)),
  });
  const textOf = ({ revision, device }: DeviceAtRevision): string => `${revision} ${device}`;
  const keep = (key: DeviceAtRevision, state: DeviceState): DeviceState => {
    const kept = state.items instanceof PackedItems ? { ...state, items: state.items.stored(compressedText) } : state;
    states.set(textOf(key), kept);
    return kept;
  };
  return {
    async get(key, read) {
      const state = states.get(textOf(key)) ?? (await read(key));
      return states.get(textOf(key)) ?? (state && keep(key, state));
    },
    set: keep,
    take(key) {
      const state = states.get(textOf(key));
      states.delete(textOf(key));
      return state;
    },
  };
}
