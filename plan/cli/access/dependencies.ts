/**
 * What a session depends on, in both directions.
 *
 * The device reports the return path. The inbound path is inferred: if the session ends at a loopback and returns
 * through e1, the protocols that run on e1 must keep advertising that loopback.
 */
import type { CarrierRules, Dependency } from "./carrier-rules.ts";
import {
  type Port,
  type ReturnPaths,
  type Route,
  type SessionRoute,
  addressFamily,
  isLinkLocal,
  lengthOf,
  withoutLength,
} from "./session-route.ts";

/** Of a session about whose path nothing is known. */
const ANY_DEPENDENCY: readonly Dependency[] = [
  "port",
  "address",
  "destination",
  "subnet",
  "gateway",
  "protocol",
  "peer",
  "link",
  "advertised",
].map((kind) => ({ kind }));

export function dependenciesOf(route: SessionRoute, rules: CarrierRules): readonly Dependency[] {
  if (route.kind === "local") return [];
  const paths = route.kind === "traced" ? route : route.installed;
  return paths === undefined ? rules.closure(ANY_DEPENDENCY) : ofPaths(paths, rules);
}

function ofPaths(session: ReturnPaths, rules: CarrierRules): readonly Dependency[] {
  const names = new Set(session.routes.flatMap(({ ports }) => ports));
  const exits = session.ports.filter(({ name }) => names.has(name));
  const exitAddresses = exits.flatMap((port) => addressesOf(session, port));
  const returning = [
    ...session.routes.flatMap((route) => ofRoute(route, exitAddresses)),
    ...session.routes.flatMap((route) => destinationsOf(session, route)),
    ...withLowerPorts(session, names),
    ...exitAddresses,
  ];
  // Without a source, no port is known to be the return port.
  const ends = ownEnds(session).filter(({ name = "" }) => session.source === undefined || !names.has(name));
  if (ends.length === 0) return rules.closure(returning);
  const links = exits.flatMap((port) => linksOf(session, port));
  const hasLines = (dependency: Dependency): boolean => rules.matching(dependency).length > 0;
  // A port that the configuration does not mention is out of band, and leads to no loopback.
  if (session.address === undefined && ![...returning, ...links].some(hasLines)) return returning;
  const isAsymmetric = session.address !== undefined && !links.some(hasLines);
  const carrying = rules.closure([...returning, ...(isAsymmetric ? advertisingLinks(ends, rules) : links)]);
  const protocols = new Set(carrying.flatMap(({ protocol }) => protocol ?? []));
  return rules.closure([
    ...carrying,
    ...ends,
    ...withLowerPorts(session, new Set(ends.flatMap(({ name }) => name ?? []))),
    ...ends.flatMap((end) => Array.from(protocols, (protocol) => ({ ...end, kind: "advertised", protocol }))),
  ]);
}

/** A new subnet is taken not to hold an unknown source behind a default route. Otherwise no port could get an address. */
function destinationsOf({ source }: ReturnPaths, { address, vrf, prefix, isPreferred }: Route): readonly Dependency[] {
  const shortest = lengthOf(prefix) + (isPreferred ? 1 : 0);
  const target = source === undefined ? { within: prefix } : { address };
  const isAnywhere = source === undefined && lengthOf(prefix) === 0;
  const kinds = isAnywhere ? ["destination"] : ["destination", "subnet"];
  return kinds.map((kind) => ({ kind, vrf, shortest, ...target }));
}

function ofRoute(route: Route, exitAddresses: readonly Dependency[]): readonly Dependency[] {
  const { address, vrf, protocol, isPreferred, ports, gateways, peers } = route;
  const scope = { vrf, protocol, family: addressFamily(address) };
  return [
    ...(gateways.length > 0 && !isPreferred ? [{ ...scope, kind: "gateway" }] : []),
    ...exitAddresses.map((each) => ({ ...each, kind: "advertised", protocol })),
    ...ports.map((name) => ({ ...scope, kind: "protocol", name })),
    ...peers.map((name) => ({ ...scope, kind: "peer", name, address: name })),
  ];
}

function withLowerPorts({ ports }: ReturnPaths, upper: ReadonlySet<string>): readonly Dependency[] {
  const byName = new Map(ports.map((port) => [port.name, port]));
  const names = new Set(upper);
  for (const name of names) for (const lower of byName.get(name)?.lower ?? []) names.add(lower);
  return Array.from(names, (name) => ({ kind: "port", name, vrf: byName.get(name)?.vrf }));
}

/** In the address families that the session's routes use. */
function addressesOf({ routes }: ReturnPaths, { name, vrf, addresses }: Port): readonly Dependency[] {
  return addresses.flatMap((subnet) => {
    const family = addressFamily(subnet);
    const isUsed = routes.some(({ address }) => addressFamily(address) === family);
    return isUsed ? { kind: "address", name, vrf, family, subnet, address: withoutLength(subnet) } : [];
  });
}

/** A peer may advertise one address family over another, so every subnet counts. */
function linksOf({ source }: ReturnPaths, { name, vrf, addresses }: Port): readonly Dependency[] {
  const link = { kind: "link", name, vrf, family: source && addressFamily(source) };
  return addresses.map((subnet) => ({ ...link, subnet, address: withoutLength(subnet) }));
}

/** The device's addresses at which the session, or a multihop session with one of its peers, may end. */
function ownEnds(session: ReturnPaths): readonly Dependency[] {
  const { routes, ports } = session;
  const peers = new Set(routes.flatMap((route) => route.peers));
  const mayBePeer = (address: string): boolean => (session.source === undefined ? peers.size > 0 : peers.has(address));
  const hasRemotePeer = routes.some(({ address, gateways }) => mayBePeer(address) && gateways.length > 0);
  const mayBeAny = session.address === undefined || hasRemotePeer;
  const inUsedVrfs = ports.filter((port) => routes.some(({ vrf }) => vrf === port.vrf));
  return inUsedVrfs.flatMap((port) =>
    addressesOf(session, port).filter(
      ({ address = "" }) => address === session.address || (mayBeAny && port.isLoopback && !isLinkLocal(address)),
    ),
  );
}

/** No protocol runs on the return path, so the session may arrive through any that advertises its end. */
function advertisingLinks(ends: readonly Dependency[], rules: CarrierRules): readonly Dependency[] {
  return ends.flatMap((end) =>
    rules
      .matching({ ...end, kind: "advertised" })
      .map(({ groups }) => ({ kind: "link", vrf: end.vrf, family: end.family, protocol: groups["protocol"] })),
  );
}
