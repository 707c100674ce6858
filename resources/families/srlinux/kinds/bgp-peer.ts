/**
 * SR Linux rejects all eBGP routes that no policy accepts, so new peers get policies from a group of their own.
 * `ebgp-default-policy` is not changed, because that would open other sessions too.
 */
import type { Capability, ResourceRequest } from "../../../family.ts";
import {
  DIRECTIONS,
  type PeerPolicy,
  type PeerSpec,
  instanceLabel,
  keepaliveOf,
  peerPolicies,
} from "../../../kinds/bgp.ts";
import { IP_VERSIONS, type IpVersion } from "../../../kinds/fields.ts";
import { type PeerRequest, peerRequest, refuseUnfilteredFamilies } from "../../../mapping/bgp-families.ts";
import { common } from "../../../mapping/common-value.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { guardName, needsGuard, warnOfExports, warnOfOpenEnd, warnOfNewGuard } from "../../../mapping/export-guard.ts";
import type { Scalar } from "../../../mapping/location.ts";
import { keptPolicies, mayInherit, setChain } from "../../../mapping/policy-chain.ts";
import { configSchema } from "../config.ts";
import { ACCEPT_ALL, ensureGuard, exportRoutes, foreignIn, isOpen, rulesOf, takesGuard } from "../export-policies.ts";
import {
  GROUP,
  KEEPALIVE,
  type Levels,
  type Neighbor,
  PEER_FIELDS,
  acceptsByDefault,
  activeFamilies,
  addressFamily,
  chainOf,
  filtersOf,
  isActive,
  otherFamilies,
  ownerOf,
  policiesAt,
  policiesOf,
  policyOwner,
  policyScopes,
  readPeers,
  levelsOf,
} from "../neighbor.ts";
import { networkInstance } from "../network.ts";
import { peerStatus } from "../status.ts";
import { adminState, isEnabled } from "../values.ts";
import { POLICY } from "./routing-policy.ts";

export const peerCapability: Capability<PeerSpec> = {
  read: ({ root, names }) => readPeers(root, names),
  ensure(given) {
    const request = peerRequest(given);
    const { root, spec, existing } = request;
    const bgp = bgpOf(request);
    const peer = bgp.for("address").at("neighbor", spec.address);
    const levels = [peer, peerGroup(request, bgp, peer), bgp] as const;
    const neighbor = { root, vrf: spec.vrf, levels };
    peer.set("peer-group", levels[1].key);
    setSession(levels, spec, existing !== undefined);
    setFamilies(levels, request);
    refuseUnfilteredFamilies(request, (family) => filtersOf(neighbor, spec.peerAs, family));
    for (const version of policyScopes(spec.addressFamilies ?? activeFamilies(levels))) {
      const written = peerPolicies(spec).map((wanted) => setPolicy(neighbor, version, wanted, request));
      if (version === undefined) continue;
      const chain = (spec.exportPolicy && written.at(-1)) || chainOf(levels, version, "export");
      const policies = chain.filter((name) => name !== guardName(spec.vrf));
      warnOfExports(root, policies, foreignIn(root, spec.vrf, policies), chain[0] === guardName(spec.vrf));
    }
  },
  delete: (request) => [bgpOf(request).for("address").at("neighbor", request.spec.address)],
  status: peerStatus,
};

/** Gives the resulting chain. */
function setPolicy(
  neighbor: Neighbor,
  version: IpVersion | undefined,
  wanted: PeerPolicy,
  request: PeerRequest,
): string[] {
  const { root, vrf, levels } = neighbor;
  const { direction, field, policy } = wanted;
  const [[peer], list] = [levels, `${direction}-policy`];
  root.for(field).at(POLICY, policy).require(`policy ${policy}`);
  const owner = policyOwner(levels, version, direction);
  const [chain, policies] = [policiesAt(owner, direction), policiesOf(neighbor, version, direction)];
  const isInherited = owner.path[peer.path.length - 1]?.name !== peer.name;
  if (
    isInherited &&
    request.existing !== undefined &&
    mayInherit(request, wanted, common(chain) === policy ? chain : policies)
  )
    return chain;
  const holder = isInherited ? peer : owner;
  const kept = keptPolicies(request, wanted, isInherited ? [] : policies, holder.value(list) === undefined);
  const isGuarded =
    direction === "export" &&
    ((!isInherited && chain[0] === guardName(vrf)) ||
      (takesGuard(root) &&
        version !== undefined &&
        kept.length === 0 &&
        needsGuard(request) &&
        !inheritsOthers(levels, request)));
  const head = isGuarded ? [ensureGuard(root.for(field), vrf)] : [];
  const result = [...head, ...kept, policy];
  if (isGuarded)
    warnOfNewGuard(request, foreignIn(root, vrf, [policy]), () =>
      levels[2]
        .entries("neighbor")
        .filter(({ key }) => key !== peer.key)
        .map((each) => chainOf(levelsOf(levels[2], each), version, direction)),
    );
  for (const guard of head) holder.for(field).setFirst(list, guard);
  setChain(request, wanted, holder.at(list), result);
  if (acceptsByDefault(levels, request.spec.peerAs, direction))
    warnOfOpenEnd(request, wanted, rulesOf(root, [...kept, policy]));
  return result;
}

/** A new peer in an existing group gets that group's families. */
function inheritsOthers(levels: Levels, { present }: PeerRequest): boolean {
  return present === undefined && levels[1].key !== GROUP && otherFamilies(levels).length > 0;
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
  const name = configSchema.parse(providerConfig).peerGroup ?? (existing && peer.value("peer-group")) ?? GROUP;
  const group = bgp.at("group", name);
  const isIntact = DIRECTIONS.every((direction) =>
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

/** Sets a leaf of the first level, unless an existing peer inherits that value. */
function override(
  levels: readonly ConfigNode[],
  isExisting: boolean,
  path: string,
  value: Scalar | undefined,
  field: string,
): void {
  const owner = ownerOf(levels, path);
  if (value === undefined) return;
  if (isExisting && owner !== levels[0] && owner?.value(path) === String(value)) owner.for(field).dependOn(path);
  else levels[0]?.set(path, value, field);
}

function setSession(levels: Levels, spec: PeerSpec, isExisting: boolean): void {
  const [peer, group] = levels;
  const set = (path: string, value: Scalar | undefined, field: string): void => {
    override(levels, isExisting, path, value, field);
  };
  set("peer-as", spec.peerAs, "peerAs");
  PEER_FIELDS.write(peer, spec);
  if (isEnabled(group) || !isExisting || (spec.enabled === false && !isEnabled(peer)))
    peer.set("admin-state", adminState(spec.enabled), "enabled");
  else if (spec.enabled === true)
    peer.refuse("InvalidArgument", "enabled", `BGP group ${group.key} is disabled; enable it first`);
  else if (spec.enabled === false) group.dependOn("admin-state");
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
function setFamilies(levels: Levels, { spec: { addressFamilies }, existing, leaving }: PeerRequest): void {
  if (addressFamilies === undefined) return;
  const [peer, group, bgp] = levels;
  const isExisting = existing !== undefined;
  for (const version of IP_VERSIONS) {
    const families = levels.map((level) => addressFamily(level, version));
    const isListed = addressFamilies.includes(version);
    if (isExisting && leaving.includes(version) && !isActive([group, bgp], version))
      addressFamily(peer, version).drop();
    else if (!isExisting || ownerOf(families, "admin-state") !== undefined || isListed !== isActive(levels, version))
      override(families, isExisting, "admin-state", adminState(isListed), "addressFamilies");
  }
  if (!isExisting && group.key === GROUP)
    for (const family of otherFamilies([bgp])) addressFamily(peer, family).set("admin-state", "disable");
}
