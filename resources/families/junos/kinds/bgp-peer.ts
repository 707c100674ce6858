import type { Capability, ResourceRequest } from "../../../family.ts";
import {
  DIRECTIONS,
  type Direction,
  type PeerPolicy,
  type PeerSpec,
  instanceLabel,
  peerPolicies,
} from "../../../kinds/bgp.ts";
import { IP_VERSIONS } from "../../../kinds/fields.ts";
import { asPlain, plainAddress } from "../../../kinds/notation.ts";
import { peerRequest } from "../../../mapping/bgp-families.ts";
import { type ConfigNode, EXISTING_SECRET } from "../../../mapping/config-node.ts";
import { guardName, needsGuard, warnOfExports, warnOfOpenEnd, warnOfNewGuard } from "../../../mapping/export-guard.ts";
import { isAddedPolicy, keptPolicies, mayInherit, setChain } from "../../../mapping/policy-chain.ts";
import { configSchema } from "../config.ts";
import { ACCEPT_BGP, ensureGuard, foreignIn, rulesOf, userPolicies, levelsBelow } from "../export-policies.ts";
import {
  type Levels,
  chainOf,
  familiesOf,
  isDown,
  isInternal,
  namesOf,
  nearest,
  readPeers,
  rejectsWithoutPolicy,
} from "../neighbor.ts";
import { policyStatement, routingInstance } from "../network.ts";
import { inGroups, keysOf, unknownStatement } from "../reading.ts";
import { peerStatus } from "../status.ts";
import { INET } from "../switchport.ts";
import { AS_NUMBER, ROUTER_ID, instanceLeaf } from "./bgp.ts";

export const peerCapability: Capability<PeerSpec> = {
  read: ({ root, names }) => readPeers(root, names),
  ensure(given) {
    const request = peerRequest(given);
    const { root, spec } = request;
    const levels = levelsOf(request);
    setSession(levels, request);
    setEnabled(levels, request);
    setFamilies(levels, request);
    setReflector(levels, request);
    for (const direction of DIRECTIONS) {
      const wanted = peerPolicies(spec).find((each) => each.direction === direction);
      const chain = wanted ? setPolicy(levels, wanted, request) : acceptByDefault(levels, direction, request);
      if (direction === "import" || (spec.addressFamilies ?? familiesOf(levels)).length === 0) continue;
      const policies = userPolicies(chain, spec.vrf);
      warnOfExports(root, policies, foreignIn(root, spec.vrf, policies), chain[0] === guardName(spec.vrf));
    }
  },
  delete: (request) => [levelsOf(request)[0]],
  status: peerStatus,
  notes: { routeReflectorClient: "the cluster ID is the router ID" },
};

/** Every neighbor is in one group, and a group is either internal or external. */
function levelsOf({ root, spec, providerConfig, existing }: ResourceRequest<PeerSpec>): Levels {
  const instance = routingInstance(root, spec.vrf).for("");
  const bgp = instance.at("protocols/bgp");
  const neighborOf = (group: ConfigNode): ConfigNode =>
    group.for("address").at("neighbor", group.spelledKey("neighbor", spec.address, plainAddress));
  // A neighbor that the service created follows its document into another group.
  const present = existing && bgp.entries("group").find((each) => neighborOf(each).exists());
  const { peerGroup = present?.key } = configSchema.parse(providerConfig);
  if (present !== undefined && peerGroup !== present.key)
    root.refuse("InvalidArgument", "address", `the neighbor exists in group ${present.key}; remove it there first`);
  const isInherited = inGroups(root, bgp).some((each) => each.entries("group").some((one) => neighborOf(one).exists()));
  if (present === undefined && isInherited)
    root.refuse("InvalidArgument", "address", "the neighbor comes from apply-groups; change it in that group");
  const chosen = peerGroup === undefined ? [] : [neighborOf(bgp.at("group", peerGroup)), bgp.at("group", peerGroup)];
  const asn =
    nearest([...chosen, bgp], "local-as/as-number")?.at("local-as/as-number") ??
    instanceLeaf(root, instance, AS_NUMBER);
  if (existing === undefined || asn.exists()) asn.require(instanceLabel(spec));
  const type = asPlain(asn.value("")) === spec.peerAs ? "internal" : "external";
  const group = bgp.at("group", peerGroup ?? `tenure-${type}`);
  const isOnlyUse = existing === undefined && neighborOf(group).exists() && group.entries("neighbor").length === 1;
  const isFree = isOnlyUse && group.exists("type") && !group.at("type").isUnowned;
  const presentType = isFree ? type : group.value("type");
  if (presentType !== undefined || !group.exists()) group.share("type", presentType ?? type);
  const isChanged = existing?.spec !== undefined && existing.spec.peerAs !== spec.peerAs;
  if (isChanged && asn.exists() && (presentType ?? "external") !== type)
    root.refuse("InvalidArgument", "peerAs", `group ${group.key} is not ${type}; remove the neighbor there first`);
  return [neighborOf(group), group.share(), bgp];
}

function setSession(levels: Levels, { spec, providerConfig, existing }: ResourceRequest<PeerSpec>): void {
  const [peer] = levels;
  const set = (field: string, path: string, value: string | number | undefined, meaning: (text: string) => unknown) => {
    if (value === undefined) return;
    const holder = nearest(levels, path) ?? peer;
    if (holder !== peer && meaning(holder.value(path) ?? "") === value) holder.dependOn(path);
    else peer.set(path, peer.spelled(path, value, meaning), field);
  };
  const isImplied = isInternal(levels) && !peer.exists("peer-as") && existing?.spec?.peerAs === spec.peerAs;
  if (!isImplied) set("peerAs", "peer-as", spec.peerAs, asPlain);
  set("localAddress", "local-address", spec.localAddress, plainAddress);
  set("holdTime", "hold-time", spec.holdTime, Number);
  peer.set("description", spec.description, "description");
  const keyHolder = nearest(levels, "authentication-key") ?? peer;
  const keepsKey = spec.password?.secretRef === EXISTING_SECRET.secretRef;
  (keepsKey ? keyHolder : peer).set("authentication-key", spec.password, "password");
  const multihop = nearest(levels, "multihop") ?? peer;
  if (multihop !== peer && multihop.number("multihop/ttl") === spec.multihop) multihop.dependOn("multihop/ttl");
  else if (spec.multihop !== undefined) {
    // The statement without its TTL allows 64 hops, so it leaves with the field.
    peer.for("multihop").at("multihop").item().set("ttl", spec.multihop);
    // The neighbor's statement replaces the whole inherited one.
    const keep = "multihop/no-nexthop-change";
    if (multihop.exists(keep) && nearest(levels.slice(1), "multihop")?.exists(keep) === true)
      peer.for("multihop").share(keep, true);
  }
  const { bfd } = configSchema.parse(providerConfig);
  peer.set("bfd-liveness-detection/minimum-interval", bfd?.minimumInterval);
  peer.set("bfd-liveness-detection/multiplier", bfd?.multiplier);
}

function levelName(level: ConfigNode): string {
  return level.name === "group" ? `group ${level.key}` : "protocols bgp";
}

function setEnabled([peer, ...above]: Levels, { spec, existing }: ResourceRequest<PeerSpec>): void {
  const down = existing && above.find(isDown);
  if (down !== undefined && spec.enabled === true)
    peer.refuse("InvalidArgument", "enabled", `${levelName(down)} is shut down; enable it first`);
  if (spec.enabled !== undefined && (down === undefined || peer.exists("shutdown")))
    peer.toggle("shutdown", !spec.enabled, "enabled");
}

function setFamilies(levels: Levels, { spec: { addressFamilies }, existing }: ResourceRequest<PeerSpec>): void {
  if (addressFamilies === undefined) return;
  const [peer] = levels;
  const holder = nearest(levels, "family");
  const present = familiesOf(levels);
  const isSame = IP_VERSIONS.every((each) => present.includes(each) === addressFamilies.includes(each));
  if (isSame && holder !== peer && (holder ?? existing?.spec) !== undefined) return;
  if (
    existing &&
    holder &&
    holder !== peer &&
    unknownStatement(holder.at("family"), /^inet6?\/unicast$/u) !== undefined
  ) {
    const message = `families on the neighbor would replace the other family settings of ${levelName(holder)}; change them there`;
    peer.refuse("InvalidArgument", "addressFamilies", message);
  }
  for (const version of IP_VERSIONS) {
    const family = peer.for("addressFamilies").at(`family/${INET[version]}`);
    const [unicast, any] = [family.at("unicast"), family.at("any")];
    if (addressFamilies.includes(version)) (any.exists() && !unicast.exists() ? any : unicast).create();
    else for (const each of [unicast, any]) if (each.exists()) each.remove();
    if (!addressFamilies.includes(version) && any.exists())
      peer.warn("addressFamilies", `deletes family ${INET[version]} any, which includes multicast`);
  }
}

function setReflector(levels: Levels, { root, spec }: ResourceRequest<PeerSpec>): void {
  const field = "routeReflectorClient";
  const [peer, ...above] = levels;
  const inherited = nearest(above, "cluster");
  if (spec.routeReflectorClient === false) {
    if (inherited === undefined) peer.for(field).remove("cluster");
    else peer.refuse("InvalidArgument", field, `${levelName(inherited)} has a cluster ID; delete it there first`);
  }
  if (spec.routeReflectorClient !== true) return;
  if (peer.exists("cluster")) peer.set("cluster", peer.value("cluster"), field);
  else if (inherited !== undefined) inherited.dependOn("cluster");
  else {
    const routerId = instanceLeaf(root, routingInstance(root, spec.vrf), ROUTER_ID).for(field);
    peer.set("cluster", routerId.require("a router ID").value(""), field);
  }
}

/** Gives the resulting chain. */
function acceptByDefault(
  levels: Levels,
  direction: Direction,
  { root, existing }: ResourceRequest<PeerSpec>,
): string[] {
  const [peer, ...above] = levels;
  const isBare = keysOf(peer, direction).every((name) => name === ACCEPT_BGP) && chainOf(above, direction).length === 0;
  if (existing !== undefined || !isBare || !rejectsWithoutPolicy(levels, direction)) return namesOf(levels, direction);
  const accept = policyStatement(root, ACCEPT_BGP).share();
  peer.set(direction, accept.share("from/protocol", "bgp").share("then/accept", true).key);
  return [accept.key];
}

/** Gives the resulting chain. */
function setPolicy(levels: Levels, wanted: PeerPolicy, request: ResourceRequest<PeerSpec>): string[] {
  const { root, spec } = request;
  const { direction, field, policy } = wanted;
  const peer = levels[0].for(field);
  const [own, chain] = [keysOf(peer, direction), namesOf(levels, direction)];
  const definition = policyStatement(root.for(field), policy);
  // An attached policy may be defined in a configuration group.
  if (!chain.includes(policy) || definition.exists()) definition.require(`policy ${policy}`);
  const inherited = chain.filter((name) => name === policy || !isAddedPolicy(name));
  if (own.length === 0 && mayInherit(request, wanted, inherited)) {
    for (const entry of chainOf(levels, direction)) if (entry.key === policy) entry.dependOn("");
    return chain;
  }
  const kept = keptPolicies(request, wanted, userPolicies(own, spec.vrf), true);
  const isGuarded =
    direction === "export" && (own[0] === guardName(spec.vrf) || (kept.length === 0 && needsGuard(request)));
  const head = isGuarded ? [ensureGuard(root.for(field), spec.vrf)] : [];
  if (isGuarded)
    warnOfNewGuard(request, foreignIn(root, spec.vrf, [policy]), () =>
      levelsBelow(levels[2]).map((level) => keysOf(level, direction)),
    );
  for (const guard of head) peer.setFirst(direction, guard);
  // The other policies that the mappings add would accept routes before a new one sees them.
  const added = own.includes(policy) ? own.filter(isAddedPolicy) : [];
  setChain(request, wanted, peer.at(direction), [...head, ...kept, ...added]);
  warnOfOpenEnd(request, wanted, rulesOf(root, [...kept, policy]));
  return [...head, ...kept, policy];
}
