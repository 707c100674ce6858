/** The revision that moves desired state to the current secrets key. No secret changes. */
import { canonicalJson } from "../../graph/canonical-json.ts";
import type { GraphStore } from "../../graph/store.ts";
import { compareText } from "../../model/compare-text.ts";
import { itemsEqual } from "../../model/item.ts";
import type { DesiredDevice, DeviceWrites, RevisionBody, StatusWrite } from "../../services/desired-state.ts";
import { linkText } from "../../services/ownership/link-index.ts";
import { statusesEqual } from "../../services/status.ts";
import { emptyBody } from "../history/revisions.ts";
import type { Rekeyer } from "./rekeyer.ts";

export async function rekeyBody(store: GraphStore, rekeyer: Rekeyer): Promise<RevisionBody> {
  const devices: DeviceWrites[] = [];
  for (const id of (await store.devices()).map((device) => device.id).sort()) {
    const desired = await store.desiredDevice(id);
    if (desired === undefined) continue;
    const writes = writesBetween(desired, await rekeyer.device(desired));
    if (writes.put.length + writes.putLinks.length > 0) devices.push(writes);
  }
  const statuses: StatusWrite[] = [];
  for (const service of await store.services()) {
    const { status } = await rekeyer.service(service);
    if (!statusesEqual(status, service.status)) statuses.push({ service: service.name, status });
  }
  return { ...emptyBody, devices, statuses };
}

function writesBetween(old: DesiredDevice, next: DesiredDevice): DeviceWrites {
  const oldLinks = new Set(old.links.map((link) => canonicalJson(link)));
  const nextLinks = new Set(next.links.map(linkText));
  const changed = [...next.items.values()].filter(({ item }) => {
    const known = old.items.get(item.path)?.item;
    return known !== item && (known === undefined || !itemsEqual(known, item));
  });
  return {
    device: old.device,
    moduleSet: undefined,
    put: changed
      .map(({ item, setBy, retained }) => ({ item, setBy, retained }))
      .sort((a, b) => compareText(a.item.path, b.item.path)),
    remove: [...old.items.keys()].filter((path) => !next.items.has(path)).sort(),
    putLinks: next.links.filter((link) => !oldLinks.has(canonicalJson(link))),
    removeLinks: old.links
      .filter((link) => !nextLinks.has(linkText(link)))
      .map(({ service, path, relation }) => ({ service, path, relation })),
  };
}
