/** The access lists of a YANG device, as the kind ACL reads them. */
import { type InstancePath, formatInstancePath } from "../../model/path.ts";
import { type Bits, type IpVersion, bitsOfPrefix, versionOf } from "../../plan/filters/fields.ts";
import type { FilterChange } from "../../plan/filters/filter-change.ts";
import {
  type EditedList,
  type ListName,
  type Place,
  listChanges,
  listId,
} from "../../plan/filters/packets/list-changes.ts";
import {
  IMPLICIT_PERMITS,
  NEIGHBOR_DISCOVERY,
  type PacketRule,
  only,
  ruleForAll,
  unknownRules,
} from "../../plan/filters/packets/packet-rules.ts";
import { onSides } from "../../plan/filters/sides.ts";
import { type ConfigChange, SIDES, type Side } from "../../resources/effects/config-change.ts";
import { templateSources } from "../../resources/effects/filter-uses.ts";
import { type AclEntry, type AclSpec, neighborPlace, portRange, protocolNumber } from "../../resources/kinds/acl.ts";
import type { PrefixListSpec } from "../../resources/kinds/policy.ts";
import { subjectKey } from "../../resources/read-resources.ts";
import { type FilterObject, type FilterObjects, nodeNames, specOf, unreadReason, useLabel } from "./kind-objects.ts";

interface Attachment extends ListName {
  readonly port: string;
  readonly label: string;
  readonly path: InstancePath;
}

/** The uses that drop what a list denies. */
const GUARD = /\b(?:access-(?:class|group)|traffic-filter|acl-set|snmp|ntp|ssh|http|netconf|restconf|(?:in|out)put)\b/u;

/** Before the implicit deny of an IPv6 list. OpenConfig is also the model of EOS, IOS-XR and NX-OS. */
const IMPLIED_BY_FAMILY: Readonly<Record<string, readonly PacketRule[]>> = {
  iosxe: [IMPLICIT_PERMITS.neighborDiscovery],
  openconfig: [IMPLICIT_PERMITS.icmpv6],
};

export function aclKindChanges(change: ConfigChange, objects: FilterObjects): readonly FilterChange[] {
  const acls = objects.all.filter(({ kind }) => kind === "ACL");
  const byId = new Map(acls.map((acl) => [listId(nameOf(acl)), acl]));
  const edited = acls.flatMap((acl): EditedList | [] => {
    const paths = objects.pathsBehind(acl);
    const exists = { before: acl.sides.before !== undefined, after: acl.sides.after !== undefined };
    const uses = otherUsesOf(objects, acl, "after");
    const otherUses = [...new Set(uses.map(useLabel))];
    const isSelector = uses.map(nodeNames).some((names) => names.includes("class-map") || !GUARD.test(names));
    const wasNamed = otherUsesOf(objects, acl, "before").length > 0;
    return paths.length === 0 ? [] : { ...nameOf(acl), exists, paths, otherUses, wasNamed, isSelector };
  });
  const unsure = acls.flatMap((acl) => unsurePlaces(change, objects, acl));
  // A list that is not read may take the place of another.
  const doubt = unsure.find(({ names }) => names.before === undefined)?.doubt;
  return listChanges({
    edited,
    places: [
      ...attachedPlaces(change, acls, doubt),
      ...unsure,
      ...acls.flatMap((acl) => lostTemplates(change, objects, acl)),
    ],
    rulesOf: (side, list) => rulesOf(change, side, byId.get(listId(list)), objects),
  });
}

function nameOf({ name, sides }: FilterObject): ListName {
  const isIpv6 = (sides.after ?? sides.before)?.name !== name;
  return { name, version: isIpv6 ? "ipv6" : "ipv4" };
}

/** Only if it is read on both sides. */
function attachmentsOf(acl: FilterObject, side: Side): readonly Attachment[] {
  const isRead = SIDES.every((each) => acl.sides[each] === undefined || acl.sides[each].spec !== undefined);
  const object = isRead ? acl.sides[side] : undefined;
  return ((object?.spec as AclSpec | undefined)?.attach ?? []).map(({ interface: port, direction }, at) => ({
    ...nameOf(acl),
    port,
    label: `interface ${port} ${direction}`,
    path: object?.paths[at + 1] ?? [],
  }));
}

function otherUsesOf(objects: FilterObjects, acl: FilterObject, side: Side): readonly InstancePath[] {
  const attached = attachmentsOf(acl, side).map(({ path }) => formatInstancePath(path));
  const isAttachment = (path: string): boolean => attached.some((each) => path.startsWith(each));
  return objects.usesOf(acl, side).filter((path) => !isAttachment(formatInstancePath(path)));
}

function attachedPlaces(
  change: ConfigChange,
  acls: readonly FilterObject[],
  doubt: string | undefined,
): readonly Place[] {
  const { before, after } = onSides((side) =>
    Map.groupBy(
      acls.flatMap((acl) => attachmentsOf(acl, side)),
      ({ version, label }) => `${version} ${label}`,
    ),
  );
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((key): readonly Place[] => {
    const had = before.get(key) ?? [];
    const has = after.get(key) ?? [];
    const [first] = [...has, ...had];
    if (first === undefined || (has.length === 0 && isOnlyOn("before", change, first.port))) return [];
    const paths = [...had, ...has].map(({ path }) => path).filter((path) => change.changesAt(path));
    const place = { label: first.label, version: first.version, paths };
    if (had.length > 1 || has.length > 1) return chainedPlaces(place, [...had, ...has]);
    const names = { before: had[0]?.name, after: has[0]?.name };
    const isNew = had.length === 0 && isOnlyOn("after", change, first.port);
    return [{ ...place, names, isNew, doubt: names.before === names.after ? undefined : doubt }];
  });
}

/** Platforms combine the lists of one interface in different ways. An edit of one is still compared by itself. */
function chainedPlaces(place: Omit<Place, "names">, attachments: readonly Attachment[]): readonly Place[] {
  const doubt = place.paths.length > 0 ? "several lists in one direction of an interface" : undefined;
  const names = new Set(attachments.map(({ name }) => name));
  return Array.from(names, (name) => ({ ...place, names: { before: name, after: name }, doubt }));
}

function isOnlyOn(side: Side, change: ConfigChange, port: string): boolean {
  const key = subjectKey("Interface", { name: port });
  return SIDES.every((each) => change.of("Interface")[each].has(key) === (each === side));
}

/** The changed uses that the kind does not read, such as a terminal line's. */
function unsurePlaces(change: ConfigChange, objects: FilterObjects, acl: FilterObject): readonly Place[] {
  const { name, version } = nameOf(acl);
  const unread = SIDES.flatMap((side) => acl.sides[side] ?? []).find(({ spec }) => spec === undefined);
  const doubt = unread ? unreadReason(`access list ${name}`, unread) : "this use of a list";
  return SIDES.flatMap((side) => {
    const paths = otherUsesOf(objects, acl, side).filter((path) => change.changesAt(path));
    const names = { before: undefined, after: undefined, [side]: name };
    // A new use of another kind takes no list away.
    return side === "after" && !unread
      ? []
      : paths.map((path) => ({ label: useLabel(path), version, names, paths: [path], doubt }));
  });
}

/** The ports that no longer inherit the list from an interface template. */
function lostTemplates(change: ConfigChange, objects: FilterObjects, acl: FilterObject): readonly Place[] {
  const { name, version } = nameOf(acl);
  return templateSources(change.trees.before, objects.usesOf(acl, "before"))
    .filter((path) => change.changesAt(path))
    .map((path) => ({
      label: useLabel(path),
      version,
      names: { before: name, after: undefined },
      paths: [path],
      partlyExplained: [path],
      doubt: "the lists of an interface template",
    }));
}

function rulesOf(
  change: ConfigChange,
  side: Side,
  acl: FilterObject | undefined,
  objects: FilterObjects,
): readonly PacketRule[] {
  const object = acl?.sides[side];
  if (acl === undefined || object === undefined) return [ruleForAll(true)];
  const spec = specOf(object) as AclSpec | undefined;
  if (spec === undefined) {
    const identity = `${acl.name} ${objects.pathsBehind(acl).length > 0 ? side : ""}`;
    return [...unknownRules(unreadReason(`access list ${acl.name}`, object), identity), ruleForAll(false)];
  }
  const rules = spec.entries.map((entry) => ruleOf(change, side, spec.version, entry));
  const stated = spec.neighborDiscovery === true ? [NEIGHBOR_DISCOVERY] : [];
  const implied = spec.version === "ipv6" && object.endsImplicitly ? (IMPLIED_BY_FAMILY[change.family.name] ?? []) : [];
  const entries = rules.toSpliced(neighborPlace(spec.entries).to, 0, ...stated);
  return [...entries, ...implied, ruleForAll(spec.otherwise === "permit")];
}

function ruleOf(change: ConfigChange, side: Side, version: IpVersion, entry: AclEntry): PacketRule {
  const end = (prefix: string | undefined, list: string | undefined): readonly Bits[] | undefined =>
    list === undefined ? [bitsOfPrefix(prefix ?? "", version) ?? ""] : listBits(change, side, version, list);
  const sources = end(entry.source, entry.sourcePrefixList);
  const destinations = end(entry.destination, entry.destinationPrefixList);
  const { protocol, sourcePort, destinationPort, icmpType, icmpCode, established } = entry;
  const service = {
    protocol: protocol === undefined ? undefined : only(protocolNumber(protocol)),
    sourcePort: sourcePort === undefined ? undefined : [portRange(sourcePort)],
    destinationPort: destinationPort === undefined ? undefined : [portRange(destinationPort)],
    icmpType: icmpType === undefined ? undefined : only(icmpType),
    icmpCode: icmpCode === undefined ? undefined : only(icmpCode),
    established: established === true ? only(1) : undefined,
  };
  const rule = {
    permits: entry.action === "permit",
    services: [service],
    sources: sources ?? [""],
    destinations: destinations ?? [""],
  };
  if (sources !== undefined && destinations !== undefined) return { ...rule, identity: JSON.stringify(rule) };
  const lists = [entry.sourcePrefixList ?? [], entry.destinationPrefixList ?? []].flat();
  const edition = change.of("PrefixList").differences.length > 0 ? side : "";
  return { ...rule, identity: JSON.stringify([rule, lists, edition]), unmodelled: `prefix list ${lists.join(", ")}` };
}

/** Undefined unless the list has plain prefixes of this IP version. */
function listBits(change: ConfigChange, side: Side, version: IpVersion, name: string): readonly Bits[] | undefined {
  const spec = specOf(change.of("PrefixList")[side].get(subjectKey("PrefixList", { name }))) as
    | PrefixListSpec
    | undefined;
  const isPlain = spec?.entries.every(
    ({ action, prefix, ge, le }) => action === "permit" && (ge ?? le) === undefined && versionOf(prefix) === version,
  );
  return isPlain === true ? spec?.entries.map(({ prefix }) => bitsOfPrefix(prefix, version) ?? "") : undefined;
}
