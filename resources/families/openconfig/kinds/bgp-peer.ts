/** BGP neighbors. A neighbor inherits from its peer group, and an address family from its neighbor. */
import type { Capability, Found, ReadRequest, ResourceRequest, Unread, UnstatedSession } from "../../../family.ts";
import {
  DIRECTIONS,
  type Direction,
  type PeerPolicy,
  type PeerSession,
  type PeerSpec,
  type RouteFilter,
  VPN_FAMILIES,
  instanceLabel,
  peerKind,
} from "../../../kinds/bgp.ts";
import { IP_VERSIONS, type IpVersion, allOf, ipVersionOf } from "../../../kinds/fields.ts";
import { named } from "../../../kinds/kind.ts";
import { asPlain, plainAddress } from "../../../kinds/notation.ts";
import { type PeerRequest, peerRequest, refuseUnfilteredFamilies } from "../../../mapping/bgp-families.ts";
import { type ConfigNode, EXISTING_SECRET } from "../../../mapping/config-node.ts";
import { dynamicSessions } from "../../../mapping/dynamic-sessions.ts";
import { wantedNeighbors } from "../../../mapping/neighbors.ts";
import { keptPolicies, mayInherit, setChain } from "../../../mapping/policy-chain.ts";
import { peerSubject } from "../../../status.ts";
import {
  ACCEPT_ALL,
  POLICY,
  acceptsAll,
  bgpOf,
  bgpProtocol,
  enableFamily,
  familyAt,
  familyEntry,
  globalFamilies,
  isFamilyOn,
  unreadProcesses,
} from "./bgp.ts";
import { ownedEntry } from "../entries.ts";
import { addressKey, foundAs, holds, valuesAt, withoutModule } from "../found.ts";
import { common } from "../../../mapping/common-value.ts";
import { inexpressible } from "../../../mapping/unread-fields.ts";
import { isEos, networkInstance, routingInstances } from "../network.ts";
import { groupOf } from "../peer-groups.ts";
import { peerStatus } from "../status.ts";
import { FAMILY_NAMES } from "../protocols.ts";
import {
  HOLD_TIME,
  MULTIHOP,
  PASSWORD,
  POLICIES,
  acceptIn,
  activate,
  chainLists,
  inherited,
  policyConfig,
  readSession,
  sendCommunities,
  setChains,
  setSession,
} from "../session.ts";
import { isSameSpec } from "../../../mapping/whole-objects.ts";

const NEIGHBOR = "neighbors/neighbor";

interface Session {
  readonly root: ConfigNode;
  readonly global: ConfigNode;
  readonly peer: ConfigNode;
  /** The neighbor, then its peer group if it has one. */
  readonly levels: readonly ConfigNode[];
}

export const peerCapability: Capability<PeerSpec> = {
  read: (request) => [
    ...routingInstances(request).flatMap(({ instance, vrf }) => {
      const bgp = bgpOf(instance, request);
      const dynamic = bgp.entries("global/dynamic-neighbor-prefixes/dynamic-neighbor-prefix").map((node) => ({
        ...named(node.key, vrf),
        nodes: [node],
        reason: "it stands for dynamic sessions (dynamic-neighbor-prefix)",
        sessions: () => sessionsOn(node, request, { bgp, vrf }),
      }));
      const peers = wantedNeighbors(bgp.entries(NEIGHBOR), request.names);
      return [...peers.map((peer) => readPeer(sessionOf(request, bgp, peer), vrf)), ...dynamic];
    }),
    ...unreadProcesses(request),
  ],
  ensure(given) {
    const request = peerRequest(given);
    const { spec, existing } = request;
    const session = neighbor(request);
    const { peer, levels, global } = session;
    setSession(
      peer,
      levels,
      { ...spec, peerAs: spec.inheritsAs === true ? undefined : spec.peerAs },
      existing === undefined,
    );
    peer.set("config/peer-group", spec.group, "group");
    if (spec.group !== undefined) levels[1]?.for("group").require(`BGP group ${spec.group}`, "config/peer-group-name");
    if (spec.vpnFamilies !== undefined) activate(global, [peer, ...levels.slice(1)], VPN_FAMILIES, spec.vpnFamilies);
    if (spec.vpnFamilies?.length && (existing ?? spec.group) === undefined) sendCommunities(peer);
    refuseUnfilteredFamilies(request, (family) => filtersOf(session, FAMILY_NAMES[family]));
    setFamilies(session, request);
    const versions = spec.addressFamilies ?? filteredFamilies(session, true);
    for (const direction of DIRECTIONS) {
      const field = `${direction}Policy` as const;
      const policy = spec[field];
      setOtherPolicies(session, versions, direction, request);
      if (spec[`${direction}Chain`] !== undefined || versions.length === 0) continue;
      if (policy !== undefined) setPolicy(session, versions, { direction, field, policy }, request);
      else if ((existing ?? spec.group) === undefined) acceptEverything(session, versions, direction);
      else openAddedFamilies(session, versions, direction, request);
      const isClosed = ({ policies, otherwise }: RouteFilter): boolean =>
        policies.length === 0 && otherwise !== "accept";
      const losesPolicy = existing !== undefined && policy === undefined && request.previous?.[field] !== undefined;
      if (losesPolicy && versions.some((version) => isClosed(filterOf(session, version, direction))))
        request.root.warn(
          field,
          `without an ${direction} policy this device may reject every route, where other families pass them all`,
        );
    }
  },
  delete: (request) => [neighbor(request).peer],
  status: peerStatus,
};

function sessionOf(
  request: ReadRequest,
  bgp: ConfigNode,
  peer: ConfigNode,
  name = peer.value("config/peer-group"),
): Session {
  const session = { root: request.root, global: bgp.at("global"), peer };
  if (name === undefined) return { ...session, levels: [peer] };
  return { ...session, levels: [peer, groupOf(request, bgp, name)] };
}

function sessionsOn(
  entry: ConfigNode,
  request: ReadRequest,
  { bgp, vrf }: { readonly bgp: ConfigNode; readonly vrf: string | undefined },
): readonly UnstatedSession[] {
  const group = entry.value("config/peer-group");
  const settings = entry.at("config").children();
  if (group === undefined || settings.some(({ name }) => !/^(?:prefix|peer-group|remote-as)$/u.test(name))) return [];
  // EOS has the AS number in the listen range.
  const remoteAs = asPlain(entry.value("config/remote-as"));
  return dynamicSessions({
    entry,
    subject: named(entry.key, vrf),
    version: ipVersionOf(entry.key),
    allowedAs: remoteAs === undefined ? undefined : [[remoteAs, remoteAs]],
    readMember: (address, peerAs) => readPeer(sessionOf(request, bgp, bgp.at(NEIGHBOR, address), group), vrf, peerAs),
  });
}

function neighbor(request: ResourceRequest<PeerSpec>): Session {
  const { spec, existing } = request;
  const protocol = bgpProtocol(networkInstance(request, spec.vrf).for(""), request);
  const bgp = protocol.at("bgp");
  if (existing === undefined) bgp.at("global/config/as").require(instanceLabel(spec));
  protocol.dependOn("config/identifier", "config/name", "bgp/global/config/as");
  const keys = { "neighbor-address": addressKey(bgp, NEIGHBOR, spec.address) };
  return sessionOf(request, bgp, ownedEntry(bgp.for("address"), NEIGHBOR, keys), spec.group);
}

function readPeer(session: Session, vrf: string | undefined, peerAs?: number): Found<PeerSpec> | Unread {
  const { peer, levels } = session;

  const filters = filteredFamilies(session, false).flatMap((version) => filtersOf(session, version));
  const policy = (direction: Direction): string | undefined =>
    common(
      filters
        .filter((filter) => filter.direction === direction)
        .map(({ policies }) => (policies.length === 1 ? policies[0] : undefined)),
    );
  const fields = {
    address: peer.key,
    ...readSession(peer, levels),
    ...(peerAs !== undefined && { peerAs }),
    vrf,
    group: peer.value("config/peer-group") ?? levels[1]?.key,
    enabled: inherited(levels, "config/enabled") !== "false",
    addressFamilies: IP_VERSIONS.filter((version) => isActive(session, version)),
    importPolicy: policy("import"),
    exportPolicy: policy("export"),
  };
  const found = foundAs(peerKind, peerSubject(plainAddress(peer.key), vrf), fields, levels);
  if ("reason" in found) return found;
  const isInherited = fields.password === undefined && (inherited(levels, PASSWORD) ?? "") !== "";
  const unreadFields = {
    ...found.unreadFields,
    ...inexpressible(found.spec, {
      localAddress: (fields.localAddress ?? "") !== "",
      holdTime: inherited(levels, HOLD_TIME) !== undefined,
      multihop: fields.multihop !== 1 && inherited(levels, MULTIHOP) === "true",
    }),
    ...(isInherited && { password: "it is inherited" }),
  };
  return {
    ...found,
    filters,
    session: factsOf(session),
    unreadFields,
    ...(isInherited && { inherited: { password: EXISTING_SECRET } }),
  };
}

function factsOf(session: Session): PeerSession {
  const { root, global, levels } = session;
  const isOn = (family: string): boolean | undefined =>
    levels.map((level) => isFamilyOn(level, family)).find((each) => each !== undefined);
  const others = otherFamiliesAt(levels);
  // A neighbor that names no family may get those of its process.
  const isBare = !isEos(root) && levels.every((level) => !level.exists("afi-safis"));
  const inherits = otherFamiliesAt([global]).filter((family) => isFamilyOn(global, family));
  const possible = [
    ...others.filter((family) => isOn(family) === undefined),
    ...(isBare ? [...globalFamilies(root, global), ...inherits] : []),
  ];
  return {
    localAs: asPlain(inherited(levels, "config/local-as")) || asPlain(global.value("config/as")),
    otherFamilies: others.filter(isOn).flatMap((family) => filtersOf(session, family)),
    possibleFamilies: possible.flatMap((family) => filtersOf(session, family)),
  };
}

/** The families besides IPv4 and IPv6 unicast that have an entry. */
function otherFamiliesAt(levels: readonly ConfigNode[]): string[] {
  const names = levels.flatMap((level) => level.entries("afi-safis/afi-safi")).map(({ key }) => withoutModule(key));
  return [...new Set(names)].filter((name) => !/^IPV[46]_UNICAST$/u.test(name)).map((name) => name.toLowerCase());
}

/** Undefined if nothing says. Only EOS is known to give a neighbor the families of its process. */
function isActive({ root, global, levels }: Session, version: IpVersion): boolean | undefined {
  const stated = levels.map((level) => isFamilyOn(level, version)).find((each) => each !== undefined);
  return stated ?? (isEos(root) ? globalFamilies(root, global).includes(version) : undefined);
}

/** If no family is active, devices differ in whether they use that of the address. */
function filteredFamilies(session: Session, orSwitchedOff: boolean): IpVersion[] {
  const active = IP_VERSIONS.filter((version) => isActive(session, version));
  const own = ipVersionOf(session.peer.key);
  return active.length === 0 && (orSwitchedOff || isActive(session, own) === undefined) ? [own] : active;
}

/** The `apply-policy/config` containers that apply to a family, the most specific first. */
function policyLevels({ levels }: Session, version: string): ConfigNode[] {
  return levels.flatMap((level) => [familyAt(level, version).at(POLICIES), level.at(POLICIES)]);
}

function chainHolder(session: Session, version: string, direction: Direction): ConfigNode | undefined {
  return policyLevels(session, version).find((level) => valuesAt(level, `${direction}-policy`).length > 0);
}

function filtersOf<Family extends string>(session: Session, family: Family): RouteFilter<Family>[] {
  return DIRECTIONS.map((direction) => filterOf(session, family, direction));
}

function filterOf<Family extends string>(session: Session, family: Family, direction: Direction): RouteFilter<Family> {
  const holder = chainHolder(session, family, direction);
  const policies = holder === undefined ? [] : valuesAt(holder, `${direction}-policy`);
  if (policies.at(-1) === ACCEPT_ALL && acceptsAll(session.root))
    return { family, direction, policies: policies.slice(0, -1), otherwise: "accept" };
  const leaf = `default-${direction}-policy`;
  const config = policyConfig(session.peer, family);
  const result = config.supports(leaf)
    ? (inherited(policyLevels(session, family), leaf) ?? config.effective(leaf))
    : undefined;
  if (result !== undefined)
    return { family, direction, policies, otherwise: result === "ACCEPT_ROUTE" ? "accept" : "reject" };
  // A vendor's route map ends with a denial. Without one, EOS and NX-OS accept all routes, and IOS-XR only from iBGP.
  if (holder !== undefined) return { family, direction, policies, otherwise: "reject" };
  return { family, direction, policies, otherwise: isEos(session.root) ? "accept" : "unknown" };
}

/** A family that is not listed is switched off wherever the device might activate it. */
function setFamilies(session: Session, { spec, existing, leaving }: PeerRequest): void {
  const { root, global, levels } = session;
  const [listed, isNew] = [spec.addressFamilies, existing === undefined];
  if (listed === undefined) return;
  const peer = session.peer.for("addressFamilies");
  const activates = isNew || listed.some((version) => isActive(session, version) !== true);
  const implied = activates
    ? [...globalFamilies(root, global), ...(isNew ? [] : filteredFamilies(session, false))]
    : [];
  for (const version of IP_VERSIONS) {
    const family = familyAt(peer, version);
    const isOn = isActive(session, version) === true;
    if (listed.includes(version)) {
      if (isNew || !isOn || isFamilyOn(peer, version) === true) enableFamily(peer, version);
    } else if (leaving.includes(version) && !mayInheritFamily(session, version)) family.drop();
    else if (family.supports("config/enabled")) {
      const mayBeOn = isOn || (isActive(session, version) === undefined && implied.includes(version));
      if (mayBeOn || holds(family, "config/enabled", false)) familyEntry(peer, version).set("config/enabled", false);
    } else if (levels.slice(1).some((group) => isFamilyOn(group, version)))
      peer.refuse(
        "UnsupportedField",
        "addressFamilies",
        `the peer group activates ${version}, and the device cannot switch it off for one peer; list it too`,
      );
    else if (isOn) family.remove();
  }
}

function mayInheritFamily({ root, global, levels: [, group] }: Session, version: IpVersion): boolean {
  return (group && isFamilyOn(group, version)) ?? globalFamilies(root, global).includes(version);
}

/** Some devices read policies only at the neighbor. On the others, the policies of a family take precedence. */
function setPolicy(session: Session, versions: readonly IpVersion[], wanted: PeerPolicy, request: PeerRequest): void {
  const { direction, field, policy } = wanted;
  const [list, config] = [`${direction}-policy`, session.peer.for(field).at(POLICIES)];
  const holders = versions.flatMap((version) => attach(session, version, wanted, request) ?? []);
  if (!repeatsAtNeighbor(session, direction) || holders.some((each) => each.text === config.text)) return;
  const isAttached = versions.every((version) => filterOf(session, version, direction).policies.includes(policy));
  if (isAttached && !holds(config, list, policy)) return;
  const staying = valuesAt(config, list).filter((name) => name !== request.previous?.[field]);
  setChain(request, wanted, config.at(list), staying);
}

/** Gives the `apply-policy/config` that has the policy, unless the peer inherits it. */
function attach(
  session: Session,
  version: IpVersion,
  wanted: PeerPolicy,
  request: PeerRequest,
): ConfigNode | undefined {
  const { direction, field, policy } = wanted;
  const [peer, list] = [session.peer.for(field), `${direction}-policy`];
  const [holder, { policies }] = [chainHolder(session, version, direction), filterOf(session, version, direction)];
  const isAttached = holder !== undefined && valuesAt(holder, list).includes(policy);
  const definition = session.root.for(field).at(POLICY, policy);
  if (isAttached) definition.dependOn("");
  else definition.require(`policy ${policy}`);
  const isInGroup = holder?.path.some(({ name }) => name === "peer-group") === true;
  if (isInGroup && mayInherit(request, wanted, policies)) return undefined;
  // A chain at the neighbor is edited there, unless it also filters other families.
  const isEdited = request.exclusive !== undefined || policies.includes(request.previous?.[field] ?? "");
  const staysThere = !isInGroup && (isAttached || (isEdited && otherFamiliesAt(session.levels).length === 0));
  const config = (staysThere ? holder : undefined) ?? policyConfig(peer, version);
  if (config.path.some(({ name }) => name === "afi-safi")) familyEntry(peer, version);
  // IOS-XR and NX-OS, which have no default policies, take one policy.
  const takesSeveral = config.supports(`default-${list}`) || isAttached;
  const chain = valuesAt(config, list).filter((name) => name !== ACCEPT_ALL);
  const kept = keptPolicies(request, wanted, chain, takesSeveral);
  if (takesSeveral) setChain(request, wanted, config.at(list), isAttached ? [...kept, ACCEPT_ALL] : kept);
  else config.at(list).only().set("", policy);
  return config;
}

/** EOS reads the policies of the family. A family that resources do not manage would inherit those of the neighbor. */
function repeatsAtNeighbor({ root, peer }: Session, direction: Direction): boolean {
  return (
    !isEos(root) &&
    peer.supports(`${POLICIES}/default-${direction}-policy`) &&
    peer.supports(`afi-safis/afi-safi/${POLICIES}/default-${direction}-policy`) &&
    otherFamiliesAt([peer]).length === 0
  );
}

/** The model's default is to reject every route. A family that another service has given a policy is not opened. */
function acceptEverything(session: Session, versions: readonly IpVersion[], direction: Direction): void {
  const { peer } = session;
  const leaf = `default-${direction}-policy`;
  const open = versions.filter(
    (version) => filterOf(session, version, direction).policies.length === 0 || isOpened(session, version, direction),
  );
  for (const version of open) acceptIn(session.root, session.peer, version, direction);
  if (repeatsAtNeighbor(session, direction) && open.length === versions.length)
    peer.set(`${POLICIES}/${leaf}`, "ACCEPT_ROUTE");
}

/** A family that is added to a peer without filters has none either. */
function openAddedFamilies(
  session: Session,
  versions: readonly IpVersion[],
  direction: Direction,
  { spec, previous, existing }: PeerRequest,
): void {
  if (spec.addressFamilies === undefined) return;
  for (const version of previous?.addressFamilies ?? [])
    if (versions.includes(version) && isOpened(session, version, direction))
      acceptIn(session.root, session.peer, version, direction);
  const present = (existing?.filters ?? []).filter((each) => each.direction === direction);
  if (present.length === 0 || present.some((each) => each.policies.length > 0 || each.otherwise !== "accept")) return;
  for (const version of versions) {
    const { policies, otherwise } = filterOf(session, version, direction);
    const isAdded = present.every(({ family }) => family !== version) && !familyAt(session.peer, version).exists();
    if (isAdded && policies.length === 0 && otherwise !== "accept")
      acceptIn(session.root, session.peer, version, direction);
  }
}

/** By a service, with `acceptIn`. */
function isOpened({ peer }: Session, version: IpVersion, direction: Direction): boolean {
  const config = policyConfig(peer, version);
  const leaf = config.at(`default-${direction}-policy`);
  if (leaf.supports("")) return leaf.value("") === "ACCEPT_ROUTE" && !leaf.isUnowned;
  return config.entries(`${direction}-policy`).some(({ key, isUnowned }) => key === ACCEPT_ALL && !isUnowned);
}

/** For a list of policies, and for the VPN families. */
function setOtherPolicies(
  session: Session,
  versions: readonly IpVersion[],
  direction: Direction,
  { root, spec, existing }: PeerRequest,
): void {
  const { vpnFamilies = [] } = spec;
  const chain = spec[`${direction}Chain`] ?? allOf(spec[`${direction}Policy`]);
  const families = [...(spec[`${direction}Chain`] ? versions : []), ...vpnFamilies].filter(
    (family) =>
      chainLists(session.peer, [family], direction)[0]?.values().length !== 0 ||
      !isSameSpec(filterOf(session, FAMILY_NAMES[family], direction).policies, chain),
  );
  if (chain.length > 0 && families.length > 0) setChains(root, session.peer, families, { direction, chain });
  if (chain.length === 0 && (existing ?? spec.group) === undefined)
    for (const family of vpnFamilies) acceptIn(root, session.peer, family, direction);
}
