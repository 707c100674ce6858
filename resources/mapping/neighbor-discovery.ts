/**
 * Some platforms permit IPv6 neighbor discovery at the end of every ACL, and most do not. `neighborDiscovery` stands for two
 * entries before the last deny that do so everywhere.
 */
import type { ResourceRequest } from "../family.ts";
import { type AclEntry, type AclSpec, isNeighborPermit, matchesAll, neighborPlace } from "../kinds/acl.ts";
import { NEIGHBOR_TYPES } from "../kinds/icmp.ts";

/** The entries without those that the field stands for. */
export function readNeighborDiscovery(all: readonly AclEntry[]): Pick<AclSpec, "entries" | "neighborDiscovery"> {
  const pair = neighborPair(all);
  return pair === undefined || all.length === pair.length
    ? { entries: [...all] }
    : { entries: all.filter((entry) => !pair.includes(entry)), neighborDiscovery: true };
}

function neighborPair(entries: readonly AclEntry[]): readonly AclEntry[] | undefined {
  const { from, to } = neighborPlace(entries);
  const pair = entries.slice(from, to).slice(-NEIGHBOR_TYPES.length);
  const has = (type: number): boolean => pair.some((each) => each.icmpType === type && each.description === undefined);
  return NEIGHBOR_TYPES.every(has) ? pair : undefined;
}

/**
 * The spec's entries with those for neighbor discovery. Without the field, an ACL keeps what it has. It gets them only from the
 * resource that created it, and only in a put that would start to drop neighbor discovery.
 */
export function withNeighborDiscovery(
  { root, spec, previous, present, existing }: ResourceRequest<AclSpec>,
  stored: readonly AclEntry[],
  canMatchTypes: boolean,
): readonly AclEntry[] {
  if (spec.version === "ipv4") return spec.entries;
  const pair = neighborPair(stored);
  const listed = (each: AclSpec | undefined): AclEntry[] => each?.entries.filter(isNeighborPermit) ?? [];
  const isKept =
    pair !== undefined && previous?.neighborDiscovery !== true && listed(previous).length <= listed(spec).length;
  const isFirst = present === undefined || (previous !== undefined && !needsDefault(previous));
  const isDefault = existing === undefined && isFirst && canMatchTypes && needsDefault(spec);
  const added = (pair?.map(({ icmpType }) => icmpType) ?? NEIGHBOR_TYPES)
    .filter(
      (type) =>
        (spec.neighborDiscovery ?? (isKept || isDefault)) && !listed(spec).some((each) => each.icmpType === type),
    )
    .map((icmpType): AclEntry => ({ action: "permit", protocol: "icmpv6", icmpType }));
  const { to } = neighborPlace(spec.entries);
  const entries = [...spec.entries.slice(0, to), ...added, ...spec.entries.slice(to)];

  if (spec.neighborDiscovery === true && !canMatchTypes)
    root.refuse(
      "UnsupportedField",
      "neighborDiscovery",
      "the device's modules have no ICMP type; permit icmpv6 instead",
    );
  const isAttached = (spec.attach ?? []).length > 0 || (present?.nodes ?? []).length > 1;
  if (isAttached && spec.neighborDiscovery !== false && drops({ ...spec, entries })) {
    const remedy =
      canMatchTypes && added.length === 0 && isUndecided(spec)
        ? "set neighborDiscovery: true"
        : "permit it in an entry";
    root.warn(
      "entries",
      "the attached ACL does not permit IPv6 neighbor discovery, so permitted traffic may stop when the neighbor cache " +
        `expires; ${remedy}, or accept this with neighborDiscovery: false`,
      mayDropAlready(present) ? undefined : "add one of these to the document",
    );
  }
  return entries;
}

/** The ACL is attached, and is not known to permit neighbor discovery. A put that only adopts or edits it adds no harm. */
function mayDropAlready({ spec, nodes = [] }: ResourceRequest<AclSpec>["present"] = {}): boolean {
  return nodes.length > 1 && (spec === undefined || (spec.neighborDiscovery !== true && drops(spec)));
}

function needsDefault(spec: AclSpec): boolean {
  return spec.neighborDiscovery === undefined && (spec.attach ?? []).length > 0 && drops(spec) && isUndecided(spec);
}

function drops({ entries, otherwise }: AclSpec): boolean {
  return NEIGHBOR_TYPES.some((type) => (decisive(entries, type)?.action ?? otherwise) !== "permit");
}

/** Neighbor discovery reaches the last rule. */
function isUndecided({ entries }: AclSpec): boolean {
  return NEIGHBOR_TYPES.some((type) => decisive(entries.slice(0, neighborPlace(entries).to), type) === undefined);
}

/** The first entry that matches every message of the type. */
function decisive(entries: readonly AclEntry[], type: number): AclEntry | undefined {
  return entries.find(
    ({ protocol = "icmpv6", icmpType = type, icmpCode = 0, ...rest }) =>
      protocol === "icmpv6" && icmpType === type && icmpCode === 0 && matchesAll(rest),
  );
}
