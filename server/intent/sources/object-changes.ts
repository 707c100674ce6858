/** Which NetBox objects are behind a difference in the labels and variables of a device. */
import type { DeviceMetadata, Variable } from "../../../model/device-metadata.ts";
import { type Vars, isList, mapOf, scalarText } from "../../../model/inventory/variables.ts";
import type { SourceObjectKind } from "../../../plan/documents/source-change.ts";
import { differs } from "../../inventory/devices/inventory/device-changes.ts";

/** The prefix of the variables that are not keys of the config context. */
export const OWN_PREFIX = "netbox_";

interface FieldChange {
  readonly name: string;
  readonly before: Variable | undefined;
  readonly after: Variable | undefined;
}

export interface ObjectChange {
  readonly kind: SourceObjectKind;
  /** The name of an interface, or the number of a VLAN. */
  readonly name?: string;
  /** Below NetBox's URL. */
  readonly path: string;
  /** Empty if the whole object was added or removed. */
  readonly fields: readonly FieldChange[];
  readonly effect?: "added" | "removed";
}

const LISTS = [
  { variables: ["netbox_interfaces"], kind: "interface", key: "name", folder: "dcim/interfaces" },
  { variables: ["netbox_vlans", "netbox_all_vlans"], kind: "VLAN", key: "vid", folder: "ipam/vlans" },
] as const;

export function devicePath(id: number): string {
  return `dcim/devices/${String(id)}/`;
}

export function objectChanges(id: number, before: DeviceMetadata, after: DeviceMetadata): readonly ObjectChange[] {
  const [old, next] = [before.variables ?? {}, after.variables ?? {}];
  const own = ["netbox_device", "netbox_custom_fields"].flatMap((name) =>
    fieldChanges(mapOf(old[name]), mapOf(next[name])),
  );
  const context = fieldChanges(old, next).filter(({ name }) => !name.startsWith(OWN_PREFIX));
  const whole: readonly ObjectChange[] = [
    { kind: "device", path: devicePath(id), fields: [...fieldChanges(before.labels, after.labels), ...own] },
    { kind: "config context", path: `${devicePath(id)}config-context/`, fields: context },
  ];
  return [
    ...whole.filter(({ fields }) => fields.length > 0),
    ...LISTS.flatMap((list) => listChanges(list, byId(old, list.variables), byId(next, list.variables), id)),
  ];
}

function listChanges(
  { kind, key, folder }: (typeof LISTS)[number],
  before: ReadonlyMap<string, Vars>,
  after: ReadonlyMap<string, Vars>,
  device: number,
): readonly ObjectChange[] {
  return [...new Map([...before, ...after])].flatMap(([id, row]): readonly ObjectChange[] => {
    const [old, next] = [before.get(id), after.get(id)];
    // A deleted interface has no page. A VLAN that the device no longer uses still has one.
    const path = next === undefined && kind === "interface" ? `${devicePath(device)}interfaces/` : `${folder}/${id}/`;
    const object = { kind, name: scalarText(row[key]) ?? "", path };
    if (old === undefined || next === undefined) return [{ ...object, fields: [], effect: next ? "added" : "removed" }];
    const fields = fieldChanges(old, next);
    return fields.length === 0 ? [] : [{ ...object, fields }];
  });
}

function byId(variables: Vars, names: readonly string[]): ReadonlyMap<string, Vars> {
  const rows = names
    .map((name) => variables[name])
    .flatMap((list) => (isList(list) ? list : []))
    .map(mapOf);
  return new Map(rows.flatMap((row) => (typeof row["id"] === "number" ? [[String(row["id"]), row] as const] : [])));
}

function fieldChanges(before: Vars = {}, after: Vars = {}): readonly FieldChange[] {
  const [old, next] = [new Map(Object.entries(before)), new Map(Object.entries(after))];
  return [...new Set([...old.keys(), ...next.keys()])]
    .sort()
    .map((name) => ({ name, before: old.get(name), after: next.get(name) }))
    .filter((field) => differs(field.before, field.after));
}

const MAX_VALUE = 60;

/** Such as `interface eth0: untagged_vlan 10 -> 20`. */
export function changeText({ kind, name, fields, effect }: ObjectChange): string {
  const shown = (value: Variable): string => {
    const characters = Array.from(JSON.stringify(value));
    return characters.length > MAX_VALUE ? `${characters.slice(0, MAX_VALUE).join("")}...` : characters.join("");
  };
  const texts = fields.map(({ name: field, before, after }) =>
    after === undefined
      ? `${field} removed`
      : `${field} ${before === undefined ? "" : `${shown(before)} -> `}${shown(after)}`,
  );
  return `${kind}${name === undefined ? "" : ` ${name}`}${effect === undefined ? `: ${texts.join(", ")}` : ` ${effect}`}`;
}
