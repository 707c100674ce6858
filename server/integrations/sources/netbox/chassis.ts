/** Groups NetBox's device rows into managed devices: the members of a virtual chassis are one. */
import { isIP } from "node:net";
import type { SourceNote } from "../../../../contract/api/sources/views.ts";
import { grouped } from "../../../../model/grouped.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { filledName } from "../device-name.ts";
import { type Inventory, isAt } from "../identify-devices.ts";
import type { SourceSettings } from "../settings.ts";
import type { SourceDevice } from "../snapshot.ts";
import type { ChassisReference, DeviceRow, NetboxRows } from "./replies.ts";

export type UnitSettings = Pick<SourceSettings, "address" | "deviceName" | "mergeChassis">;

/** One managed device. */
export interface Unit {
  /** The lead member, which gives the name, status, labels and config context. */
  readonly lead: DeviceRow;
  /** By position, with the lead. */
  readonly members: readonly DeviceRow[];
  readonly chassis?: ChassisReference;
  /** Why it is unknown which members it has. */
  readonly problem?: string;
}

export function unitsOf(
  rows: Pick<NetboxRows, "devices" | "members">,
  settings: UnitSettings,
  inventory: Inventory,
): { readonly units: readonly Unit[]; readonly notes: readonly SourceNote[] } {
  const listed = new Set(rows.devices.map(({ id }) => id));
  const stacked = new Set(rows.members.map(({ id }) => id));
  const knownAmong = knownMembers(inventory, settings, [...listed, ...stacked]);
  const stoodFor = new Map(inventory.bindings.map(({ id, chassis }) => [id, chassis]));
  const alone = (lead: DeviceRow): Unit => ({ lead, members: [lead] });
  const units = rows.devices.filter(({ id }) => !stacked.has(id)).map(alone);
  const notes: SourceNote[] = [];
  const ordered = [...rows.members].sort((a, b) => (a.vc_position ?? 0) - (b.vc_position ?? 0) || a.id - b.id);
  for (const members of grouped(ordered, (row) => String(row.virtual_chassis?.id)).values()) {
    const matched = members.filter(({ id }) => listed.has(id));
    const chassis = members[0]?.virtual_chassis;
    if (!chassis) continue;
    const title = `virtual chassis ${JSON.stringify(chassis.name)}`;
    const note = (kind: SourceNote["kind"], text: string): void => {
      notes.push(...matched.map((row) => ({ device: rowName(row), kind, message: `${title} ${text}` })));
    };
    const known = knownAmong(members);
    const refuse = (text: string): void => {
      for (const row of known.length > 0 ? known : matched) {
        const unit = stoodFor.get(row.id) === chassis.id ? { lead: row, members, chassis } : alone(row);
        units.push({ ...unit, problem: `${title} ${text}` });
      }
    };
    const addresses = new Set(members.flatMap((row) => hostOf(row[settings.address]?.address) ?? []));
    const candidates = [
      ...known,
      ...members.filter(({ id }) => id === chassis.master?.id),
      ...members.filter((row) => row[settings.address] !== null),
    ];
    const [lead = members[0]] = candidates;
    if (known.length > 1) {
      const text = `is not merged, because ${namesText(known.map(rowName))} are separate devices in Tenure. Remove all but one, or set mergeChassis: false for the source`;
      // Splitting a merged chassis would read as the deletion of its other members' ports.
      if (known.some(({ id }) => stoodFor.get(id) !== undefined)) refuse(text);
      else {
        units.push(...matched.map(alone));
        note("conflict", text);
      }
    } else if (candidates.length > 0 && !candidates.some(({ id }) => listed.has(id)))
      note("skipped", "is skipped: the filters match neither its master nor a member with an address");
    else if (addresses.size > 1 && settings.mergeChassis === undefined)
      refuse(
        `has several addresses (${namesText([...addresses])}). If it is one device, set mergeChassis: true for the source. Otherwise set it to false, or add each member with tenure device add`,
      );
    else if (lead !== undefined) units.push({ lead, members, chassis });
  }
  return { units: units.sort((a, b) => a.lead.id - b.lead.id), notes };
}

/** The members that are devices in Tenure. Such a member stays the lead when the master changes. */
function knownMembers(
  { bindings, records }: Inventory,
  settings: UnitSettings,
  read: readonly number[],
): (members: readonly DeviceRow[]) => readonly DeviceRow[] {
  const present = new Map(records.filter(({ state }) => state !== "removed").map((record) => [record.id, record]));
  const devices = new Map(bindings.map(({ id, device }) => [id, device]));
  const taken = new Set(read.map((id) => devices.get(id)));
  const byName = new Map([...present.values()].map((record) => [record.name, record]));
  return (members) => {
    const isBound = ({ id }: DeviceRow): boolean => present.has(devices.get(id) ?? "");
    const isNamed = (row: DeviceRow): boolean =>
      [nameOf(row, row.name, settings), row.name ?? ""].some((name) => {
        const record = byName.get(name);
        if (record === undefined || taken.has(record.id)) return false;
        return isAt(members.flatMap(hostsOf), record.host) ?? name === nameOf(row, row.name, settings);
      });
    const known = members.filter((row) => isBound(row) || isNamed(row));
    return known.length > 0 ? known : members.filter(({ id }) => devices.has(id)).slice(0, 1);
  };
}

/** With its length. Any member may have it. */
export function unitAddress({ lead, members }: Unit, field: UnitSettings["address"]): string | undefined {
  return [lead, ...members].find((row) => row[field] !== null)?.[field]?.address;
}

/** The name in NetBox. A member needs none. */
export function unitName({ lead, chassis }: Unit): string | undefined {
  return lead.name ?? chassis?.name;
}

export function rowName({ name, id }: Pick<DeviceRow, "id" | "name">): string {
  return name ?? `#${String(id)}`;
}

export function identityOf(
  unit: Unit,
  settings: UnitSettings,
): Pick<SourceDevice, "id" | "name" | "aliases" | "address" | "otherAddresses" | "chassis"> {
  const { lead, members, chassis } = unit;
  const name = nameOf(lead, unitName(unit) ?? null, settings);
  const address = hostOf(unitAddress(unit, settings.address));
  const others = (all: readonly string[], main: string | undefined): readonly string[] | undefined => {
    const rest = [...new Set(all)].filter((each) => each !== main);
    return rest.length === 0 ? undefined : rest;
  };
  const names = [lead, chassis].flatMap((each) => each?.name ?? []);
  return {
    id: lead.id,
    name,
    aliases: others([...names, ...names.map((each) => nameOf(lead, each, settings))], name),
    address,
    otherAddresses: others(members.flatMap(hostsOf), address),
    chassis: chassis?.id,
  };
}

function nameOf(row: DeviceRow, name: string | null, { deviceName }: UnitSettings): string {
  if (name === null && deviceName.includes("{name}")) return "";
  return filledName(deviceName, {
    name: name ?? undefined,
    id: String(row.id),
    site: row.site.slug,
    location: row.location?.slug,
    tenant: row.tenant?.slug,
    role: row.role.slug,
  });
}

function hostsOf(row: DeviceRow): readonly string[] {
  return [row.primary_ip4, row.primary_ip6, row.oob_ip].flatMap((each) => hostOf(each?.address) ?? []);
}

function hostOf(address = ""): string | undefined {
  const host = address.replace(/\/\d+$/u, "");
  return isIP(host) === 0 ? undefined : host;
}
