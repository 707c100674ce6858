/**
 * Derives links from shared subnets, cables and BGP peers. Networks reuse addresses, so an ambiguous link is none.
 *
 *   r1 e1 10.0.0.1/30, r2 e1 10.0.0.2/30                        a link
 *   the same, and r3 e1 10.0.0.2/30                             no link: r1 may face r2 or r3
 *   r1 and r2 have both addresses in VRF red, and again in blue  two links: the names of the VRFs pair them
 */
import { appendTo, getOrCreate, groupBy } from "../../model/grouped.ts";
import { canonicalPrefix } from "../../model/values/canonical-address.ts";
import { withoutLength } from "../../plan/cli/access/session-route.ts";
import { searchKey } from "./address-search.ts";
import { type CabledPort, cabledPorts } from "./cabled-ports.ts";
import type { Cable } from "./cables.ts";
import type { LinkedDevice, PeerFacts, PortFacts } from "./facts.ts";

export { type LinkedDevice, withoutLength };

export interface LinkEnd extends Omit<LinkedDevice, "facts"> {
  /** Of a session: the port that has its local address, which may be a loopback. */
  readonly port: PortFacts;
  /** ADDRESS/LENGTH. Those of the port that the link uses. */
  readonly addresses: readonly string[];
  /** Only of a session: this end's entry for the other. */
  readonly peer?: PeerFacts;
}

export interface Link {
  /** `subnet`: two ports that share subnets. `cable`: two others. `bgp`: a session that both ends configure. */
  readonly kind: "subnet" | "cable" | "bgp";
  readonly near: LinkEnd;
  readonly far: LinkEnd;
  /** LLDP shows that the two ports are connected. */
  readonly isSeen?: boolean;
}

interface Holder extends LinkEnd {
  readonly addresses: readonly [string];
  /** The address without its length. */
  readonly host: string;
  readonly subnet: string;
  readonly hidesVrfs: boolean;
}

type PortAddress = Readonly<Record<"address" | "host" | "subnet", string>>;

/** The facts of a neighbor serve many plans. */
const ADDRESSES = new WeakMap<PortFacts, readonly PortAddress[]>();

interface Pair {
  readonly near: Holder;
  readonly far: Holder;
}

/**
 * The links of the devices with the ids `own`. One between two of them appears twice, once from each end. `devices` and
 * `crowded` must cover their `nearbyDevices`, and `devices` also the ends of `cables`.
 */
export function findLinks(
  own: ReadonlySet<string>,
  devices: readonly LinkedDevice[],
  crowded: ReadonlySet<string> = new Set(),
  cables: readonly Cable[] = [],
): readonly Link[] {
  // Most addresses of a neighbor belong to none of these links.
  const ownFacts = devices.filter(({ device }) => own.has(device)).map(({ facts }) => facts);
  const ownAddresses = ownFacts.flatMap(({ ports }) => ports.flatMap(addressesOn));
  const subnets = new Set(ownAddresses.map(({ subnet }) => subnet));
  const hosts = new Set(ownAddresses.map(({ host }) => host));
  for (const { address } of ownFacts.flatMap(({ peers }) => peers)) hosts.add(address);
  const holdersOf = (isWanted: (address: PortAddress) => boolean): readonly Holder[] =>
    devices.flatMap((device) => holdersOn(device, (each) => isWanted(each) && !isCrowded(each.host, crowded)));

  const inSubnets = holdersOf(({ subnet }) => subnets.has(subnet));
  const portLinks = joined(subnetLinks(inSubnets, crowded), cableLinks(cables, devices));
  const peerAddresses = new Set(devices.flatMap(({ facts }) => facts.peers.map(({ address }) => address)));
  const ofPeers = holdersOf(({ host }) => hosts.has(host) && peerAddresses.has(host));
  const links = [...portLinks, ...sessions(devices, ofPeers), ...unnumberedSessions(devices, portLinks)];
  return links.filter(({ near }) => own.has(near.device));
}

export function isLoopback({ name }: PortFacts): boolean {
  return /^(?:lo|loopback|system)\d*(?:\.\d+)?$/iu.test(name);
}

/** The same for all links from one port to another. */
export function portsKey({ near, far }: Pick<Link, "near" | "far">): string {
  return JSON.stringify([near.device, near.port.name, far.device, far.port.name]);
}

function isCrowded(prefix: string, crowded: ReadonlySet<string>): boolean {
  return crowded.size > 0 && crowded.has(searchKey(prefix));
}

function holdersOn(
  { device, name, facts }: LinkedDevice,
  isWanted: (address: PortAddress) => boolean,
): readonly Holder[] {
  const hidesVrfs = facts.hidesVrfs === true;
  const holders: Holder[] = [];
  for (const port of facts.ports)
    for (const { address, host, subnet } of addressesOn(port).filter(isWanted))
      holders.push({ device, name, port, addresses: [address], host, subnet, hidesVrfs });
  return holders;
}

function addressesOn(port: PortFacts): readonly PortAddress[] {
  return getOrCreate(ADDRESSES, port, () =>
    port.addresses.map((address) => ({ address, host: withoutLength(address), subnet: canonicalPrefix(address) })),
  );
}

function addressOf({ host }: Holder): string {
  return host;
}

function endOf({ host: _host, subnet: _subnet, hidesVrfs: _hidesVrfs, ...end }: Holder): LinkEnd {
  return end;
}

/** Two ports with an IPv4 and an IPv6 subnet have one link. */
function subnetLinks(holders: readonly Holder[], crowded: ReadonlySet<string>): readonly Link[] {
  const onLinks = holders.filter(({ port, subnet }) => !isLoopback(port) && !isCrowded(subnet, crowded));
  const shared = groupBy(onLinks, ({ subnet }) => subnet).filter(({ length }) => length > 1);
  const segments = shared.flatMap((ends) => unambiguous(ends, ({ port }) => port.vrf));
  const pairs = segments.flatMap((ends) => (ends.length === 2 ? pairsOf(ends) : pairsOf(ends).filter(areAdjacent)));
  return groupBy(pairs, portsKey).map((same) => ({
    kind: "subnet",
    near: { ...endOf(same[0].near), addresses: same.flatMap(({ near }) => near.addresses) },
    far: { ...endOf(same[0].far), addresses: same.flatMap(({ far }) => far.addresses) },
  }));
}

/** Among more than two devices, a subnet links those that run a routing protocol on it. */
function areAdjacent(pair: Pair): boolean {
  return bothRun(pair, "ospf") || bothRun(pair, "isis");
}

export function bothRun({ near, far }: Pick<Link, "near" | "far">, protocol: "ospf" | "isis"): boolean {
  return near.port[protocol] !== undefined && far.port[protocol] !== undefined;
}

function cableLinks(cables: readonly Cable[], devices: readonly LinkedDevice[]): readonly Link[] {
  const endAt = ({ device: { device, name }, port }: CabledPort): LinkEnd => ({ device, name, port, addresses: [] });
  return cabledPorts(cables, devices).map(({ near, far, isSeen }) => ({
    kind: "cable",
    near: endAt(near),
    far: endAt(far),
    isSeen,
  }));
}

/** A cable between two ports that share a subnet only confirms their link. */
function joined(subnets: readonly Link[], cables: readonly Link[]): readonly Link[] {
  return groupBy([...subnets, ...cables], portsKey).map(([link, cable]) =>
    cable?.isSeen === true ? { ...link, isSeen: true } : link,
  );
}

/** A router may use any address of the peer's VRF, so each one is a candidate until the peer names it. */
function sessions(devices: readonly LinkedDevice[], holders: readonly Holder[]): readonly Link[] {
  const byAddress = Map.groupBy(holders, addressOf);
  const byDevice = Map.groupBy(holders, ({ device }) => device);
  const namedBy = new Map(
    devices.map(({ device, facts }) => [device, new Set(facts.peers.map((peer) => peer.address))]),
  );
  const candidates = new Map<string, Holder[]>();
  for (const { device, facts } of devices)
    for (const peer of facts.peers) {
      const named = (byAddress.get(peer.address) ?? []).flatMap((far) => namedBy.get(far.device) ?? []);
      if (named.length === 0) continue;
      for (const holder of byDevice.get(device) ?? []) {
        const local = addressOf(holder);
        const isInVrf = holder.hidesVrfs || holder.port.vrf === peer.vrf;
        if (isInVrf && named.some((addresses) => addresses.has(local)))
          appendTo(candidates, [peer.address, local].sort().join(" "), { ...holder, peer });
      }
    }
  return [...candidates.values()]
    .flatMap((ends) => unambiguous(ends, ({ peer }) => peer?.vrf))
    .flatMap(pairsOf)
    .map(({ near, far }) => ({ kind: "bgp", near: endOf(near), far: endOf(far) }));
}

/** The sessions on the links at whose ends both devices have an unnumbered peer. */
function unnumberedSessions(devices: readonly LinkedDevice[], portLinks: readonly Link[]): readonly Link[] {
  const peers = new Map(devices.map(({ device, facts }) => [device, facts.peers]));
  const withPeer = (end: LinkEnd): LinkEnd | undefined => {
    const peer = peers.get(end.device)?.find(({ port }) => port === end.port.name);
    return peer && { ...end, peer };
  };
  return portLinks.flatMap((link) => {
    const near = withPeer(link.near);
    const far = withPeer(link.far);
    return near && far ? { kind: "bgp", near, far } : [];
  });
}

/** All of them, or else those of each VRF name, if no address is there twice. */
function unambiguous(
  ends: readonly Holder[],
  vrfOf: (end: Holder) => string | undefined,
): readonly (readonly Holder[])[] {
  const isDistinct = (some: readonly Holder[]): boolean => new Set(some.map(addressOf)).size === some.length;
  if (isDistinct(ends)) return [ends];
  const byVrf = groupBy(ends, (end) => vrfOf(end) ?? "");
  // A lone end may face any of the others.
  return byVrf.every(({ length }) => length > 1) ? byVrf.filter(isDistinct) : [];
}

function pairsOf(ends: readonly Holder[]): readonly Pair[] {
  return ends.flatMap((near) => ends.filter(({ device }) => device !== near.device).map((far) => ({ near, far })));
}
