/** Reads BGP neighbors, with the settings that they inherit from peer groups and templates. */
import type { Found, Unread, UnstatedSession } from "../../family.ts";
import {
  type AddressFamily,
  DIRECTIONS,
  type Direction,
  NESTED_TEMPLATES,
  type PeerSpec,
  type RouteFilter,
} from "../../kinds/bgp.ts";
import { IP_VERSIONS, type IpVersion, ipAddress, ipVersionOf } from "../../kinds/fields.ts";
import { named } from "../../kinds/kind.ts";
import { asPlain, plainAddress } from "../../kinds/notation.ts";
import { type ConfigNode, EXISTING_SECRET } from "../../mapping/config-node.ts";
import { dynamicSessions, linkLocalPeer } from "../../mapping/dynamic-sessions.ts";
import { wantedNeighbors } from "../../mapping/neighbors.ts";
import { peerSubject } from "../../status.ts";
import { chosenInterface, native, sourceAddressOf } from "./native.ts";
import { common } from "../../mapping/common-value.ts";
import { inexpressible } from "../../mapping/unread-fields.ts";
import { VPN_NAMES, addressFamily, isActiveByDefault, unreadScopes, vrfsOf } from "./kinds/bgp.ts";
import { keyWith } from "../../mapping/policy-fields.ts";

/** A global neighbor has one entry for the session and one in each address family. A VRF neighbor has only the latter. */
export interface Neighbor {
  readonly bgp: ConfigNode;
  readonly address: string;
  readonly vrf: string | undefined;
  /** The one that a put or a listen range gives it. */
  readonly group?: string | undefined;
  /** It has no entries, so its group activates its address families. */
  readonly isDynamic?: true;
}

/** An entry, then those that it inherits from. */
export type Chain = readonly [own: ConfigNode, ...inherited: ConfigNode[]];

export const INOUT = { import: "in", export: "out" } as const;
export const GROUP = "peer-group/peer-group-name";
/** IOS-XE nests no more session templates. */
const TEMPLATE_DEPTH = 8;

function entryIn(parent: ConfigNode, address: string): ConfigNode {
  const plain = parent.for("address").at("neighbor", address);
  if (plain.exists() || ipVersionOf(address) === "ipv4") return plain;
  return parent.for("address").at("neighbor", parent.spelledKey("neighbor", address, plainAddress));
}

export function familyEntryOf({ bgp, address, vrf }: Neighbor, version: AddressFamily): ConfigNode {
  return entryIn(addressFamily(bgp, version, vrf), address);
}

/** The entries for the session that exist or that these address families need. */
export function sessionEntries(neighbor: Neighbor, versions: readonly IpVersion[] = []): ConfigNode[] {
  if (neighbor.vrf === undefined) return [entryIn(neighbor.bgp, neighbor.address)];
  return IP_VERSIONS.filter((each) => versions.includes(each) || familyEntryOf(neighbor, each).exists()).map((each) =>
    familyEntryOf(neighbor, each),
  );
}

/** Older releases keep peer groups in the list of neighbors. */
export function groupsIn(parents: readonly ConfigNode[], name: string | undefined): ConfigNode[] {
  if (name === undefined) return [];
  return parents
    .flatMap((parent) => [parent.at("peer-group/neighbor", name), parent.at("neighbor", name)])
    .filter((group) => group.exists());
}

export function sessionChain({ bgp, vrf, group }: Neighbor, entry: ConfigNode): Chain {
  const parents = vrf === undefined ? [] : IP_VERSIONS.map((version) => addressFamily(bgp, version, vrf));
  const inherited = groupsIn([...parents, bgp], group ?? entry.value(GROUP));
  let template = entry.value("inherit/peer-session");
  for (let depth = 0; template !== undefined && depth < TEMPLATE_DEPTH; depth++) {
    const node = bgp.at("template/peer-session", template);
    inherited.push(node);
    template = node.value("inherit/peer-session");
  }
  return [entry, ...inherited];
}

export function familyChain(neighbor: Neighbor, version: AddressFamily): Chain {
  return chainIn(neighbor, addressFamily(neighbor.bgp, version, neighbor.vrf));
}

function chainIn(neighbor: Neighbor, family: ConfigNode): Chain {
  const entry = entryIn(family, neighbor.address);
  const group = neighbor.group ?? sessionEntries(neighbor)[0]?.value(GROUP);
  const template = entry.value("inherit/peer-policy");
  const templates = template === undefined ? [] : [neighbor.bgp.at("template/peer-policy", template)];
  return [entry, ...groupsIn([family], group), ...templates];
}

/** The containers, such as `vpnv4-unicast`, of the configured families besides IPv4 and IPv6 unicast. */
export function otherFamilies(bgp: ConfigNode, vrf: string | undefined): ConfigNode[] {
  const entries = bgp.at(`address-family/${vrf === undefined ? "no-vrf" : "with-vrf"}`).children();
  return entries
    .flatMap((entry) => (vrf === undefined ? entry : entry.at("vrf", vrf)).children())
    .filter((family) => family.supports("neighbor") && !/^ipv[46]-unicast$/u.test(family.name));
}

export function entriesIn(families: readonly ConfigNode[], address: string): ConfigNode[] {
  return families.map((family) => entryIn(family, address)).filter((entry) => entry.exists());
}

export function activeFamilies(neighbor: Neighbor): IpVersion[] {
  return IP_VERSIONS.filter((version) => {
    const chain = familyChain(neighbor, version);
    if (hasEntry(neighbor, chain)) return isActivated(chain);
    return isActiveByDefault(neighbor.bgp, version, neighbor.vrf);
  });
}

function hasEntry({ isDynamic }: Neighbor, chain: Chain): boolean {
  return isDynamic ? chain.length > 1 : chain[0].exists();
}

function isActivated(chain: Chain): boolean {
  return chain.some((each) => each.exists("activate"));
}

export function firstIn<Value>(
  chain: readonly ConfigNode[],
  read: (node: ConfigNode) => Value | undefined,
): Value | undefined {
  return chain.map(read).find((value) => value !== undefined);
}

export function routeMapOf(node: ConfigNode, direction: Direction): string | undefined {
  const inout = INOUT[direction];
  const byName = node.entries("route-map").find((each) => each.exists(inout));
  return byName?.key ?? node.at("route-map1|route-map", inout).value("route-map-name");
}

export function multihopOf(node: ConfigNode): number | undefined {
  return node.number("ebgp-multihop/max-hop") ?? (node.exists("ebgp-multihop") ? 255 : undefined);
}

export function updateSourceOf(node: ConfigNode): string | undefined {
  return chosenInterface(node.at("update-source"));
}

export function readPeers(root: ConfigNode, names?: ReadonlySet<string>): (Found<PeerSpec> | Unread)[] {
  return native(root)
    .entries("router/bgp")
    .flatMap((bgp) => [
      ...vrfsOf(bgp).flatMap((vrf) => readPeersIn(root, bgp, vrf, names)),
      ...bgp.entries("bgp/listen/range").map((node) => ({
        name: node.key,
        nodes: [node],
        reason: "it stands for dynamic sessions (bgp listen range)",
        sessions: () => sessionsOn(node, root, bgp),
      })),
      ...unreadScopes(bgp),
    ]);
}

function sessionsOn(range: ConfigNode, root: ConfigNode, bgp: ConfigNode): readonly UnstatedSession[] {
  const [prefix = "", group] = range.keys;
  if (groupsIn([bgp], group).some((each) => each.children().some(({ name }) => name === "alternate-as"))) return [];
  return dynamicSessions({
    entry: range,
    subject: named(prefix),
    version: ipVersionOf(prefix),
    readMember: (address) =>
      readPeer(root, { bgp, address, vrf: undefined, group, isDynamic: true }, otherFamilies(bgp, undefined)),
  });
}

function readPeersIn(
  root: ConfigNode,
  bgp: ConfigNode,
  vrf: string | undefined,
  names?: ReadonlySet<string>,
): (Found<PeerSpec> | Unread)[] {
  const others = otherFamilies(bgp, vrf);
  const parents = vrf === undefined ? [bgp] : [...IP_VERSIONS.map((each) => addressFamily(bgp, each, vrf)), ...others];
  const entries = new Map(
    parents
      .flatMap((parent) => wantedNeighbors(parent.entries("neighbor"), names))
      .map((each) => [plainAddress(each.key), each]),
  );
  return [...entries].flatMap(([address, entry]) => {
    const read = (): Found<PeerSpec> | Unread => readPeer(root, { bgp, address, vrf }, others);
    if (ipAddress.safeParse(address).success) return read();
    // Any other name is that of a peer group in an older release.
    return address.includes("%") ? linkLocalPeer(named(address, vrf), entry, read) : [];
  });
}

function readPeer(root: ConfigNode, neighbor: Neighbor, others: readonly ConfigNode[]): Found<PeerSpec> | Unread {
  const { bgp, address, vrf } = neighbor;
  const entries = sessionEntries(neighbor);
  const unicast = vrf === undefined ? IP_VERSIONS.map((version) => addressFamily(bgp, version, vrf)) : [];
  const nodes = [...entries, ...entriesIn([...unicast, ...others], address)];
  const sessions = entries.map((entry) => sessionChain(neighbor, entry));
  const session = <Value>(read: (node: ConfigNode) => Value | undefined): Value | undefined =>
    common(sessions.map((chain) => firstIn(chain, read)));
  const peerAs = session((node) => asPlain(node.value("remote-as")));
  if (peerAs === undefined) return { ...peerSubject(address, vrf), nodes, reason: "it has no remote AS" };
  const versions = activeFamilies(neighbor);
  const chains = versions.map((version) => familyChain(neighbor, version));
  const active = others
    .map((family) => ({ name: family.name, chain: chainIn(neighbor, family) }))
    .filter(({ chain }) => hasEntry(neighbor, chain) && isActivated(chain));
  const vpnChains = active.flatMap(({ name, chain }) => (keyWith(VPN_NAMES, name) ? [chain] : []));
  const policy = (direction: Direction): string | undefined =>
    common(chains.map((chain) => firstIn(chain, (node) => routeMapOf(node, direction))));
  const atLeast = (min: number, value = 0): number | undefined => (value >= min ? value : undefined);
  const spec = {
    address,
    peerAs,
    vrf,
    group: neighbor.group ?? common(entries.map((entry) => entry.value(GROUP))),
    localAs: session((node) => asPlain(node.value("local-as/as-no"))),
    bfd: session((node) => node.exists("fall-over/bfd") || undefined),
    description: common(entries.map((entry) => entry.value("description"))),
    enabled: common(sessions.map((chain) => !chain.some((node) => node.exists("shutdown")))),
    localAddress: sourceAddressOf(root, session(updateSourceOf), ipVersionOf(address)),
    password: common(entries.map((entry) => entry.secret("password/text"))),
    holdTime: atLeast(
      3,
      session((node) => node.number("timers/holdtime")),
    ),
    multihop: atLeast(2, session(multihopOf)),
    routeReflectorClient: common(
      [...chains, ...vpnChains].map((chain) => chain.some((node) => node.exists("route-reflector-client"))),
    ),
    addressFamilies: versions.length === 0 ? undefined : versions,
    importPolicy: policy("import"),
    exportPolicy: policy("export"),
  };

  return {
    spec,
    nodes,
    filters: versions.flatMap((version) => filtersOf(neighbor, version)),
    session: {
      localAs: spec.localAs ?? asPlain(bgp.key),
      otherFamilies: active.flatMap(({ name, chain }) => filtersIn(neighbor, chain, name)),
      ...(neighbor.isDynamic && { possibleFamilies: possibleFamilies(neighbor, others) }),
    },
    ...(spec.password === undefined && sessions.every(hasPassword) && { inherited: { password: EXISTING_SECRET } }),
    unreadFields: unreadOf(spec, bgp, sessions.flat(), [...chains, ...active.map(({ chain }) => chain)].flat()),
  };
}

function hasPassword(chain: Chain): boolean {
  return chain.some((node) => node.exists("password")) && !chain.some((node) => node.exists("ao"));
}

/** A device does not always show `activate` for a group, so any family in which the group has settings may be active. */
function possibleFamilies(neighbor: Neighbor, others: readonly ConfigNode[]): RouteFilter<string>[] {
  const chains = [
    ...IP_VERSIONS.map((name) => ({ name, chain: familyChain(neighbor, name) })),
    ...others.map((family) => ({ name: family.name, chain: chainIn(neighbor, family) })),
  ];
  return chains
    .filter(({ chain }) => hasEntry(neighbor, chain) && !isActivated(chain))
    .flatMap(({ name, chain }) => filtersIn(neighbor, chain, name));
}

/** A policy template may inherit from others, which are not read. */
function hasNestedTemplates(node: ConfigNode): boolean {
  return node.entries("inherit/peer-policy/template").length > 0;
}

/** `sessions` and `families` have the neighbor's entries, and those that it inherits from. */
function unreadOf(
  spec: PeerSpec,
  bgp: ConfigNode,
  sessions: readonly ConfigNode[],
  families: readonly ConfigNode[],
): Found["unreadFields"] {
  const has = (path: string): boolean => sessions.some((node) => node.exists(path));
  const isClient = families.some((node) => node.exists("route-reflector-client"));
  return {
    ...inexpressible(spec, {
      enabled: true,
      localAddress: has("update-source"),
      password: has("ao"),
      holdTime: has("timers/holdtime") || bgp.exists("timers/bgp/holdtime"),
      multihop: sessions.some((node) => (multihopOf(node) ?? node.number("ttl-security/hops") ?? 1) > 1),
    }),
    ...(spec.password === undefined && has("password") && { password: "it is inherited" }),
    ...(!isClient && families.some(hasNestedTemplates) && { routeReflectorClient: NESTED_TEMPLATES }),
    ...(isClient &&
      spec.routeReflectorClient !== true && { routeReflectorClient: "it is set only in some address families" }),
  };
}

export function filtersOf<Family extends AddressFamily>(neighbor: Neighbor, family: Family): RouteFilter<Family>[] {
  return filtersIn(neighbor, familyChain(neighbor, family), family);
}

function filtersIn<Family extends string>(neighbor: Neighbor, chain: Chain, family: Family): RouteFilter<Family>[] {
  return DIRECTIONS.map((direction) => {
    const policy = firstIn(chain, (node) => routeMapOf(node, direction));
    if (policy !== undefined) return { family, direction, policies: [policy], otherwise: "reject" };
    if (chain.some(hasNestedTemplates))
      return { family, direction, policies: [], otherwise: "unknown", mayInherit: true };
    const hasOtherFilter = chain.some((node) =>
      ["prefix-list", "filter-list1|filter-list", "distribute-list"].some((list) =>
        node.entries(list).some((each) => each.keys.includes(INOUT[direction]) || each.exists(INOUT[direction])),
      ),
    );
    return { family, direction, policies: [], otherwise: hasOtherFilter ? "unknown" : withoutPolicy(neighbor) };
  });
}

/** RFC 8212, which IOS-XE follows only on request. */
function withoutPolicy(neighbor: Neighbor): RouteFilter["otherwise"] {
  const { bgp } = neighbor;
  if (!bgp.exists("bgp/safe-ebgp-policy")) return "accept";
  const sessions = sessionEntries(neighbor).map((entry) => sessionChain(neighbor, entry));
  const asAt = (path: string): number | undefined =>
    common(sessions.map((chain) => firstIn(chain, (node) => asPlain(node.value(path)))));
  const peerAs = asAt("remote-as");
  if (peerAs === undefined) return "unknown";
  if (peerAs === (asAt("local-as/as-no") ?? asPlain(bgp.key))) return "accept";
  return bgp.exists("bgp/confederation") ? "unknown" : "reject";
}
