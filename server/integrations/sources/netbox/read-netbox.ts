/** Reads devices with their chassis members, interfaces, addresses and peers, completely or not at all. */
import { groupBy } from "../../../../model/grouped.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { RequestError } from "../../../base/request-error.ts";
import type { SourceSettings } from "../settings.ts";
import { INCONSISTENT, ListReader, type Query, connect, inconsistent, sourceError } from "./list-reader.ts";
import {
  type DeviceRow,
  type InterfaceRow,
  type NetboxRows,
  type VlanRow,
  addressRow,
  carriesAllVlans,
  deviceRow,
  interfaceRow,
  peerIds,
  peerRow,
  vlanRow,
} from "./replies.ts";

/** Keeps the request line below the 4 KB that NetBox's web server accepts. */
const IDS_PER_QUERY = 100;
const ATTEMPTS = 3;

/** Throws RequestError. */
export async function readNetbox(settings: SourceSettings, signal?: AbortSignal): Promise<NetboxRows> {
  const get = await connect(settings, signal);
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await readOnce(new ListReader(get, settings.pageSize), settings);
    } catch (error) {
      if (attempt === ATTEMPTS || !(error instanceof RequestError) || error.body.code !== INCONSISTENT) throw error;
    }
  }
}

async function readOnce(lists: ListReader, { filters, mergeChassis = true }: SourceSettings): Promise<NetboxRows> {
  const query = Object.entries(filters).flatMap(([name, values]) => values.map((value) => [name, value] as const));
  const devices = await lists.read("dcim/devices", query, deviceRow);
  checkCustomFilters(filters, devices);
  const members = mergeChassis ? await readMembers(lists, devices) : [];
  const all = new Map([...devices, ...members].map((row) => [row.id, row]));
  const interfaces = await byIds("device_id", all.keys(), async (some, ids) => {
    const ports = await lists.read("dcim/interfaces", some, interfaceRow);
    const stray = ports.find(({ device }) => !ids.has(device.id));
    if (stray !== undefined) throw inconsistent(`interface ${String(stray.id)} belongs to an unknown device`);
    return ports;
  });
  const addresses = await byIds("device_id", all.keys(), async (some, ids) => {
    // For the master of a virtual chassis, NetBox also lists the addresses of the other members.
    const hasMembers = [...ids].some((id) => all.get(id)?.virtual_chassis);
    const rows = await lists.read("ipam/ip-addresses", some, addressRow);
    return rows.filter(({ assigned_object: port }) => !hasMembers || ids.has(port.device.id));
  });
  const owners = new Map(interfaces.map(({ id, device }) => [id, device.id]));
  const loose = addresses.find(({ assigned_object: port }) => owners.get(port.id) !== port.device.id);
  if (loose !== undefined)
    throw sourceError(
      INCONSISTENT,
      `inconsistent read of NetBox: address ${String(loose.id)} belongs to an unknown interface`,
      `check that the token may view interface ${String(loose.assigned_object.id)}, and try again`,
    );
  const outside = mergeChassis ? peerIds(interfaces).filter((id) => !all.has(id)) : [];
  const peers = await byIds("id", outside, (some) => lists.read("dcim/devices", some, peerRow));
  const seen = new Set(peers.map(({ id }) => id));
  const availableVlans = await readAvailableVlans(lists, [...all.values()], interfaces);
  await lists.confirmUnchanged();
  const hiddenPeers = outside.filter((id) => !seen.has(id));
  return { devices, members, interfaces, addresses, peers, hiddenPeers, availableVlans };
}

async function byIds<Row>(
  filter: string,
  ids: Iterable<number>,
  read: (query: Query, ids: ReadonlySet<number>) => Promise<readonly Row[]>,
): Promise<readonly Row[]> {
  const all = [...new Set(ids)];
  const parts: (readonly Row[])[] = [];
  for (let from = 0; from < all.length; from += IDS_PER_QUERY) {
    const some = all.slice(from, from + IDS_PER_QUERY);
    const query = some.map((id) => [filter, String(id)] as const);
    parts.push(await read(query, new Set(some)));
  }
  return parts.flat();
}

async function readMembers(lists: ListReader, devices: readonly DeviceRow[]): Promise<readonly DeviceRow[]> {
  const ids = devices.flatMap((row) => row.virtual_chassis?.id ?? []);
  const members = await byIds("virtual_chassis_id", ids, (some) => lists.read("dcim/devices", some, deviceRow));
  const chassisOf = new Map(members.map((row) => [row.id, row.virtual_chassis?.id]));
  const moved = devices.find((row) => chassisOf.get(row.id) !== row.virtual_chassis?.id);
  if (moved !== undefined) throw inconsistent(`device ${String(moved.id)} joined or left a virtual chassis`);
  const partial = groupBy(members, (row) => String(row.virtual_chassis?.id)).flatMap((seen) => {
    const chassis = seen[0].virtual_chassis;
    if (chassis === null || seen.length >= chassis.member_count) return [];
    return [`${JSON.stringify(chassis.name)} (${String(seen.length)} of ${String(chassis.member_count)})`];
  });
  if (partial.length === 0) return members;
  throw sourceError(
    "source-unauthorized",
    `NetBox lists only some members of virtual chassis ${namesText(partial)}`,
    "let the token view all members. If it may already, run NetBox's command calculate_cached_counts",
  );
}

/** A token needs no permission for VLANs unless a service reads `netbox_all_vlans`. */
async function readAvailableVlans(
  lists: ListReader,
  devices: readonly DeviceRow[],
  interfaces: readonly InterfaceRow[],
): Promise<NetboxRows["availableVlans"]> {
  const open = new Set(interfaces.filter(carriesAllVlans).map(({ device }) => device.id));
  const available = new Map<number, readonly VlanRow[]>();
  // These are the scopes of a VLAN group in which two devices can differ.
  const scopeOf = ({ site, location, rack, cluster }: DeviceRow): string =>
    JSON.stringify([site, location, rack, cluster]);
  try {
    for (const alike of groupBy(
      devices.filter(({ id }) => open.has(id)),
      scopeOf,
    )) {
      const vlans = await lists.read("ipam/vlans", [["available_on_device", String(alike[0].id)]], vlanRow);
      for (const { id } of alike) available.set(id, vlans);
    }
  } catch (error) {
    const isRefused = error instanceof RequestError && error.body.code === "source-unauthorized";
    if (!isRefused || available.size > 0) throw error;
  }
  return available;
}

/** NetBox ignores a filter on an unknown custom field. Each device lists all known ones, with or without a value. */
function checkCustomFilters(filters: SourceSettings["filters"], [device]: NetboxRows["devices"]): void {
  for (const filter of Object.keys(filters)) {
    const field = /^cf_(.+?)(?:__[a-z]+)?$/u.exec(filter)?.[1];
    if (field !== undefined && device !== undefined && !Object.hasOwn(device.custom_fields, field))
      throw sourceError(
        "source-bad-reply",
        `devices in NetBox have no custom field ${field}`,
        `correct the filter ${filter} of the source`,
      );
  }
}
