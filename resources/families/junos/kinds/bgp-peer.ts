/** BGPPeer. A statement of the neighbor replaces that of its group, which replaces that of the protocol. */
import type { Capability, ResourceRequest } from "../../../family.ts";
import { type PeerSpec, type RouteFilter, instanceLabel, peerKind } from "../../../kinds/bgp.ts";
import { IP_VERSIONS, type IpVersion, ipVersionOf } from "../../../kinds/fields.ts";
import { asPlain, plainAddress } from "../../../kinds/notation.ts";
import { type ConfigNode, EXISTING_SECRET } from "../../../mapping/config-node.ts";
import { peerSubject } from "../../../status.ts";
import { AS_NUMBER, ROUTER_ID, instanceLeaf, redistributionPolicy } from "./bgp.ts";
import { configSchema } from "../config.ts";
import { INET } from "../switchport.ts";
import { instancesOf, policyStatement, routingInstance } from "../network.ts";
import { type Read, described, inGroups, inheritedFrom, keysOf, unknownStatement } from "../reading.ts";
import { peerStatus } from "../status.ts";

type Levels = readonly [neighbor: ConfigNode, group: ConfigNode, bgp: ConfigNode];
type Direction = RouteFilter["direction"];

const DIRECTIONS = ["import", "export"] as const;
const STATEMENTS = [
  ...DIRECTIONS,
  ...["type", "peer-as", "local-as", "family", "shutdown", "disable", "cluster", "defaults"],
  ...["local-address", "authentication-key", "hold-time", "multihop"],
];

export const peerCapability: Capability<PeerSpec> = {
  read: ({ root }) =>
    instancesOf(root).flatMap(({ node, vrf }) => {
      const bgp = node.at("protocols/bgp");
      const asn = instanceLeaf(root, node, AS_NUMBER).value("");
      return bgp
        .entries("group")
        .flatMap((group) => group.entries("neighbor").map((peer) => readPeer(root, [peer, group, bgp], vrf, asn)));
    }),
  ensure(request) {
    const levels = levelsOf(request);
    setSession(levels, request);
    setEnabled(levels, request);
    setFamilies(levels, request);
    setReflector(levels, request);
    for (const direction of DIRECTIONS) setPolicy(levels, direction, request);
  },
  delete: (request) => [levelsOf(request)[0]],
  status: peerStatus,
  notes: { routeReflectorClient: "the cluster ID is the router ID" },
};

function nearest(levels: readonly ConfigNode[], path: string): ConfigNode | undefined {
  return levels.find((level) => level.exists(path));
}

function valueOf(levels: Levels, path: string): string | undefined {
  return nearest(levels, path)?.value(path);
}

function isDown(level: ConfigNode): boolean {
  return level.exists("shutdown") || level.exists("disable");
}

function isInternal([, group]: Levels): boolean {
  return group.value("type") === "internal";
}

function chainOf(levels: Levels, direction: Direction): ConfigNode[] {
  return levels.map((level) => level.entries(direction)).find((chain) => chain.length > 0) ?? [];
}

/** Without a `family` statement, a session has the family of its address. */
function familiesOf(levels: Levels): IpVersion[] {
  const family = nearest(levels, "family")?.at("family");
  if (family === undefined) return [ipVersionOf(levels[0].key)];
  return IP_VERSIONS.filter((each) => family.exists(`${INET[each]}/unicast`) || family.exists(`${INET[each]}/any`));
}

/** RFC 8212, which Junos follows only on request. */
function rejectsWithoutPolicy(levels: Levels, direction: Direction): boolean {
  const setting = valueOf(levels, `defaults/ebgp/no-policy/${direction === "import" ? "receive" : "advertise"}`);
  return !isInternal(levels) && setting?.startsWith("reject") === true;
}

function filterOf(levels: Levels, family: IpVersion, direction: Direction): RouteFilter {
  const policies = chainOf(levels, direction).map(({ key }) => key);
  if (policies.some(isExpression)) return { family, direction, policies, otherwise: "unknown" };
  const rejects = policies.length === 0 && rejectsWithoutPolicy(levels, direction);
  return { family, direction, policies, otherwise: rejects ? "reject" : "accept" };
}

function isExpression(policy: string): boolean {
  return /[(!&|]/u.test(policy);
}

function readPeer(root: ConfigNode, levels: Levels, vrf: string | undefined, asn: string | undefined): Read<PeerSpec> {
  const [peer] = levels;
  const address = plainAddress(peer.key);
  const families = familiesOf(levels);
  const policyOf = (direction: Direction): string | undefined => {
    const [policy = "", ...more] = chainOf(levels, direction).map(({ key }) => key);
    return more.length > 0 || ["", redistributionPolicy(vrf)].includes(policy) || isExpression(policy)
      ? undefined
      : policy;
  };
  const atLeast = (least: number, value = 0): number | undefined => (value >= least ? value : undefined);
  const localAs = valueOf(levels, "local-as/as-number") ?? asn;
  const obstacle = levels.map((level) => inheritedFrom(root, level, STATEMENTS)).find((each) => each !== undefined);
  const read = described(
    peerKind,
    { subject: peerSubject(address, vrf), nodes: [peer, ...inheritedNodes(levels)], obstacle },
    {
      address,
      peerAs: asPlain(isInternal(levels) ? (peer.value("peer-as") ?? localAs) : valueOf(levels, "peer-as")),
      vrf,
      description: peer.value("description"),
      enabled: !levels.some(isDown),
      localAddress: valueOf(levels, "local-address"),
      password: nearest(levels, "authentication-key")?.secret("authentication-key"),
      holdTime: atLeast(3, nearest(levels, "hold-time")?.number("hold-time")),
      multihop: atLeast(2, nearest(levels, "multihop")?.number("multihop/ttl")),
      routeReflectorClient: isInternal(levels) ? nearest(levels, "cluster") !== undefined : undefined,
      addressFamilies: families.length > 0 ? families : undefined,
      importPolicy: policyOf("import"),
      exportPolicy: policyOf("export"),
    },
  );
  if ("reason" in read) return read;
  return { ...read, filters: families.flatMap((family) => DIRECTIONS.map((each) => filterOf(levels, family, each))) };
}

/** The statements of the group and the protocol that apply to the neighbor. */
function inheritedNodes(levels: Levels): ConfigNode[] {
  const depth = levels[0].path.length;
  return [
    ...STATEMENTS.flatMap((path) => nearest(levels, path)?.at(path) ?? []),
    ...DIRECTIONS.flatMap((direction) => chainOf(levels, direction)),
  ].filter(({ path }) => path.length <= depth);
}

/** Every neighbor is in one group, and a group is either internal or external. */
function levelsOf({ root, spec, providerConfig, existing }: ResourceRequest<PeerSpec>): Levels {
  const instance = routingInstance(root, spec.vrf).for("");
  const bgp = instance.at("protocols/bgp");
  const neighborOf = (group: ConfigNode): ConfigNode =>
    group.for("address").at("neighbor", group.spelledKey("neighbor", spec.address, plainAddress));
  const present = bgp.entries("group").find((each) => neighborOf(each).exists());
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
  const presentType = group.value("type");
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
    peer.set("multihop/ttl", spec.multihop, "multihop");
    if (multihop !== peer && multihop.exists("multihop/no-nexthop-change"))
      peer.set("multihop/no-nexthop-change", true, "multihop");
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
  const isOwn = addressFamilies.some((each) => peer.wasOwn(`family/${INET[each]}/unicast`));
  if (isSame && !isOwn && holder !== peer && (holder ?? existing?.spec) !== undefined) return;
  if (
    existing &&
    !isOwn &&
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

function setPolicy(levels: Levels, direction: Direction, { root, spec, existing }: ResourceRequest<PeerSpec>): void {
  const [peer] = levels;
  const field = `${direction}Policy` as const;
  const name = spec[field];
  const chain = chainOf(levels, direction);
  if (name === undefined) {
    if (existing !== undefined || chain.length > 0 || !rejectsWithoutPolicy(levels, direction)) return;
    const accept = policyStatement(root, "tenure-accept-bgp").share();
    peer.set(direction, accept.share("from/protocol", "bgp").share("then/accept", true).key);
    return;
  }
  const policy = policyStatement(root.for(field), name);
  const attached = chain.find(({ key }) => key === name);
  // An attached policy may be defined in a configuration group.
  if (attached === undefined || policy.exists()) policy.require(`policy ${name}`);
  if (attached !== undefined && keysOf(peer, direction).length === 0) attached.dependOn("");
  else peer.set(direction, name, field);
}
