/** The address families of a BGP process or peer during a put. */
import type { ResourceRequest } from "../family.ts";
import { ADDRESS_FAMILIES, type AddressFamily, type BgpSpec, type PeerSpec, type RouteFilter } from "../kinds/bgp.ts";
import { IP_VERSIONS, type IpVersion, ipVersionOf } from "../kinds/fields.ts";

const SOURCES = ["connected", "static"] as const;

export interface PeerRequest extends ResourceRequest<PeerSpec> {
  /** The families that the edit takes from the peer, with their settings. */
  readonly leaving: readonly IpVersion[];
}

/** Families replace a peer's list with that of the spec. With `exclusive: false`, the spec gets the present ones too. */
export function peerRequest(request: ResourceRequest<PeerSpec>): PeerRequest {
  const { spec, previous, present, existing, exclusive } = request;
  const listed = spec.addressFamilies;
  if (listed === undefined) return { ...request, leaving: [] };
  // A member of a group had the group's families, not that of its address.
  const implied =
    existing === undefined && previous !== undefined && previous.group === undefined ? [ipVersionOf(spec.address)] : [];
  const earlier = [...request.dropped("addressFamilies"), ...(previous?.addressFamilies ?? implied)];
  const leaving = IP_VERSIONS.filter((each) => earlier.includes(each) && !listed.includes(each));
  const kept = exclusive === false ? (present?.spec?.addressFamilies ?? []) : [];
  const added = kept.filter((each) => !listed.includes(each) && !leaving.includes(each));
  return { ...request, leaving, spec: { ...spec, addressFamilies: [...listed, ...added] } };
}

/**
 * Where policies belong to an address family, a family that is added to a peer does not get those of the others.
 * `filtersOf` gives what a family has or inherits once it is active.
 */
export function refuseUnfilteredFamilies(
  { root, spec, previous, present, existing }: ResourceRequest<PeerSpec>,
  filtersOf: (family: AddressFamily) => readonly RouteFilter<string>[],
): void {
  const active = present?.allFilters?.map(({ family }) => family) ?? [];
  // A peer that the service created has the policies of other services, and its new families accept all routes.
  const unstated = (present?.allFilters ?? []).filter(({ direction, policies }) =>
    policies.length === 0
      ? existing !== undefined
      : policies.some(
          (name) => name !== previous?.[`${direction}Policy`] && !previous?.[`${direction}Chain`]?.includes(name),
        ),
  );
  // `existing` has no filters if the edit replaces its only family.
  const filters = existing?.allFilters?.length ? existing.allFilters : unstated;
  const added = [...(spec.addressFamilies ?? []), ...(spec.vpnFamilies ?? [])].filter(
    (family) => !active.includes(family),
  );
  if (added.length === 0) return;
  const ofGroup = spec.group === undefined ? [] : ADDRESS_FAMILIES.flatMap(filtersOf);
  const gained = added.flatMap((family) => filtersOf(family).map((filter) => ({ ...filter, family })));
  for (const { family, direction, policies, otherwise } of gained) {
    const field = `${direction}Policy` as const;
    if ((spec[field] ?? spec[`${direction}Chain`]) !== undefined || policies.length > 0) continue;
    // Other members may be the same, so this is no refusal.
    const [policy] = ofGroup.flatMap((each) => (each.direction === direction ? each.policies : []));
    if (policy !== undefined)
      root.warn(field, `the ${direction} policy ${policy} does not apply to ${family}; give ${field}`);
    if (existing !== undefined && otherwise === "reject") continue;
    const filtered = filters.find(
      (each) =>
        each.direction === direction && (each.policies.length > 0 || !["accept", otherwise].includes(each.otherwise)),
    );
    if (filtered === undefined) continue;
    const message = `the peer's ${direction} filter for ${filtered.family} would not apply to ${family}; give ${field}`;
    root.refuse("InvalidArgument", field, message);
  }
}

export function withdrawnSources(request: ResourceRequest<BgpSpec>): BgpSpec["redistribute"] {
  const { spec, present, replaces, dropped } = request;
  // A source that only one family has is not read, and so is not among the dropped ones.
  if (replaces("redistribute") && present?.unreadFields?.["redistribute"] !== undefined)
    return SOURCES.filter((source) => !spec.redistribute.includes(source));
  return SOURCES.filter((source) => dropped("redistribute").includes(source));
}

export interface ProcessFamilies {
  /** Those that get the settings of the spec. */
  readonly listed: readonly IpVersion[];
  /** Those to delete with their settings. */
  readonly deleted: readonly IpVersion[];
  /** The sources that a family stops redistributing. */
  readonly withdrawn: (version: IpVersion) => BgpSpec["redistribute"];
}

/** `byDefault`: the families that the device activates without configuration, so that deleting them has no effect. */
export function processFamilies(
  request: ResourceRequest<BgpSpec>,
  active: readonly IpVersion[],
  byDefault: readonly IpVersion[],
): ProcessFamilies {
  const { root, spec, previous, present } = request;
  const listed = spec.addressFamilies ?? active;
  const dropped = IP_VERSIONS.filter((each) => request.dropped("addressFamilies").includes(each));
  const deleted = dropped.filter((each) => !byDefault.includes(each));
  for (const version of dropped.filter((each) => byDefault.includes(each))) {
    root.deviates("addressFamilies", `${version} stays active, because the device activates it by default`);
    if (spec.redistribute.length > 0) root.warn("redistribute", `redistribute no longer applies to ${version}`);
    if ((spec.maximumPaths ?? 1) > 1) root.warn("maximumPaths", `maximumPaths no longer applies to ${version}`);
  }
  // A setting is read only if all families have it, and a family may stay for the sake of a peer.
  const after = [...(present?.spec?.addressFamilies ?? []), ...byDefault];
  if (after.some((each) => !listed.includes(each)))
    for (const field of ["redistribute", "maximumPaths"] as const) root.deviates(field);
  const sources = withdrawnSources(request);
  const unread = present?.unreadFields?.["redistribute"];
  if (unread !== undefined && sources.length > 0 && !request.replaces("redistribute"))
    root.warn("redistribute", `${unread}; that is not changed`);
  const earlier = [...listed, ...(previous?.addressFamilies ?? (request.exclusive === true ? active : []))];
  return {
    listed,
    deleted,
    withdrawn: (version) =>
      dropped.includes(version) ? [...sources, ...spec.redistribute] : earlier.includes(version) ? sources : [],
  };
}

/** A process that already has several paths keeps its rule on paths from different ASes. */
export function startsMultipath({ present, existing }: ResourceRequest<BgpSpec>): boolean {
  const hasPaths = (present?.spec?.maximumPaths ?? 1) > 1 || present?.unreadFields?.["maximumPaths"] !== undefined;
  return existing === undefined || !hasPaths;
}

/** `policiesOf` is undefined for a source that the family does not redistribute yet. */
export function warnOfUnfilteredSources(
  { root, spec }: ResourceRequest<BgpSpec>,
  listed: readonly IpVersion[],
  policiesOf: (version: IpVersion, source: (typeof SOURCES)[number]) => readonly string[] | undefined,
): void {
  for (const source of spec.redistribute) {
    const added = listed.find((version) => policiesOf(version, source) === undefined);
    const [policy] = IP_VERSIONS.flatMap((version) => policiesOf(version, source) ?? []);
    if (added !== undefined && policy !== undefined)
      root.warn(
        "redistribute",
        `all ${added} ${source} routes are redistributed; ${policy} filters only the other family`,
      );
  }
}

/** The sources that every family has. Any other route source leaves the field unread. */
export function readRedistribution(
  sourcesByFamily: readonly (readonly string[])[],
): Pick<BgpSpec, "redistribute"> & { readonly unreadFields: Readonly<Record<string, string>> } {
  const redistribute = SOURCES.filter(
    (source) => sourcesByFamily.length > 0 && sourcesByFamily.every((each) => each.includes(source)),
  );
  const other = sourcesByFamily.flat().find((source) => !redistribute.some((each) => each === source));
  if (other === undefined) return { redistribute, unreadFields: {} };
  const where = other === "connected" || other === "static" ? " in only one address family" : "";
  return { redistribute, unreadFields: { redistribute: `the process also redistributes ${other}${where}` } };
}

/** Takes the path limit of each family. */
export function unreadLimit(limits: readonly (number | undefined)[]): Readonly<Record<string, string>> {
  return new Set(limits).size > 1 ? { maximumPaths: "the address families have different limits" } : {};
}
