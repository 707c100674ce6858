/** The BGP sessions of a router, with the settings in effect. */
import type { Found, ReadRequest, Unread, UnstatedSession } from "../../family.ts";
import type { Direction, PeerDocument } from "../../kinds/bgp.ts";
import { IP_VERSIONS, ipVersionOf } from "../../kinds/fields.ts";
import { named } from "../../kinds/kind.ts";
import { plainAddress, plainPrefix } from "../../kinds/notation.ts";
import { common } from "../../mapping/common-value.ts";
import { type ConfigNode, EXISTING_SECRET } from "../../mapping/config-node.ts";
import { wantedNeighbors } from "../../mapping/neighbors.ts";
import { inexpressible } from "../../mapping/unread-fields.ts";
import { BLOCKS, type Instance, blocksOf, instancesOf, unreadViews } from "./instances.ts";
import { linesIn } from "./lines.ts";
import { RANGES } from "./members.ts";
import {
  CLIENT,
  type Neighbor,
  activeFamilies,
  asNumberOf,
  configuredFields,
  entriesOf,
  familyChain,
  filtersOf,
  firstIn,
  isActive,
  isExternal,
  isGroup,
  isShutDown,
  isUnnumbered,
  neighborOf,
  remoteAsOf,
  routeMapOf,
  sessionChain,
  sessionFields,
} from "./neighbor.ts";

type Peer = Found<PeerDocument>;

const UNSPECIFIED = { ipv4: "0.0.0.0", ipv6: "::" } as const;
const DYNAMIC = "the peer is dynamic";

export function readPeers({ root, names }: ReadRequest): (Peer | Unread)[] {
  const peers = instancesOf(root).flatMap((instance) => [
    ...wantedNeighbors(instance.node.entries("neighbor"), names)
      .filter((entry) => !isGroup(entry) && linesIn(entry).length > 0)
      .map((entry) => readEntry(instance, entry)),
    ...instance.node.entries(RANGES).map((range) => readRange(instance, range)),
  ]);
  return [...peers, ...unreadViews(root)];
}

function readEntry(instance: Instance, entry: ConfigNode): Peer | Unread {
  const neighbor = neighborOf(instance, entry.key);
  const subject = named(plainAddress(entry.key), instance.vrf);
  const nodes = entriesOf(neighbor);
  const ownAs = remoteAsOf(entry);
  if (firstIn(sessionChain(neighbor), remoteAsOf) === undefined)
    return { ...subject, nodes, reason: "it has no remote AS" };
  if (isUnnumbered(entry)) {
    const session = (): UnstatedSession => dynamicSession(readPeer(neighbor, UNSPECIFIED.ipv6), subject, nodes);
    // Its lines in the address families belong to the BGPDynamicPeer alone.
    const own = neighbor.group === undefined ? nodes : [entry];
    return { ...subject, nodes: own, reason: "it is unnumbered", sessions: () => [session()] };
  }
  const peer = readPeer(neighbor, subject.name);
  if (ownAs === undefined || asNumberOf(instance, ownAs) !== undefined) return peer;
  const session: UnstatedSession = { ...peer, subject, isDynamic: false, staysUnread: true };
  return { ...subject, nodes, reason: `it has remote-as ${ownAs}`, sessions: () => [session] };
}

function readRange(instance: Instance, range: ConfigNode): Unread {
  const [prefix = "", group] = range.keys;
  const subject = named(plainPrefix(prefix), instance.vrf);
  const address = UNSPECIFIED[ipVersionOf(prefix)];
  const session = (): UnstatedSession =>
    dynamicSession(readPeer({ instance, name: address, group }, address), subject, [range]);
  const reason = "it stands for dynamic sessions (bgp listen range)";
  return { ...subject, nodes: [range], reason, sessions: () => [session()] };
}

function dynamicSession(peer: Peer, subject: UnstatedSession["subject"], nodes: Peer["nodes"]): UnstatedSession {
  const unreadFields = { ...peer.unreadFields, address: DYNAMIC };
  return { ...peer, subject, nodes, isDynamic: true, staysUnread: true, unreadFields };
}

function readPeer(neighbor: Neighbor, address: string): Peer {
  const { instance, group } = neighbor;
  const chain = sessionChain(neighbor);
  const [entry] = chain;
  const active = activeFamilies(neighbor);
  const versions = IP_VERSIONS.filter((version) => active.includes(version));
  const clients = active.map((family) => familyChain(neighbor, BLOCKS[family]).some((each) => each.exists(CLIENT)));
  const policy = (direction: Direction): string | undefined =>
    common(versions.map((each) => firstIn(familyChain(neighbor, BLOCKS[each]), (one) => routeMapOf(one, direction))));
  const spec = {
    address,
    group,
    vrf: instance.vrf,
    description: entry.value("description"),
    enabled: !chain.some(isShutDown),
    ...sessionFields(neighbor),
    password: entry.secret("password"),
    routeReflectorClient: common(clients),
    addressFamilies: versions.length === 0 ? undefined : versions,
    importPolicy: policy("import"),
    exportPolicy: policy("export"),
  };
  const inheritsPassword = spec.password === undefined && chain.some((each) => each.exists("password"));
  return {
    spec,
    nodes: entriesOf(neighbor),
    filters: versions.flatMap((version) => filtersOf(neighbor, version, BLOCKS[version])),
    session: {
      localAs: spec.localAs ?? instance.asn,
      isExternal: isExternal(neighbor),
      otherFamilies: otherBlocks(neighbor).flatMap((block) => filtersOf(neighbor, block, block)),
    },
    ...(inheritsPassword && { inherited: { password: EXISTING_SECRET } }),
    unreadFields: {
      ...inexpressible(spec, { ...configuredFields(neighbor), routeReflectorClient: clients.includes(true) }),
      ...(isExternal(neighbor) === undefined && { external: "the peer has remote-as auto" }),
      ...(inheritsPassword && { password: "it is inherited" }),
    },
  };
}

function otherBlocks(neighbor: Neighbor): string[] {
  const others = blocksOf(neighbor.instance).filter((block) => block !== BLOCKS.ipv4 && block !== BLOCKS.ipv6);
  return others.filter((block) => isActive(neighbor, block));
}
