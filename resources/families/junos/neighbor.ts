/** Reads BGP sessions. A statement of the neighbor replaces that of its group, which replaces that of the protocol. */
import { getOrCreate } from "../../../model/grouped.ts";
import type { Unread, UnstatedSession } from "../../family.ts";
import { DIRECTIONS, type Direction, type PeerSpec, type RouteFilter, peerKind } from "../../kinds/bgp.ts";
import { IP_VERSIONS, type IpVersion, ipVersionOf } from "../../kinds/fields.ts";
import { named } from "../../kinds/kind.ts";
import { asPlain, plainAddress } from "../../kinds/notation.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { dynamicSessions } from "../../mapping/dynamic-sessions.ts";
import { wantedNeighbors } from "../../mapping/neighbors.ts";
import { acceptsWholeTable, guardName } from "../../mapping/export-guard.ts";
import { inexpressible } from "../../mapping/unread-fields.ts";
import { peerSubject } from "../../status.ts";
import { foreignIn, rulesOf, userPolicies } from "./export-policies.ts";
import { SESSION_STATEMENTS, inheritedSession, withoutFields } from "./inherited-fields.ts";
import { AS_NUMBER, instanceLeaf, unreadInstances } from "./kinds/bgp.ts";
import { instancesOf } from "./network.ts";
import { type Read, described, inGroups, inheritedFrom, isExpression } from "./reading.ts";
import { INET } from "./switchport.ts";
import { isAddedGroup } from "../../kinds/bgp-group.ts";

export type Levels = readonly [neighbor: ConfigNode, group: ConfigNode, bgp: ConfigNode];

interface Process {
  readonly root: ConfigNode;
  readonly vrf: string | undefined;
  readonly asn: string | undefined;
  /** By export chain. */
  readonly foreign: Map<string, readonly string[]>;
}

/** A session that inherits one of these from a configuration group is not read. */
export const STATEMENTS = [
  ...DIRECTIONS,
  ...["type", "peer-as", "local-as", "family", "shutdown", "disable", "cluster", "defaults"],
];

export function readPeers(root: ConfigNode, names?: ReadonlySet<string>): Read<PeerSpec>[] {
  const peers = instancesOf(root).flatMap(({ node, vrf }) => {
    const bgp = node.at("protocols/bgp");
    const inheritsAs = !node.exists(AS_NUMBER) && inheritedFrom(root, node, [AS_NUMBER]) !== undefined;
    const asn = inheritsAs ? undefined : instanceLeaf(root, node, AS_NUMBER).value("");
    const process = { root, vrf, asn, foreign: new Map() };
    const groups = bgp.entries("group");
    const inherited = inGroups(root, bgp).flatMap((each) => each.entries("group"));
    return [
      ...groups.flatMap((group) =>
        wantedNeighbors(group.entries("neighbor"), names).map((peer) => readPeer(process, [peer, group, bgp])),
      ),
      ...groups.flatMap((group) => dynamicPeers(group, vrf, (entry) => sessionsOn(entry, process, [group, bgp]))),
      ...inherited.flatMap((group) => dynamicPeers(group, vrf, () => [])),
      ...inherited.flatMap((group) => inheritedPeers(group, groups, vrf)),
    ];
  });
  return [...peers, ...unreadInstances(root)];
}

function dynamicPeers(
  group: ConfigNode,
  vrf: string | undefined,
  sessionsOf: (entry: ConfigNode) => readonly UnstatedSession[],
): Unread[] {
  return dynamicEntries(group).map((node) => ({
    ...named(node.key, vrf),
    nodes: [node],
    reason: `it stands for dynamic sessions (${node.name} in group ${group.key})`,
    sessions: () => sessionsOf(node),
  }));
}

function sessionsOn(
  entry: ConfigNode,
  process: Process,
  [group, bgp]: readonly [group: ConfigNode, bgp: ConfigNode],
): readonly UnstatedSession[] {
  const holder = group.entries("dynamic-neighbor").find(({ text }) => entry.text.startsWith(`${text}/`));
  const hasSettings = holder?.children().some(({ name }) => !/^(?:name|allow|peer-auto-discovery)$/u.test(name));
  if (hasSettings === true || entry.exists("disable") || entry.key === "all") return [];
  const hasOneAs = nearest([group, bgp], "peer-as") !== undefined && !group.exists("peer-as-list");
  return dynamicSessions({
    entry,
    subject: named(entry.key, process.vrf),
    version: entry.name === "allow" ? ipVersionOf(entry.key) : "ipv6",
    allowedAs: group.value("type") === "internal" || hasOneAs ? undefined : "external",
    readMember: (address, peerAs) => readPeer(process, [group.at("neighbor", address), group, bgp], peerAs),
  });
}

/** The prefixes and interfaces on which a group accepts sessions. */
export function dynamicEntries(group: ConfigNode): ConfigNode[] {
  return [group, ...group.entries("dynamic-neighbor")].flatMap((each) => [
    ...each.entries("allow"),
    ...each.entries("peer-auto-discovery/interface"),
  ]);
}

/** The neighbors that exist only in a configuration group. */
function inheritedPeers(group: ConfigNode, own: readonly ConfigNode[], vrf: string | undefined): Unread[] {
  return group
    .entries("neighbor")
    .filter(({ key }) => !key.startsWith("<") && !own.some((each) => each.at("neighbor", key).exists()))
    .map((node) => ({ ...peerSubject(node.key, vrf), nodes: [node], reason: "it comes from apply-groups" }));
}

export function nearest(levels: readonly ConfigNode[], path: string): ConfigNode | undefined {
  return levels.find((level) => level.exists(path));
}

function valueOf(levels: Levels, path: string): string | undefined {
  return nearest(levels, path)?.value(path);
}

export function isDown(level: ConfigNode): boolean {
  return level.exists("shutdown") || level.exists("disable");
}

export function isInternal([, group]: Levels): boolean {
  return group.value("type") === "internal";
}

export function chainOf(levels: readonly ConfigNode[], direction: Direction): ConfigNode[] {
  return levels.map((level) => level.entries(direction)).find((chain) => chain.length > 0) ?? [];
}

export function namesOf(levels: readonly ConfigNode[], direction: Direction): string[] {
  return chainOf(levels, direction).map(({ key }) => key);
}

/** Without a `family` statement, a session has the family of its address. */
export function familiesOf(levels: Levels): IpVersion[] {
  const family = nearest(levels, "family")?.at("family");
  if (family === undefined) return [ipVersionOf(levels[0].key)];
  return IP_VERSIONS.filter((each) => family.exists(`${INET[each]}/unicast`) || family.exists(`${INET[each]}/any`));
}

function otherFamiliesOf(levels: Levels): string[] {
  return (nearest(levels, "family")?.at("family").children() ?? []).flatMap((family) => {
    if (family.name.startsWith("apply-")) return [];
    if (!/^inet6?$/u.test(family.name)) return family.name;
    return family
      .children()
      .flatMap(({ name }) => (/^(?:unicast$|any$|apply-)/u.test(name) ? [] : `${family.name}-${name}`));
  });
}

/** RFC 8212, which Junos follows only on request. */
export function rejectsWithoutPolicy(levels: Levels, direction: Direction): boolean {
  return noPolicySetting(levels, direction)?.startsWith("reject") === true && !isInternal(levels);
}

function noPolicySetting(levels: Levels, direction: Direction): string | undefined {
  return valueOf(levels, `defaults/ebgp/no-policy/${direction === "import" ? "receive" : "advertise"}`);
}

/** Only `reject-always` is known to apply beyond IPv4 and IPv6 unicast. */
function inOtherFamily(levels: Levels, family: string, filter: Omit<RouteFilter, "family">): RouteFilter<string> {
  const isUnsure = filter.otherwise === "reject" && noPolicySetting(levels, filter.direction) === "reject";
  return { family, ...filter, ...(isUnsure && { otherwise: "unknown" }) };
}

function filterOf(levels: Levels, vrf: string | undefined, direction: Direction): Omit<RouteFilter, "family"> {
  const chain = namesOf(levels, direction);
  const policies = userPolicies(chain, vrf);
  if (policies.some(isExpression)) return { direction, policies, otherwise: "unknown", hasExpression: true };
  const rejects = chain.length === 0 && rejectsWithoutPolicy(levels, direction);
  return { direction, policies, otherwise: rejects ? "reject" : "accept" };
}

function readPeer({ root, vrf, asn, foreign }: Process, levels: Levels, peerAs?: number): Read<PeerSpec> {
  const [peer] = levels;
  const address = plainAddress(peer.key);
  const families = familiesOf(levels);
  const [imported, exported] = [filterOf(levels, vrf, "import"), filterOf(levels, vrf, "export")];
  const single = ({ policies }: typeof imported): string | undefined =>
    policies.length === 1 ? policies[0] : undefined;
  const atLeast = (least: number, value = 0): number | undefined => (value >= least ? value : undefined);
  const localAs = valueOf(levels, "local-as/as-number") ?? asn;
  const obstacle = levels.map((level) => inheritedFrom(root, level, STATEMENTS)).find((each) => each !== undefined);
  const isClient = nearest(isInternal(levels) ? levels : [peer], "cluster") !== undefined;
  const read = described(
    peerKind,
    { subject: peerSubject(address, vrf), nodes: [peer, ...inheritedNodes(levels)], obstacle },
    {
      address,
      peerAs: peerAs ?? asPlain(isInternal(levels) ? (peer.value("peer-as") ?? localAs) : valueOf(levels, "peer-as")),
      vrf,
      group: isAddedGroup(levels[1].key) ? undefined : levels[1].key,
      localAs: asPlain(valueOf(levels, "local-as/as-number")),
      bfd: nearest(levels, "bfd-liveness-detection") && true,
      description: peer.value("description"),
      enabled: !levels.some(isDown),
      localAddress: valueOf(levels, "local-address"),
      password: nearest(levels, "authentication-key")?.secret("authentication-key"),
      holdTime: atLeast(3, nearest(levels, "hold-time")?.number("hold-time")),
      multihop: atLeast(2, nearest(levels, "multihop")?.number("multihop/ttl")),
      routeReflectorClient: isInternal(levels) || isClient ? isClient : undefined,
      addressFamilies: families.length > 0 ? families : undefined,
      importPolicy: single(imported),
      exportPolicy: single(exported),
    },
  );
  if ("reason" in read) return read;
  const isContained = families.length === 0 || namesOf(levels, "export")[0] === guardName(vrf);
  const chain = isContained ? [] : exported.policies;
  const otherFamilies = otherFamiliesOf(levels);
  const inherited = inheritedSession(root, levels);
  const unread = inexpressible(read.spec, {
    password: nearest(levels, "authentication-key-chain") !== undefined,
    holdTime: nearest(levels, "hold-time") !== undefined,
    multihop: nearest(levels, "multihop")?.exists("multihop/ttl") === false,
  });
  return {
    ...read,
    spec: withoutFields(read.spec, inherited),
    unreadFields: { ...unread, ...inherited },
    filters: families.flatMap((family) => [imported, exported].map((each) => ({ family, ...each }))),
    session: {
      localAs: asPlain(localAs),
      otherFamilies: otherFamilies.flatMap((family) =>
        [imported, exported].map((each) => inOtherFamily(levels, family, each)),
      ),
      foreignProtocols: getOrCreate(foreign, JSON.stringify(chain), () => foreignIn(root, vrf, chain)),
      exportsWholeTable: () => acceptsWholeTable(rulesOf(root, chain)),
    },
  };
}

/** The statements of the group and the protocol that apply to the neighbor. */
function inheritedNodes(levels: Levels): ConfigNode[] {
  const depth = levels[0].path.length;
  return [
    ...[...STATEMENTS, ...Object.values(SESSION_STATEMENTS)].flatMap((path) => nearest(levels, path)?.at(path) ?? []),
    ...DIRECTIONS.flatMap((direction) => chainOf(levels, direction)),
  ].filter(({ path }) => path.length <= depth);
}
