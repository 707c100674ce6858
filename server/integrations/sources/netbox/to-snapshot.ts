/** Turns NetBox's rows into labels and variables. Secrets end here: nothing else sees the rows. */
import type { SourceSnapshot } from "../../../../contract/api/sources/views.ts";
import {
  LABEL_KEY,
  LABEL_VALUE,
  type Labels,
  VARIABLE_NAME,
  type Variable,
  type Variables,
} from "../../../../model/device-metadata.ts";
import { appendTo, groupBy, grouped } from "../../../../model/grouped.ts";
import { InventoryFilter } from "../../../../model/inventory/secret-filter.ts";
import { listedName } from "../../../../model/inventory/secret-patterns.ts";
import { type Vars, definedOf, mapOf } from "../../../../model/inventory/variables.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { isAllowedReference } from "../../../../runtime/secrets/allowed-reference.ts";
import { inGroups } from "../../../base/in-groups.ts";
import type { Inventory } from "../identify-devices.ts";
import type { SourceSettings } from "../settings.ts";
import type { Snapshot } from "../snapshot.ts";
import { chassisNames, pathFields } from "./cable-paths.ts";
import { type Port, joinPorts } from "./chassis-ports.ts";
import { type Unit, type UnitSettings, identityOf, rowName, unitAddress, unitName, unitsOf } from "./chassis.ts";
import {
  type DeviceRow,
  type InterfaceRow,
  type NetboxRows,
  type VlanRow,
  carriesAllVlans,
  peerIds,
} from "./replies.ts";
import { OWN_PREFIX } from "../../../intent/sources/object-changes.ts";

const MAX_DEPTH = 20;

type LeaveOut = (reason: string, path: string) => void;

export async function toSnapshot(
  rows: NetboxRows,
  settings: UnitSettings & Pick<SourceSettings, "notSecret">,
  secretRefs: readonly string[],
  inventory: Inventory = { bindings: [], records: [] },
): Promise<Snapshot> {
  const { notSecret } = settings;
  const { units, notes } = unitsOf(rows, settings, inventory);
  const chassis = chassisNames(units, [...rows.members, ...rows.peers]);
  const interfaces = grouped(rows.interfaces, ({ device }) => String(device.id));
  const addresses = grouped(rows.addresses, ({ assigned_object: port }) => String(port.id));
  const portsOf = ({ id }: DeviceRow): readonly Port[] =>
    (interfaces.get(String(id)) ?? []).map((port) => ({ ...port, addresses: addresses.get(String(port.id)) ?? [] }));
  const leftOut = new Map<string, string[]>();
  let device = "";
  const leaveOut: LeaveOut = (reason, path) => {
    appendTo(leftOut, JSON.stringify([reason, path]), device);
  };
  const filter = new InventoryFilter(leaveOut, notSecret, (reference) => isAllowedReference(secretRefs, reference));
  const clean = (vars: Vars): Variables => filter.clean(vars, vars);
  const cleaned = await inGroups(units, (unit) => {
    const { lead: row, members } = unit;
    device = rowName(row);
    const { ports, repeated, problem } = joinPorts(
      members.flatMap(portsOf),
      row.id,
      unitAddress(unit, settings.address),
    );
    if (repeated.length > 0) leaveOut("name repeated on another member", namesText(repeated));
    const custom = { netbox_custom_fields: variableOf(row.custom_fields, "netbox_custom_fields", leaveOut) };
    const free = clean({ ...contextOf(row, leaveOut), ...custom });
    const fields = ports.map((port) => {
      const read = { custom_fields: variableOf(port.custom_fields, "netbox_interfaces.custom_fields", leaveOut) };
      return mapOf(mapOf(clean({ netbox_interfaces: definedOf(read) })["netbox_interfaces"])["custom_fields"]);
    });
    return { unit, ports, problem, free, fields };
  });
  // Only now are the passwords of all devices known.
  const withoutCopies = (variables: Variables): Variables => filter.finish({ labels: {}, variables }).variables;
  const devices = await inGroups(cleaned, ({ unit, ports, problem, free, fields }) => {
    const { lead: row, members } = unit;
    device = rowName(row);
    const listed = ports.map((port, at) => {
      const texts = { description: port.description, custom_fields: definedOf(fields[at] ?? {}) };
      const kept = mapOf(withoutCopies({ netbox_interfaces: texts })["netbox_interfaces"]);
      const member = unit.chassis && rowName(port.device);
      return definedOf({ ...interfaceOf(port, kept), ...pathFields(port, chassis), member });
    });
    return {
      ...identityOf(unit, settings),
      status: row.status.value,
      hiddenRows: sum(members, (member) => hiddenRows(member, portsOf(member))) || undefined,
      problem: unit.problem ?? problem,
      labels: labelsOf(row, leaveOut),
      variables: {
        ...withoutCopies(free),
        netbox_device: deviceOf(unit),
        netbox_interfaces: listed,
        netbox_vlans: vlansOf(ports),
        ...allVlansOf(ports, rows.availableVlans, leaveOut),
      },
    };
  });
  return {
    devices,
    notes,
    counts: countsOf(rows),
    leftOut: [...leftOut].map(leftOutEntry),
    stackedPeers: peerIds(rows.interfaces).filter((id) => chassis.has(id)),
    hiddenPeers: rows.hiddenPeers,
  };
}

function sum<Row>(list: readonly Row[], count: (row: Row) => number): number {
  return list.reduce((total, row) => total + count(row), 0);
}

function hiddenRows(device: DeviceRow, ports: readonly Port[]): number {
  const addresses = sum(ports, (port) => Math.max(0, port.count_ipaddresses - port.addresses.length));
  return Math.max(0, device.interface_count - ports.length) + addresses;
}

function leftOutEntry([key, devices]: readonly [string, readonly string[]]): SourceSnapshot["leftOut"][number] {
  const [reason, path] = JSON.parse(key) as [string, string];
  return { reason, path, devices: [...new Set(devices)] };
}

function countsOf({ devices, interfaces, addresses, availableVlans }: NetboxRows): Snapshot["counts"] {
  const filled = (fields: object | null): number =>
    Object.values(fields ?? {}).filter((value) => value !== null).length;
  return {
    devices: devices.length,
    interfaces: interfaces.length,
    addresses: addresses.length,
    "VLAN assignments": sum(interfaces, (port) => assignedVlans(port).length),
    ...(interfaces.some(carriesAllVlans) && {
      "available VLANs": new Set([...new Set(availableVlans.values())].flat().map(({ id }) => id)).size,
    }),
    "cable peers": sum(interfaces, (port) => port.link_peers.length),
    "cable paths": sum(interfaces, (port) => port.connected_endpoints?.length ?? 0),
    "device tags": sum(devices, ({ tags }) => tags.length),
    "config context keys": sum(devices, (row) => filled(row.config_context)),
    "custom field values": sum([...devices, ...interfaces], (row) => filled(row.custom_fields)),
  };
}

function labelsOf(row: DeviceRow, leaveOut: LeaveOut): Labels {
  const labels = definedOf({
    status: row.status.value,
    site: row.site.slug,
    role: row.role.slug,
    vendor: row.device_type.manufacturer.slug,
    model: row.device_type.slug,
    platform: row.platform?.slug,
    tenant: row.tenant?.slug,
    location: row.location?.slug,
    rack: row.rack?.name,
    ...Object.fromEntries(row.tags.map(({ slug }) => [`tag/${slug}`, "true"])),
  });
  return Object.fromEntries(
    Object.entries(labels).filter(([key, value]) => {
      const isValid = LABEL_KEY.test(key) && LABEL_VALUE.test(value);
      if (!isValid) leaveOut("invalid label", key);
      return isValid;
    }),
  );
}

/** Each key is a variable of its own, so that a change outdates only the services that read that key. */
function contextOf({ config_context: context }: DeviceRow, leaveOut: LeaveOut): Vars {
  return Object.fromEntries(
    Object.entries(context ?? {}).flatMap(([name, value]) => {
      if (VARIABLE_NAME.test(name) && !name.startsWith(OWN_PREFIX)) return [[name, variableOf(value, name, leaveOut)]];
      leaveOut("invalid name", listedName(name));
      return [];
    }),
  );
}

/** Variables have no null and no fractions. */
function variableOf(value: unknown, path: string, leaveOut: LeaveOut, depth = 0): Variable | undefined {
  if (typeof value === "string") return value.replace(/\p{Cs}/gu, "\uFFFD");
  if (typeof value === "boolean" || Number.isSafeInteger(value)) return value as boolean | number;
  if (typeof value === "number" && !Number.isInteger(value)) return String(value);
  if (value === null) return undefined;
  if (typeof value !== "object" || depth === MAX_DEPTH) {
    leaveOut(typeof value === "number" ? "integer above 2^53" : "nested too deeply", path);
    return undefined;
  }
  if (Array.isArray(value)) {
    const items = value.filter((item) => item !== null).map((item) => variableOf(item, path, leaveOut, depth + 1));
    return items.every((item) => item !== undefined) ? items : undefined;
  }
  const entries = Object.entries(value).filter(([name]) => name !== "__proto__");
  return definedOf(
    Object.fromEntries(
      entries.map(([name, each]) => [name, variableOf(each, `${path}.${listedName(name)}`, leaveOut, depth + 1)]),
    ),
  );
}

function deviceOf(unit: Unit): Variables {
  const { lead, members, chassis } = unit;
  return definedOf<Variable>({
    id: lead.id,
    name: unitName(unit),
    serial: lead.serial,
    primary_ip4: unitAddress(unit, "primary_ip4"),
    primary_ip6: unitAddress(unit, "primary_ip6"),
    oob_ip: unitAddress(unit, "oob_ip"),
    virtual_chassis: chassis?.name,
    members: chassis && members.map(memberOf),
  });
}

function memberOf(row: DeviceRow): Variables {
  return definedOf<Variable>({ name: rowName(row), position: row.vc_position ?? undefined, status: row.status.value });
}

function interfaceOf(port: Port, texts: Vars): Variables {
  const custom = definedOf(mapOf(texts["custom_fields"]));
  return definedOf<Variable>({
    id: port.id,
    name: port.name,
    enabled: port.enabled,
    mgmt_only: port.mgmt_only,
    type: port.type.value,
    description: texts["description"] ?? "",
    mtu: port.mtu ?? undefined,
    speed: port.speed ?? undefined,
    mode: port.mode?.value ?? "",
    untagged_vlan: port.untagged_vlan?.vid,
    tagged_vlans: port.tagged_vlans.map(({ vid }) => vid).sort((a, b) => a - b),
    qinq_svlan: port.qinq_svlan?.vid,
    lag: port.lag?.name,
    parent: port.parent?.name,
    vrf: port.vrf?.name,
    addresses: port.addresses.map(({ address, status, role }) =>
      definedOf({ address, status: status.value, role: role?.value }),
    ),
    tags: port.tags.map(({ slug }) => slug).sort(),
    custom_fields: Object.keys(custom).length === 0 ? undefined : custom,
  });
}

function assignedVlans(port: InterfaceRow): readonly VlanRow[] {
  return [...port.tagged_vlans, port.untagged_vlan ?? [], port.qinq_svlan ?? []].flat();
}

function vlansOf(ports: readonly InterfaceRow[]): readonly VlanRow[] {
  const used = ports.flatMap(assignedVlans);
  return [...new Map(used.map((vlan) => [vlan.id, vlan])).values()].sort((a, b) => a.vid - b.vid || a.id - b.id);
}

/** The VLANs that `tagged-all` stands for. Of two with one number, it takes the assigned one, else the older. */
function allVlansOf(
  ports: readonly InterfaceRow[],
  available: NetboxRows["availableVlans"],
  leaveOut: LeaveOut,
): Variables {
  const lists = new Set(ports.filter(carriesAllVlans).map(({ device }) => available.get(device.id)));
  if (lists.has(undefined)) leaveOut("the token may not view VLANs", "netbox_all_vlans");
  if (lists.has(undefined) || lists.size === 0) return {};
  const all = [vlansOf(ports), ...lists].flatMap((list) => list ?? []);
  const unique = groupBy(all, ({ vid }) => String(vid)).map(([first]) => first);
  return { netbox_all_vlans: unique.sort((a, b) => a.vid - b.vid) };
}
