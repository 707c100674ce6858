/**
 * A neighbor inherits from its group and then from the BGP instance. SR Linux rejects all eBGP routes that no policy
 * accepts, so new peers get policies from a group of their own. `ebgp-default-policy` is not changed, because that would
 * open other sessions too.
 */
import type { Capability, Found, ResourceRequest, Unread } from "../../../family.ts";
import { type PeerSpec, type RouteFilter, instanceLabel, keepaliveOf, peerPolicies } from "../../../kinds/bgp.ts";
import { IP_VERSIONS, type IpVersion, ipAddress, ipVersionOf } from "../../../kinds/fields.ts";
import { named } from "../../../kinds/kind.ts";
import { refuseUnfilteredFamilies } from "../../../mapping/added-families.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import type { Scalar } from "../../../mapping/location.ts";
import { addressFamily, exportPolicy, exportRoutes, isExported } from "./bgp.ts";
import { configSchema } from "../config.ts";
import { INSTANCE, networkInstance, vrfOf } from "../network.ts";
import { peerStatus } from "../status.ts";
import { adminState, isEnabled } from "../values.ts";
import { POLICY } from "./routing-policy.ts";
import { common } from "../../../mapping/common-value.ts";

type Levels = readonly [peer: ConfigNode, group: ConfigNode, bgp: ConfigNode];
type Direction = RouteFilter["direction"];

const GROUP = "tenure";
const ACCEPT_ALL = "tenure-import";
const KEEPALIVE = "timers/keepalive-interval";

export const peerCapability: Capability<PeerSpec> = {
  read: ({ root }) =>
    root.entries(INSTANCE).flatMap((instance) => {
      const bgp = instance.at("protocols/bgp");
      return bgp
        .entries("neighbor")
        .map((peer) =>
          readPeer(root, vrfOf(instance), [peer, bgp.at("group", peer.value("peer-group") ?? GROUP), bgp]),
        );
    }),
  ensure(request) {
    const { root, spec, existing } = request;
    const bgp = bgpOf(request);
    const peer = bgp.for("address").at("neighbor", spec.address);
    const levels = [peer, peerGroup(request, bgp, peer), bgp] as const;
    peer.set("peer-group", levels[1].key);
    setSession(levels, spec, existing !== undefined);
    setFamilies(levels, spec, existing !== undefined);
    refuseUnfilteredFamilies(request, (family) => filtersOf(root, spec.vrf, levels, spec.peerAs, family));
    for (const { direction, field, policy } of peerPolicies(spec)) {
      root.for(field).at(POLICY, policy).require(`policy ${policy}`);
      for (const version of policyScopes(spec.addressFamilies ?? activeFamilies(levels))) {
        const owner = policyOwner(levels, version, direction);
        const isInherited = !isBelow(owner, peer);
        if (existing !== undefined && isInherited && common(policiesAt(owner, direction)) === policy) continue;
        (isInherited ? peer : owner).set(`${direction}-policy`, policy, field);
      }
    }
  },
  delete: (request) => [bgpOf(request).for("address").at("neighbor", request.spec.address)],
  status: peerStatus,
};

function readPeer(root: ConfigNode, vrf: string | undefined, levels: Levels): Found<PeerSpec> | Unread {
  const [peer, group] = levels;
  const number = (path: string): number | undefined => ownerOf(levels, path)?.number(path);
  const [address, peerAs, nodes] = [peer.key, number("peer-as"), [peer]];
  if (address.includes("%")) return { ...named(address, vrf), nodes, reason: "its address has a zone" };
  if (peerAs === undefined) return { ...named(address, vrf), nodes, reason: "neither it nor its group has a peer AS" };
  const families = activeFamilies(levels);
  const policy = (direction: Direction): string | undefined => {
    const names = policyScopes(families).map((version) => common(chainOf(levels, version, direction)));
    return isOpen(root, vrf, direction, common(names)) ? undefined : common(names);
  };
  const filters = families.flatMap((family) => filtersOf(root, vrf, levels, peerAs, family));
  const local = ipAddress.safeParse(inherited(levels, "transport/local-address")).data;
  const [holdTime = 0, hops = 0] = [number("timers/hold-time"), number("multihop/maximum-hops")];
  const hasUsualTimers = holdTime >= 3 && [undefined, Math.floor(holdTime / 3)].includes(number(KEEPALIVE));
  const spec = {
    address,
    peerAs,
    vrf,
    description: peer.value("description"),
    enabled: isEnabled(peer) && isEnabled(group),
    localAddress: local !== undefined && ipVersionOf(local) === ipVersionOf(address) ? local : undefined,
    password: peer.secret("authentication/password"),
    holdTime: hasUsualTimers ? holdTime : undefined,
    multihop: hops > 1 && inherited(levels, "multihop/admin-state") === "enable" ? hops : undefined,
    routeReflectorClient: inherited(levels, "route-reflector/client") === "true",
    addressFamilies: families.length > 0 ? families : undefined,
    importPolicy: policy("import"),
    exportPolicy: policy("export"),
  };
  return { spec, nodes, filters };
}

function chainOf(levels: Levels, version: IpVersion | undefined, direction: Direction): string[] {
  return policiesAt(policyOwner(levels, version, direction), direction);
}

function filtersOf(
  root: ConfigNode,
  vrf: string | undefined,
  levels: Levels,
  peerAs: number,
  family: IpVersion,
): RouteFilter[] {
  const [, , bgp] = levels;
  const isInternal = String(peerAs) === (inherited(levels, "local-as/as-number") ?? bgp.value("autonomous-system"));
  return (["import", "export"] as const).map((direction) => {
    const policies = chainOf(levels, family, direction);
    if (isOpen(root, vrf, direction, common(policies))) return { family, direction, policies: [], otherwise: "accept" };
    const accepts = isInternal || bgp.value(`ebgp-default-policy/${direction}-reject-all`) === "false";
    return { family, direction, policies, otherwise: accepts ? "accept" : "reject" };
  });
}

function ownerOf(levels: readonly ConfigNode[], path: string): ConfigNode | undefined {
  return levels.find((level) => level.value(path) !== undefined);
}

function inherited(levels: readonly ConfigNode[], path: string): string | undefined {
  return ownerOf(levels, path)?.value(path);
}

function familyLevels(levels: Levels, version: IpVersion): ConfigNode[] {
  return levels.map((level) => addressFamily(level, version));
}

function activeFamilies(levels: Levels): IpVersion[] {
  return IP_VERSIONS.filter((version) => inherited(familyLevels(levels, version), "admin-state") === "enable");
}

/** A peer without an IP family, such as an EVPN peer, still has the policies of the session. */
function policyScopes(families: readonly IpVersion[]): readonly (IpVersion | undefined)[] {
  return families.length > 0 ? families : [undefined];
}

/** Older releases take one policy, newer ones a list. */
function policiesAt(level: ConfigNode, direction: Direction): string[] {
  const single = level.value(`${direction}-policy`);
  return single === undefined ? level.entries(`${direction}-policy`).map(({ key }) => key) : [single];
}

/** The most specific level that has policies. They replace those of the others. */
function policyOwner(levels: Levels, version: IpVersion | undefined, direction: Direction): ConfigNode {
  const candidates = levels.flatMap((level) =>
    version === undefined ? [level] : [addressFamily(level, version), level],
  );
  return candidates.find((level) => policiesAt(level, direction).length > 0) ?? levels[2];
}

function isBelow(node: ConfigNode, peer: ConfigNode): boolean {
  return node.path[peer.path.length - 1]?.name === peer.name;
}

/** The policy is that of the group for new peers, and passes all BGP routes. */
function isOpen(root: ConfigNode, vrf: string | undefined, direction: Direction, name: string | undefined): boolean {
  const policy = direction === "import" ? root.at(POLICY, ACCEPT_ALL) : exportPolicy(root, vrf);
  if (
    name !== policy.key ||
    policy.entries("statement").some((each) => each.value("action/policy-result") !== "accept")
  )
    return false;
  return direction === "import"
    ? policy.value("default-action/policy-result") === "accept"
    : isExported(root, vrf, "bgp");
}

function bgpOf({ root, spec }: ResourceRequest<PeerSpec>): ConfigNode {
  const bgp = networkInstance(root, spec.vrf).for("").at("protocols/bgp");
  for (const version of spec.addressFamilies ?? []) addressFamily(bgp, version).dependOn("admin-state");
  return bgp.require(instanceLabel(spec), "autonomous-system", "router-id");
}

/** An existing neighbor stays in its group, and so keeps that group's policies. */
function peerGroup(
  { root, spec, existing, providerConfig }: ResourceRequest<PeerSpec>,
  bgp: ConfigNode,
  peer: ConfigNode,
): ConfigNode {
  const name = configSchema.parse(providerConfig).peerGroup ?? peer.value("peer-group") ?? GROUP;
  const group = bgp.at("group", name);
  const isIntact = (["import", "export"] as const).every((direction) =>
    isOpen(root, spec.vrf, direction, common(policiesAt(group, direction))),
  );
  if (name !== GROUP || (existing !== undefined && group.exists() && !isIntact))
    return group.require(`BGP group ${name}`);
  const acceptAll = root.at(POLICY, ACCEPT_ALL).share().share("default-action/policy-result", "accept");
  return group
    .share()
    .share("import-policy", acceptAll.key)
    .share("export-policy", exportRoutes(root, spec.vrf, "bgp").key);
}

/** Sets a leaf of the first level, unless `mayInherit` and another level supplies that value. */
function override(
  levels: readonly ConfigNode[],
  mayInherit: boolean,
  path: string,
  value: Scalar | undefined,
  field: string,
): void {
  const owner = ownerOf(levels, path);
  if (value === undefined) return;
  if (mayInherit && owner !== levels[0] && owner?.value(path) === String(value)) owner.for(field).dependOn(path);
  else levels[0]?.set(path, value, field);
}

function setSession(levels: Levels, spec: PeerSpec, isExisting: boolean): void {
  const [peer, group] = levels;
  const set = (path: string, value: Scalar | undefined, field: string): void => {
    override(levels, isExisting, path, value, field);
  };
  set("peer-as", spec.peerAs, "peerAs");
  peer.set("description", spec.description, "description");
  if (isEnabled(group) || !isExisting || (spec.enabled === false && !isEnabled(peer)))
    peer.set("admin-state", adminState(spec.enabled), "enabled");
  else if (spec.enabled === true)
    peer.refuse("InvalidArgument", "enabled", `BGP group ${group.key} is disabled; enable it first`);
  else if (spec.enabled === false) group.dependOn("admin-state");
  peer.set("authentication/password", spec.password, "password");
  set("transport/local-address", spec.localAddress, "localAddress");
  set("timers/hold-time", spec.holdTime, "holdTime");
  // Without the leaf, the keepalive interval is a third of the hold time.
  if (!isExisting || ownerOf(levels, KEEPALIVE) !== undefined) set(KEEPALIVE, keepaliveOf(spec), "holdTime");
  if (spec.multihop !== undefined) set("multihop/admin-state", "enable", "multihop");
  set("multihop/maximum-hops", spec.multihop, "multihop");
  if (spec.routeReflectorClient === true || ownerOf(levels, "route-reflector/client") !== undefined)
    set("route-reflector/client", spec.routeReflectorClient, "routeReflectorClient");
}

/** A neighbor inherits every address family that it does not disable. */
function setFamilies(levels: Levels, { addressFamilies }: PeerSpec, isExisting: boolean): void {
  if (addressFamilies === undefined) return;
  for (const version of IP_VERSIONS) {
    const families = familyLevels(levels, version);
    const isListed = addressFamilies.includes(version);
    if (isListed || !isExisting || ownerOf(families, "admin-state") !== undefined)
      override(families, isExisting, "admin-state", adminState(isListed), "addressFamilies");
  }
  const [peer, group, bgp] = levels;
  if (isExisting || group.key !== GROUP) return;
  for (const { key } of bgp.entries("afi-safi").filter(isEnabled))
    if (!/(?:^|:)ipv[46]-unicast$/u.test(key))
      peer.at("afi-safi", key).set("admin-state", "disable", "addressFamilies");
}
