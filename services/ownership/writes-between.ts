/** The writes that lead from one desired state of a device to another, and the reverse. */
import { compareText } from "../../model/compare-text.ts";
import { itemsEqual } from "../../model/item.ts";
import type { DesiredDevice, DeviceWrites } from "../desired-state.ts";
import { linksEqual } from "./draft/device-draft.ts";
import { linkText } from "./link-index.ts";

export function writesBetween(old: DesiredDevice, next: DesiredDevice): DeviceWrites {
  const oldLinks = new Map(old.links.map((link) => [linkText(link), link]));
  const nextLinks = new Set(next.links.map(linkText));
  const changed = [...next.items.values()].filter(({ item, retained }) => {
    const known = old.items.get(item.path);
    return known?.retained !== retained || !itemsEqual(known.item, item);
  });
  return {
    device: old.device,
    moduleSet: old.moduleSet === next.moduleSet ? undefined : next.moduleSet,
    put: changed
      .map(({ item, setBy, retained }) => ({ item, setBy, retained }))
      .sort((a, b) => compareText(a.item.path, b.item.path)),
    remove: [...old.items.keys()].filter((path) => !next.items.has(path)).sort(),
    putLinks: next.links.filter((link) => !linksEqual(oldLinks.get(linkText(link)), link)),
    removeLinks: old.links
      .filter((link) => !nextLinks.has(linkText(link)))
      .map(({ service, path, relation }) => ({ service, path, relation })),
  };
}

/** The written nodes have no revision yet, and count as the newest. */
export function deviceAfter(device: DesiredDevice, writes: DeviceWrites | undefined): DesiredDevice {
  if (writes === undefined) return device;
  const items = new Map(device.items);
  for (const path of writes.remove) items.delete(path);
  for (const put of writes.put) items.set(put.item.path, { ...put, since: Number.MAX_SAFE_INTEGER });
  const ended = new Set([...writes.removeLinks, ...writes.putLinks].map(linkText));
  const links = [...device.links.filter((link) => !ended.has(linkText(link))), ...writes.putLinks];
  return { ...device, moduleSet: writes.moduleSet ?? device.moduleSet, items, links };
}
