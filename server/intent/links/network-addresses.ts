/** The addresses of all devices in desired state. Only those of a device that has changed are read again, by column. */
import { AddressIndex } from "../../../analysis/links/address-index.ts";
import { addressColumns, addressKeyOf } from "../../../analysis/links/address-search.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { isLostDocument } from "../../../graph/store-error.ts";
import { groupBy } from "../../../model/grouped.ts";
import { isProviderError } from "../../../providers/error.ts";
import type { CacheKind } from "../../base/caches.ts";
import type { ServerContext } from "../../inventory/server-context.ts";

export type LinkContext = Pick<ServerContext, "store" | "caches" | "schemaOf" | "profileOf">;

interface Version {
  readonly revision: number;
  readonly profile: string;
}

interface KnownAddresses {
  readonly index: AddressIndex;
  /** By device id: what the index has read. */
  readonly versions: Map<string, Version>;
}

const ADDRESSES: CacheKind<KnownAddresses> = {
  name: "link-addresses",
  bytes: ({ index, versions }) => 150 * (index.size + versions.size),
};

/** The index is current for `wanted`, and has no device that `all` lacks. */
export async function addressIndex(
  context: LinkContext,
  wanted: readonly DeviceRecord[],
  all: ReadonlyMap<string, DeviceRecord>,
): Promise<AddressIndex> {
  const { store, caches } = context;
  const written = await store.newestRevisions();
  const known: KnownAddresses = caches.get(ADDRESSES, "") ?? { index: new AddressIndex(), versions: new Map() };
  const { index, versions } = known;
  const isStale = (record: DeviceRecord): boolean => {
    const version = versions.get(record.id);
    if (version === undefined) return written.has(record.id);
    return version.revision !== written.get(record.id) || version.profile !== profileName(record);
  };
  const stale = wanted.filter(isStale);
  const addresses = await readAddresses(context, stale);
  for (const record of stale.filter(({ id }) => addresses.has(id)))
    versions.set(record.id, { revision: written.get(record.id) ?? 0, profile: profileName(record) });
  for (const id of versions.keys()) {
    if (all.has(id)) continue;
    versions.delete(id);
    addresses.set(id, []);
  }
  index.update(addresses);
  return caches.set(ADDRESSES, "", known).index;
}

export function profileName({ profile, chosenProfile }: DeviceRecord): string {
  return chosenProfile ?? profile ?? "";
}

/** The search keys of each device's addresses. */
async function readAddresses(
  context: LinkContext,
  records: readonly DeviceRecord[],
): Promise<Map<string, readonly string[]>> {
  const { store } = context;
  const addresses = new Map<string, readonly string[]>();
  if (records.length === 0) return addresses;
  const moduleSets = await store.moduleSetsAt();
  const moduleSetOf = ({ id }: DeviceRecord): string | undefined => moduleSets.get(id)?.moduleSet;
  for (const same of groupBy(records, (each) => [moduleSetOf(each), profileName(each)].join(" "))) {
    const moduleSet = moduleSetOf(same[0]);
    const schemaPaths = moduleSet === undefined ? undefined : await columnsOf(context, same[0], moduleSet);
    if (schemaPaths === undefined) continue;
    const items = await store.itemsAt({ devices: same.map(({ id }) => id), schemaPaths });
    for (const { id } of same) {
      const keys = (items.get(id) ?? []).flatMap(({ item }) => addressKeyOf(item) ?? []);
      addresses.set(id, keys);
    }
  }
  return addresses;
}

/** Undefined if its modules or its profile are lost, which must not stop the work on other devices. */
async function columnsOf(
  context: LinkContext,
  record: DeviceRecord,
  moduleSet: string,
): Promise<readonly string[] | undefined> {
  try {
    return addressColumns(await context.schemaOf(moduleSet), context.profileOf(record));
  } catch (error) {
    if (isLostDocument(error) || isProviderError(error)) return undefined;
    throw error;
  }
}
