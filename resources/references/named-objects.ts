/** The objects of a configuration that others refer to by name or number. */
import { type InstancePath, isAncestorPath } from "../../model/path.ts";
import { keysOf } from "../../model/paths/path-pattern.ts";
import type { DeviceObject, DeviceResources } from "../effects/config-change.ts";
import { labelOf } from "../effects/wording.ts";
import { splitPrefix } from "../kinds/fields.ts";
import { parseVlans } from "../kinds/notation.ts";
import { subjectKey } from "../read-resources.ts";

export const NAMED_KINDS = [
  "VRF",
  "VLAN",
  "Interface",
  "ACL",
  "PrefixList",
  "CommunityList",
  "ASPathList",
  "RoutingPolicy",
] as const;

/** An address is a part of an Interface. */
export type NamedKind = (typeof NAMED_KINDS)[number] | "address";

export interface NamedObject {
  readonly kind: NamedKind;
  /** As a spec names it. */
  readonly name: string;
  /** Unique in a configuration. */
  readonly key: string;
  readonly label: string;
  /** For an address, its interface. */
  readonly definition: readonly InstancePath[];
  /** Its nodes elsewhere that refer to it: the attachments of an ACL, and the members of a LAG. */
  readonly attachments: readonly InstancePath[];
  /** The key of a VLAN's entry, if that is not its ID. */
  readonly alias?: string | undefined;
  /** Only for an address. */
  readonly vrf?: string | undefined;
}

export function namedObjects(resources: DeviceResources, kind: (typeof NAMED_KINDS)[number]): NamedObject[] {
  return [...resources.objects(kind)].flatMap(([key, object]): NamedObject | NamedObject[] => {
    const named = {
      kind,
      name: kind === "ACL" ? filterName(object) : object.name,
      key: `${kind} ${key}`,
      label: labelOf(kind, object),
      definition: definitionOf(kind, object),
      attachments: kind === "ACL" ? object.paths.slice(1) : [],
    };
    if (kind === "Interface") return interfaceObjects(resources, named, key);
    if (kind !== "VLAN") return named;
    const entry = keysOf(object.paths[0]?.at(-1))[0]?.value;
    const alias = entry === undefined || parseVlans(entry) !== undefined ? undefined : entry;
    // One entry may define a range of VLANs.
    const names = parseVlans(object.name)?.map(String) ?? [object.name];
    return names.map((name) => ({ ...named, name, key: `${kind} ${name}`, label: labelOf(kind, { name }), alias }));
  });
}

function interfaceObjects(resources: DeviceResources, port: NamedObject, key: string): NamedObject[] {
  const { spec } = resources.objects("Interface").get(key) ?? {};
  const isOwn = (path: InstancePath): boolean => port.definition.some((own) => isAncestorPath(own, path));
  const attachments = resources.objects("LAG").get(subjectKey("LAG", { name: port.name }))?.paths ?? [];
  const addresses = [...(spec?.ipv4 ?? []), ...(spec?.ipv6 ?? [])].map((each) => splitPrefix(each).address);
  return [
    { ...port, attachments: attachments.filter((path) => !isOwn(path)) },
    ...addresses.map((name) => ({
      ...port,
      kind: "address" as const,
      name,
      key: `address ${spec?.vrf ?? ""} ${name}`,
      label: `address ${name} of ${port.name}`,
      vrf: spec?.vrf,
    })),
  ];
}

/** The name on the device, without the IP version that identifies an ACL. */
export function filterName({ name }: DeviceObject): string {
  return name.replace(/ \(IPv6\)$/u, "");
}

/** The entries of a prefix list or policy may stand in several places. */
export function definitionOf(kind: NamedKind, { paths }: DeviceObject): readonly InstancePath[] {
  return kind === "PrefixList" || kind === "RoutingPolicy" ? paths : paths.slice(0, 1);
}

/** Equal for the names that mean one object. */
export function useKey(kind: NamedKind, name: string): string {
  return kind === "Interface" ? subjectKey(kind, { name }) : name;
}
