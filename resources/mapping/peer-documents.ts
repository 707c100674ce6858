/** Converts between a BGPPeer's document and the spec that a family maps. */
import type { Capability, Found, ReadRequest, ResourceRequest, Unread } from "../family.ts";
import { DIRECTIONS } from "./route-targets.ts";
import type { GroupSpec } from "../kinds/bgp-group.ts";
import {
  DIFFERENT_POLICIES,
  type PeerDocument,
  type PeerSpec,
  SESSION_FIELDS,
  VPN_FAMILIES,
  type VpnFamily,
} from "../kinds/bgp.ts";
import { ipVersionOf, oneOrList } from "../kinds/fields.ts";
import { isSameSpec } from "./whole-objects.ts";
import { refuseLostPolicies } from "./policy-chain.ts";
import { unreadFields } from "./unread-fields.ts";

export interface PeerModel {
  readonly peers: Omit<Capability<PeerSpec>, "read"> & Pick<Capability<PeerDocument>, "read">;
  readonly groups: Capability<GroupSpec>;
  /** As `session.otherFamilies` names them. */
  readonly vpnNames: Readonly<Record<VpnFamily, string>>;
  /** A group does not activate the address families of its members. */
  readonly activatesEach?: true;
  /** By field, the statement in a peer's entry. A document keeps a field that the peer repeats from its group. */
  readonly statements?: Readonly<Record<string, string>>;
}

export function peerDocuments(model: PeerModel): Capability<PeerDocument> {
  const { peers } = model;
  return {
    ...(peers as Pick<Capability, "version" | "partsOf" | "status" | "notes" | "unsupported">),
    read: (request) =>
      peers
        .read(request)
        .map((each) => ("reason" in each ? withDocuments(each, model, request) : asDocument(each, model, request))),
    ensure(request) {
      const { root, spec, present } = request;
      const mapped = asSpecs(request, model);
      if (mapped.spec.peerAs === 0 && lacksAs(foundGroup(spec, model, request)))
        root.refuse("InvalidArgument", "peerAs", `group ${spec.group ?? ""} has no peerAs, so the peer needs one`);
      const staying =
        mapped.spec.vpnFamilies === undefined && spec.addressFamilies !== undefined ? vpnIn(present?.spec) : [];
      if (staying.length > 0 && request.exclusive === true)
        root.deviates("addressFamilies", `${staying.join(", ")} stays active; add it to addressFamilies to manage it`);
      for (const direction of DIRECTIONS)
        if (mapped.spec[`${direction}Chain`] !== undefined) refuseLostPolicies(request, direction);
      peers.ensure(mapped);
    },
    delete: (request) => peers.delete(asSpecs(request, model)),
  };
}

function foundGroup(
  { group, vrf }: PeerDocument,
  { groups }: PeerModel,
  request: ReadRequest,
): Found<GroupSpec> | undefined {
  if (group === undefined) return undefined;
  const all = groups.read({ ...request, names: new Set([group]) }).filter((each) => "spec" in each);
  return all.find(({ spec }) => spec.name === group && spec.vrf === vrf);
}

function groupOf(peer: PeerDocument, model: PeerModel, request: ReadRequest): GroupSpec | undefined {
  return foundGroup(peer, model, request)?.spec;
}

/** A group may accept any AS, as with FRR's `remote-as external`. */
function lacksAs(group: Found<GroupSpec> | undefined): boolean {
  return group !== undefined && group.unreadFields?.["peerAs"] === undefined;
}

function vpnIn(spec: Pick<PeerDocument, "addressFamilies"> | undefined): VpnFamily[] {
  return VPN_FAMILIES.filter((family) => spec?.addressFamilies?.includes(family));
}

function withDocuments(unread: Unread, model: PeerModel, request: ReadRequest): Unread {
  const { sessions } = unread;
  if (sessions === undefined) return unread;
  return { ...unread, sessions: () => sessions().map((each) => ({ ...each, ...asDocument(each, model, request) })) };
}

function asDocument(found: Found<PeerDocument>, model: PeerModel, request: ReadRequest): Found<PeerDocument> {
  const vpnFilters = (found.session?.otherFamilies ?? []).flatMap((filter) =>
    VPN_FAMILIES.filter((family) => model.vpnNames[family] === filter.family).map((family) => ({ ...filter, family })),
  );
  const vpn = VPN_FAMILIES.filter((name) => vpnFilters.some(({ family }) => family === name));
  const allFilters = [...(vpn.length > 0 && !found.spec.addressFamilies ? [] : (found.filters ?? [])), ...vpnFilters];
  const spec: PeerDocument = {
    ...found.spec,
    ...(vpn.length > 0 && { addressFamilies: [...(found.spec.addressFamilies ?? []), ...vpn] }),
  };
  const partial: string[] = [];
  for (const direction of DIRECTIONS) {
    const filters = allFilters.filter((each) => each.direction === direction);
    const chain = filters[0]?.policies ?? [];
    if (filters.some(({ policies }) => !isSameSpec(policies, chain))) partial.push(`${direction}Policy`);
    else if (
      chain.length > 0 &&
      filters.every(({ otherwise, hasExpression }) => hasExpression ?? otherwise !== "unknown")
    )
      spec[`${direction}Policy`] = oneOrList(chain);
  }
  const omitted = Object.fromEntries(partial.map((field) => [field, DIFFERENT_POLICIES]));
  const redundant = (): string[] => {
    const group = groupOf(spec, model, request);
    const isOwn = (statement?: string): boolean =>
      statement !== undefined && found.nodes[0]?.exists(statement) === true;
    const inherited = ["peerAs", ...Object.keys(SESSION_FIELDS)].filter(
      (field) =>
        group !== undefined &&
        !isOwn(model.statements?.[field]) &&
        !(model.activatesEach && field === "addressFamilies") &&
        isSameSpec(Reflect.get(spec, field) ?? false, Reflect.get(group, field) ?? false),
    );
    return [...partial, ...inherited];
  };
  return { ...found, spec, allFilters, redundant, ...unreadFields({ ...found.unreadFields, ...omitted }) };
}

function asSpec({ peerAs = 0, addressFamilies, importPolicy, exportPolicy, ...rest }: PeerDocument): PeerSpec {
  return {
    ...rest,
    peerAs,
    addressFamilies: addressFamilies?.filter((family) => family === "ipv4" || family === "ipv6"),
    ...(Array.isArray(importPolicy) ? { importChain: importPolicy } : { importPolicy }),
    ...(Array.isArray(exportPolicy) ? { exportChain: exportPolicy } : { exportPolicy }),
  };
}

function asSpecs(request: ResourceRequest<PeerDocument>, model: PeerModel): ResourceRequest<PeerSpec> {
  const { spec, previous, present, existing, exclusive } = request;
  const group = groupOf(spec, model, request);
  const implied =
    model.activatesEach && existing === undefined ? (group?.addressFamilies ?? [ipVersionOf(spec.address)]) : undefined;
  const document = { ...spec, addressFamilies: spec.addressFamilies ?? implied };
  // A document from before the VPN families lists none, and must not switch them off.
  const knowsVpn = spec.group !== undefined || vpnIn(spec).length + vpnIn(previous).length > 0;
  const kept = exclusive === false ? vpnIn(present?.spec).filter((family) => !vpnIn(previous).includes(family)) : [];
  const joined = present?.spec?.group === spec.group ? undefined : group;
  const wanted = vpnIn(document.addressFamilies ? document : joined);
  const found = ({ spec: read, ...rest }: Partial<Found<PeerDocument>>): Partial<Found<PeerSpec>> => ({
    ...rest,
    ...(read && { spec: asSpec(read) }),
  });
  return {
    ...request,
    spec: {
      ...asSpec(document),
      peerAs: spec.peerAs ?? group?.peerAs ?? existing?.spec?.peerAs ?? 0,
      inheritsAs: spec.peerAs === undefined,
      vpnFamilies: knowsVpn && document.addressFamilies ? [...new Set([...vpnIn(document), ...kept])] : undefined,
      newVpnFamilies: wanted.filter((family) => !vpnIn(present?.spec).includes(family)),
    },
    previous: previous && asSpec(previous),
    present: present && found(present),
    existing: existing && found(existing),
  };
}
