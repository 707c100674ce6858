/**
 * The links of some devices, from desired state and NetBox, and from the LLDP neighbors that a plan has read. Contacts no
 * device. Of the other devices only the addresses are read, until one of them may be a neighbor.
 */
import { type NearbyDevices, nearbyDevices } from "../../../analysis/links/address-search.ts";
import { lldpCables, netboxCables } from "../../../analysis/links/cables.ts";
import { type LinkFacts, type LinkedDevice, NO_FACTS, allPorts } from "../../../analysis/links/facts.ts";
import { type Link, findLinks } from "../../../analysis/links/find-links.ts";
import { type LinkState, isLinkChange } from "../../../analysis/links/link-change.ts";
import { readFacts } from "../../../analysis/links/read-facts.ts";
import { treeFromItems } from "../../../codec/items.ts";
import { must } from "../../../graph/documents/typed-documents.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { breathe } from "../../../runtime/in-turns.ts";
import { itemsAfter } from "../../../services/desired-state.ts";
import type { CacheKind } from "../../base/caches.ts";
import { type LinkContext, addressIndex, profileName } from "./network-addresses.ts";

export type { LinkContext };

export interface NetworkLinks {
  /** From the end of each device that was asked for. A link between two of them appears twice. */
  readonly links: readonly Link[];
  /** Those devices and all that may be their neighbors, by id. */
  readonly devices: ReadonlyMap<string, LinkedDevice>;
}

const FACTS: CacheKind<LinkFacts> = {
  name: "link-facts",
  bytes: (facts) => 500 * (allPorts(facts).length + facts.peers.length),
};

/**
 * `own` are ids. `planned` is what a plan has read and changes. The links are those before it; the devices also cover
 * its new addresses.
 */
export async function networkLinks(
  context: LinkContext,
  own: readonly string[],
  planned: readonly LinkState[] = [],
): Promise<NetworkLinks> {
  const all = await context.store.devices();
  const records = new Map(all.map((record) => [record.id, record]));
  const changes = new Map(planned.filter(isLinkChange).map((change) => [change.device, change]));
  const devices = new Map<string, LinkedDevice>();
  const add = async (ids: Iterable<string>): Promise<void> => {
    for (const device of ids) {
      const record = records.get(device);
      if (record === undefined || devices.has(device)) continue;
      const facts = changes.get(device)?.before ?? (await factsOf(context, record));
      devices.set(device, { device, name: record.name, facts });
    }
  };

  const ownRecords = own.flatMap((id) => records.get(id) ?? []);
  await add(own.filter((id) => changes.has(id)));
  const unchanged = ownRecords.filter(({ id }) => !changes.has(id));
  if (unchanged.length > 0) {
    const index = await addressIndex(context, unchanged, records);
    await add(own.filter((id) => index.hasAddress(id)));
  }
  let nearby: NearbyDevices = { devices: new Set(), crowded: new Set() };
  if (devices.size > 0) {
    const facts = [...devices.values().map((each) => each.facts), ...changes.values().map(({ after }) => after)];
    nearby = nearbyDevices(facts, await addressIndex(context, all, records));
  }
  await add(nearby.devices);

  const cables = [...lldpCables(planned, all), ...netboxCables(ownRecords, all)];
  await add(cables.flatMap(({ near, far }) => [near.device, far.device]));
  return { links: findLinks(new Set(own), [...devices.values()], nearby.crowded, cables), devices };
}

async function factsOf(context: LinkContext, record: DeviceRecord): Promise<LinkFacts> {
  const { store, caches } = context;
  const written = await store.newestRevision({ kind: "device", id: record.id });
  return caches.load(FACTS, `${record.id} ${String(written)} ${profileName(record)}`, async () => {
    const desired = await store.desiredDevice(record.id);
    if (desired === undefined) return NO_FACTS;
    await breathe();
    const tree = treeFromItems(await context.schemaOf(desired.moduleSet), itemsAfter(desired, undefined));
    return readFacts(must("desired state", tree), context.profileOf(record));
  });
}
