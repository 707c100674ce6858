import type { Item } from "../../model/item.ts";
import type { DesiredDevice, DeviceWrites } from "../desired-state.ts";
import { sameValue } from "./revert.ts";

type NodeWrites = Pick<DeviceWrites, "put" | "remove">;

/** The writes that no later revision has replaced or reverted. */
export function keptWrites(desired: DesiredDevice | undefined, { put, remove }: NodeWrites): NodeWrites {
  return {
    put: put.filter(({ item }) => hasValueOf(desired?.items.get(item.path)?.item, item)),
    remove: remove.filter((path) => desired?.items.has(path) !== true),
  };
}

export function hasValueOf(found: Item | undefined, item: Item): boolean {
  return found !== undefined && sameValue(found, item);
}
