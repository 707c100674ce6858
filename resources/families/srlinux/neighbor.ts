/** Reads BGP sessions. A neighbor inherits from its group and then from the BGP instance. */
import { getOrCreate } from "../../../model/grouped.ts";
import type { Found, Unread, UnstatedSession } from "../../family.ts";
import { DIRECTIONS, type Direction, type PeerSpec, type RouteFilter } from "../../kinds/bgp.ts";
import { IP_VERSIONS, type IpVersion, ipAddress, ipVersionOf } from "../../kinds/fields.ts";
import { named } from "../../kinds/kind.ts";
import { common } from "../../mapping/common-value.ts";
import { type ConfigNode, EXISTING_SECRET } from "../../mapping/config-node.ts";
import { type AsRange, dynamicSessions, linkLocalPeer } from "../../mapping/dynamic-sessions.ts";
import { wantedNeighbors } from "../../mapping/neighbors.ts";
import { acceptsWholeTable, guardName } from "../../mapping/export-guard.ts";
import { plainFields, secretLeaf, textLeaf } from "../../mapping/plain-fields.ts";
import { inexpressible } from "../../mapping/unread-fields.ts";
import { foreignIn, isOpen, rulesOf } from "./export-policies.ts";
import { INSTANCE, vrfOf } from "./network.ts";
import { isEnabled } from "./values.ts";
import { isAddedGroup } from "../../kinds/bgp-group.ts";

export type Levels = readonly [peer: ConfigNode, group: ConfigNode, bgp: ConfigNode];

export interface Neighbor {
  readonly root: ConfigNode;
  readonly vrf: string | undefined;
  readonly levels: Levels;
}

export const GROUP = "tenure";
export const KEEPALIVE = "timers/keepalive-interval";
export const BFD = "failure-detection/enable-bfd";
const PASSWORD = "authentication/password";
export const PEER_FIELDS = plainFields({ description: textLeaf("description"), password: secretLeaf(PASSWORD) });

export function levelsOf(bgp: ConfigNode, peer: ConfigNode): Levels {
  return [peer, bgp.at("group", peer.value("peer-group") ?? GROUP), bgp];
}

export function readPeers(root: ConfigNode, names?: ReadonlySet<string>): (Found<PeerSpec> | Unread)[] {
  return root.entries(INSTANCE).flatMap((instance) => {
    const [bgp, vrf, foreign] = [instance.at("protocols/bgp"), vrfOf(instance), new Map<string, string[]>()];
    const foreignOf = (chain: readonly string[]): string[] =>
      getOrCreate(foreign, JSON.stringify(chain), () => foreignIn(root, vrf, chain));
    const read = (levels: Levels, peerAs?: number): Found<PeerSpec> | Unread =>
      readPeer({ root, vrf, levels }, foreignOf, peerAs);
    const dynamic = ["accept/match", "interface"].flatMap((list) =>
      bgp.entries(`dynamic-neighbors/${list}`).map((node) => ({
        ...named(node.key, vrf),
        nodes: [node],
        reason: `it stands for dynamic sessions (dynamic-neighbors/${list})`,
        sessions: () => sessionsOn(node, { bgp, vrf }, read),
      })),
    );
    const peers = wantedNeighbors(bgp.entries("neighbor"), names).map((peer) =>
      peer.key.includes("%")
        ? linkLocalPeer(named(peer.key, vrf), peer, () => read(levelsOf(bgp, peer)))
        : read(levelsOf(bgp, peer)),
    );
    return [...peers, ...dynamic];
  });
}

function sessionsOn(
  entry: ConfigNode,
  { bgp, vrf }: { readonly bgp: ConfigNode; readonly vrf: string | undefined },
  read: (levels: Levels, peerAs?: number) => Found<PeerSpec> | Unread,
): readonly UnstatedSession[] {
  const group = bgp.at("group", entry.value("peer-group") ?? "");
  if (!group.exists()) return [];
  const allowed = entry.values("allowed-peer-as").map((text): AsRange => {
    const [first = 0, last = first] = text.split("..").map(Number);
    return [first, last];
  });
  return dynamicSessions({
    entry,
    subject: named(entry.key, vrf),
    version: entry.name === "match" ? ipVersionOf(entry.key) : "ipv6",
    allowedAs: allowed.length > 0 ? allowed : undefined,
    readMember: (address, peerAs) => read([bgp.at("neighbor", address), group, bgp], peerAs),
  });
}

function readPeer(
  neighbor: Neighbor,
  foreignOf: (chain: readonly string[]) => string[],
  givenAs: number | undefined,
): Found<PeerSpec> | Unread {
  const { vrf, levels } = neighbor;
  const [peer, group, bgp] = levels;
  const number = (path: string): number | undefined => ownerOf(levels, path)?.number(path);
  const [address, peerAs, nodes] = [peer.key, givenAs ?? number("peer-as"), [peer]];
  const unread = (reason: string): Unread => ({ ...named(address, vrf), nodes, reason });
  if (peerAs === undefined) return unread("neither it nor its group has a peer AS");
  if (!addressFamily(bgp, "ipv4").supports("")) return unread("the modules have neither afi-safi nor ipv4-unicast");
  const families = activeFamilies(levels);
  const policy = (direction: Direction): string | undefined =>
    common(policyScopes(families).map((family) => common(policiesOf(neighbor, family, direction))));
  const local = ipAddress.safeParse(inherited(levels, "transport/local-address")).data;
  const [holdTime = 0, hops = 0] = [number("timers/hold-time"), number("multihop/maximum-hops")];
  const hasUsualTimers = holdTime >= 3 && [undefined, Math.floor(holdTime / 3)].includes(number(KEEPALIVE));
  const spec = {
    address,
    peerAs,
    vrf,
    group: isAddedGroup(group.key) ? undefined : group.key,
    localAs: number("local-as/as-number"),
    bfd: inherited(levels, BFD) === "true" || undefined,
    ...PEER_FIELDS.read(peer),
    enabled: isEnabled(peer) && isEnabled(group),
    localAddress: local !== undefined && ipVersionOf(local) === ipVersionOf(address) ? local : undefined,
    holdTime: hasUsualTimers ? holdTime : undefined,
    multihop: hops > 1 && inherited(levels, "multihop/admin-state") === "enable" ? hops : undefined,
    routeReflectorClient: inherited(levels, "route-reflector/client") === "true",
    addressFamilies: families.length > 0 ? families : undefined,
    importPolicy: policy("import"),
    exportPolicy: policy("export"),
  };
  const unguarded = families.filter((family) => chainOf(levels, family, "export")[0] !== guardName(vrf));
  const session = {
    localAs: localAsOf(levels),
    otherFamilies: otherFamilies(levels).flatMap((family) => filtersOf(neighbor, peerAs, family)),
    foreignProtocols: [...new Set(unguarded.flatMap((family) => foreignOf(policiesOf(neighbor, family, "export"))))],
    exportsWholeTable: () =>
      unguarded.some((family) => acceptsWholeTable(rulesOf(neighbor.root, policiesOf(neighbor, family, "export")))),
  };
  const inheritsPassword = spec.password === undefined && levels.some((each) => each.exists(PASSWORD));
  const hasKeyChain = levels.some((each) => each.exists("authentication/keychain"));
  const unreadFields = {
    ...inexpressible(spec, {
      localAddress: inherited(levels, "transport/local-address") !== undefined,
      password: hasKeyChain,
      holdTime: number("timers/hold-time") !== undefined,
      multihop: hops !== 1 && inherited(levels, "multihop/admin-state") === "enable",
    }),
    ...(spec.enabled && !isEnabled(bgp) && { enabled: "its BGP instance is disabled" }),
    ...(inheritsPassword && { password: "it is inherited" }),
    ...(holdTime >= 3 && !hasUsualTimers && { holdTime: "the keepalive interval is not a third of it" }),
  };
  return {
    spec,
    nodes,
    filters: families.flatMap((each) => filtersOf(neighbor, peerAs, each)),
    session,
    unreadFields,
    ...(inheritsPassword && !hasKeyChain && { inherited: { password: EXISTING_SECRET } }),
  };
}

/** Older releases have a list with one entry. */
function localAsOf(levels: Levels): number | undefined {
  const stated = levels.flatMap(
    (level) => level.value("local-as/as-number") ?? level.entries("local-as")[0]?.key ?? [],
  );
  return stated.length > 0 ? Number(stated[0]) : levels[2].number("autonomous-system");
}

export function acceptsByDefault(levels: Levels, peerAs: number, direction: Direction): boolean {
  return peerAs === localAsOf(levels) || levels[2].value(`ebgp-default-policy/${direction}-reject-all`) === "false";
}

export function filtersOf<Family extends string>(
  neighbor: Neighbor,
  peerAs: number,
  family: Family,
): RouteFilter<Family>[] {
  const { root, vrf, levels } = neighbor;
  return DIRECTIONS.map((direction) => {
    const accepts =
      isOpen(root, vrf, direction, common(chainOf(levels, family, direction))) ||
      acceptsByDefault(levels, peerAs, direction);
    return {
      family,
      direction,
      policies: policiesOf(neighbor, family, direction),
      otherwise: accepts ? "accept" : "reject",
    };
  });
}

export function ownerOf(levels: readonly ConfigNode[], path: string): ConfigNode | undefined {
  return levels.find((level) => level.value(path) !== undefined);
}

export function inherited(levels: readonly ConfigNode[], path: string): string | undefined {
  return ownerOf(levels, path)?.value(path);
}

/** `family` is an IP version or the device's name of another family. Older releases have a container for each. */
export function addressFamily(parent: ConfigNode, family: string): ConfigNode {
  const [level, name] = [parent.for("addressFamilies"), /^ipv[46]$/u.test(family) ? `${family}-unicast` : family];
  return level.supports("afi-safi") ? level.at("afi-safi", name) : level.at(name);
}

/** `levels` ends with the BGP instance, whose default applies. */
export function isActive(levels: readonly ConfigNode[], family: string): boolean {
  const entries = levels.map((level) => addressFamily(level, family));
  return (inherited(entries, "admin-state") ?? entries.at(-1)?.effective("admin-state")) === "enable";
}

export function activeFamilies(levels: readonly ConfigNode[]): IpVersion[] {
  return IP_VERSIONS.filter((version) => isActive(levels, version));
}

/** The active families besides IPv4 and IPv6 unicast. */
export function otherFamilies(levels: readonly ConfigNode[]): string[] {
  const names = levels.flatMap((level) =>
    level.supports("afi-safi") ? level.entries("afi-safi").map(({ key }) => key.replace(/^.*:/u, "")) : ["evpn"],
  );
  return [...new Set(names)].filter((name) => !/^ipv[46]-unicast$/u.test(name) && isActive(levels, name));
}

/** A peer without an IP family, such as an EVPN peer, still has the policies of the session. */
export function policyScopes(families: readonly IpVersion[]): readonly (IpVersion | undefined)[] {
  return families.length > 0 ? families : [undefined];
}

/** Older releases take one policy, newer ones a list. */
export function policiesAt(level: ConfigNode, direction: Direction): string[] {
  const single = level.value(`${direction}-policy`);
  return single === undefined ? level.entries(`${direction}-policy`).map(({ key }) => key) : [single];
}

/** The most specific level that has policies. They replace those of the others. */
export function policyOwner(levels: Levels, family: string | undefined, direction: Direction): ConfigNode {
  const candidates = levels.flatMap((level) =>
    family === undefined ? [level] : [addressFamily(level, family), level],
  );
  return candidates.find((level) => policiesAt(level, direction).length > 0) ?? levels[2];
}

export function chainOf(levels: Levels, family: string | undefined, direction: Direction): string[] {
  return policiesAt(policyOwner(levels, family, direction), direction);
}

/** Without the policies that the mappings add, which filter no BGP route. */
export function policiesOf(
  { root, vrf, levels }: Neighbor,
  family: string | undefined,
  direction: Direction,
): string[] {
  const chain = chainOf(levels, family, direction);
  return isOpen(root, vrf, direction, common(chain)) ? [] : chain.filter((name) => name !== guardName(vrf));
}
