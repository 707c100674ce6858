/** Edits the fields of an Interface document that states one port. Its other fields keep their wording. */
import { vlanSet } from "../../resources/kinds/fields.ts";
import { ALL_VLANS, type InterfaceSpec, type Switchport, type Trunk } from "../../resources/kinds/interface.ts";
import { trunkOf } from "../../resources/mapping/trunk-vlans.ts";
import { escapedSpec, written } from "../discovery/resource-candidates.ts";
import { type DataMap, type Field, isList, isMap, member, withField, withMembers } from "../pull/data/document-data.ts";
import { type PortField, differingFields, vlanIds } from "./port-changes.ts";

export function withChangedFields(document: DataMap, present: InterfaceSpec, wanted: InterfaceSpec): DataMap {
  let edited = document;
  for (const field of differingFields(present, wanted)) {
    const [before, after] = [trunkOf(present), trunkOf(wanted)];
    if (field === "switchport" && before !== undefined && after !== undefined)
      edited = withTrunk(edited, before, after);
    else if (field === "ipv4" || field === "ipv6") edited = withAddresses(edited, field, present, wanted);
    else edited = withSpecField(edited, [field], fieldData(wanted, field));
  }
  return withoutIdleExclusive(edited);
}

/** States these fields whole and as the port has them, as an adoption would. */
export function withPresentFields(document: DataMap, present: InterfaceSpec, fields: readonly PortField[]): DataMap {
  let stated = document;
  for (const field of fields) stated = withSpecField(stated, [field], fieldData(present, field));
  return withoutIdleExclusive(stated);
}

/**
 * Other services may add VLANs to a trunk, so a document lists all of them only to remove one that it did not list.
 *
 *     document   trunk        wanted       result
 *     [10]       10, 20       10, 20, 30   [10, 30]
 *     [10, 20]   10, 20, 30   20, 30       [20]
 *     [10]       10, 20, 30   10, 30       [10, 30], exclusive
 */
function withTrunk(document: DataMap, present: Trunk, wanted: Trunk): DataMap {
  const own = member(member(document, "spec"), "switchport");
  const isTrunk = isMap(own) && member(own, "mode") === "trunk";
  let edited = isTrunk ? document : withSpecField(document, ["switchport"], { mode: "trunk" });
  if ((present.nativeVlan ?? 1) !== (wanted.nativeVlan ?? 1))
    edited = withSpecField(edited, ["switchport", "nativeVlan"], wanted.nativeVlan);
  const [before, after] = [new Set(vlanIds(present)), new Set(vlanIds(wanted))];
  const added = [...after].filter((id) => !before.has(id));
  const removed = [...before].filter((id) => !after.has(id));
  if (added.length + removed.length === 0) return edited;
  const stated = vlanSet.safeParse(isTrunk ? member(own, "vlans") : undefined).data;
  const listed = new Set(stated === "all" ? ALL_VLANS : stated);
  const next = [...new Set([...listed, ...added])].filter((id) => after.has(id) || !before.has(id));
  const isWhole = wanted.vlans === "all" || next.length === 0 || removed.some((id) => !listed.has(id));
  // An expression may give VLANs that `listed` lacks.
  const isComputed = stated === undefined && member(own, "vlans") !== undefined;
  const vlans = isWhole || isComputed ? wanted.vlans : next.sort((a, b) => a - b);
  const result = withSpecField(edited, ["switchport", "vlans"], member(asData({ vlans }), "vlans"));
  return isWhole && removed.length > 0 ? withExclusive(result) : result;
}

function withAddresses(
  document: DataMap,
  field: "ipv4" | "ipv6",
  present: InterfaceSpec,
  wanted: InterfaceSpec,
): DataMap {
  const own = member(member(document, "spec"), field);
  const listed = isList(own) ? own : [];
  const removesUnlisted = present[field].some((each) => !wanted[field].includes(each) && !listed.includes(each));
  if (removesUnlisted) return withExclusive(withSpecField(document, [field], wanted[field]));
  return withSpecField(document, [field], fieldData(wanted, field));
}

function fieldData(spec: InterfaceSpec, field: PortField): Field {
  const value = field === "switchport" ? withoutDefaultNative(spec.switchport) : spec[field];
  return member(asData({ [field]: value }), field);
}

/** A stated native VLAN would join the trunk. */
function withoutDefaultNative(port: Switchport | undefined): Switchport | undefined {
  return port?.mode === "trunk" && port.nativeVlan === 1 ? { ...port, nativeVlan: undefined } : port;
}

/** As discovery writes it. */
function asData(fields: object): DataMap {
  return written(escapedSpec(fields), "without-empty-lists") as DataMap;
}

function withSpecField(document: DataMap, path: readonly string[], value: Field): DataMap {
  return withField(document, ["spec", ...path], value) as DataMap;
}

function withExclusive(document: DataMap): DataMap {
  return withMembers(document, { exclusive: true });
}

/** A put warns of `exclusive` without a list. */
function withoutIdleExclusive(document: DataMap): DataMap {
  const spec = member(document, "spec");
  const switchport = member(spec, "switchport");
  const vlans = typeof switchport === "string" ? switchport : member(switchport, "vlans");
  const hasList = [member(spec, "ipv4"), member(spec, "ipv6"), vlans].some((each) => each !== undefined);
  return hasList ? document : withMembers(document, { exclusive: undefined });
}
