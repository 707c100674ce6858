/**
 * The changes that may cut the way back from an interface to Tenure.
 *
 * For the source 203.0.113.9, a static route to 203.0.113.0/24 is the way back. The default route counts too, because
 * the source may be translated. A new route to 203.0.113.0/25 takes over, which is harmless with the same next hop.
 */
import { prefixContains } from "../../../model/values/address-bits.ts";
import type { PlacedLine } from "../placed-lines.ts";
import type { NetworkChange } from "../roles/network-change.ts";
import { type Block, type Network, type StaticRoute, nextHopOf, prefixOf, vrfOf } from "../roles/network.ts";
import { type RoleMatch, matchedLines } from "../roles/role-index.ts";
import { ifAllAreCut, isEnabled, linkThreats } from "./link-threats.ts";
import { DEFAULT_VRF, addressFamily, lengthOf } from "./session-route.ts";

export interface Threats {
  /** These need the management option. */
  readonly likely: readonly PlacedLine[];
  /** These get a warning. */
  readonly possible: readonly PlacedLine[];
}

export interface SessionEnd {
  readonly port: Block;
  readonly family: "ipv4" | "ipv6";
  readonly source: string | undefined;
  /** The prefixes in which an unknown source probably lies. */
  readonly origins: readonly string[];
  /** Any routing session may supply the route back, and counts as likely. */
  readonly guardsSessions?: boolean;
}

export function routeThreats(change: NetworkChange, end: SessionEnd): Threats {
  const ports = addressedPorts(change.before).filter((port) => vrfOf(port) === vrfOf(end.port));
  const attached = ports.filter((port) => subnetsWith(port, end.source).length > 0);
  const subnets = attached.flatMap((port) => subnetsWith(port, end.source));
  const shortest = Math.max(0, ...subnets.map((subnet) => lengthOf(prefixOf(subnet) ?? "") + 1));
  const leadsBack = ({ prefix }: StaticRoute): boolean =>
    end.source === undefined
      ? lengthOf(prefix) === 0 || end.origins.some((origin) => prefixContains(prefix, origin))
      : prefixContains(prefix, end.source) && lengthOf(prefix) >= shortest;
  const routes = routesOf(change.before, end);
  const used = preferred(routes.filter(leadsBack));
  const diverts = (route: StaticRoute): boolean =>
    used.length === 0 || used.some((each) => nextHopOf(each) !== nextHopOf(route));
  const rivals = preferred(routesOf(change.after, end).filter(leadsBack)).filter(diverts);
  const likely = [
    ...attached.flatMap((port) => linkThreats(change, port)),
    ...change.lost(matchedLines(subnets)),
    ...change.written(matchedLines(rivals)),
    ...change.written(rivalSubnets(change.after, end)),
    ...used.flatMap((route) => staticThreats(change, route)),
  ];
  if (attached.length > 0) return { likely, possible: [] };

  // Any route may lead to an unknown source. Without a default route, those through the session's own port are likely.
  const others = end.source === undefined || used.length === 0 ? routes.filter(diverts) : [];
  const own = used.length === 0 ? others.filter((route) => leavesThrough(route, end.port)) : [];
  const isStatic = used.some((route) => leavesThrough(route, end.port));
  const dynamic = isStatic ? { likely: [], possible: [] } : protocolThreats(change, end, ports);
  return {
    likely: [...likely, ...change.lost(matchedLines(own)), ...dynamic.likely],
    possible: [...change.lost(matchedLines(others)), ...dynamic.possible],
  };
}

/** The static route that every reply must take, if the configuration shows that there is one. */
export function onlyRouteBack(network: Network, end: SessionEnd): PlacedLine | undefined {
  const { port, source } = end;
  if (source === undefined || linesInVrf(network.all("routing"), vrfOf(port)).length > 0) return undefined;
  if (addressedPorts(network).some((each) => subnetsWith(each, source).length > 0)) return undefined;
  const [route, ...others] = routesOf(network, end).filter(({ prefix }) => prefixContains(prefix, source));
  return others.length === 0 ? route?.line : undefined;
}

export function addressedPorts({ ports }: Network): readonly Block[] {
  return [...ports.values()].filter((port) => isEnabled(port) && port.has("address"));
}

export function leavesThrough(route: StaticRoute, port: Block): boolean {
  return route.port === port.name || (route.vrf === vrfOf(port) && subnetsWith(port, route.gateway).length > 0);
}

function routesOf({ routes }: Network, { port, family }: SessionEnd): readonly StaticRoute[] {
  return routes.filter(({ vrf, prefix }) => vrf === vrfOf(port) && addressFamily(prefix) === family);
}

/** Without floating routes. */
function preferred(routes: readonly StaticRoute[]): readonly StaticRoute[] {
  return routes.filter((route) =>
    routes.every((other) => other.isForHost || other.prefix !== route.prefix || other.distance >= route.distance),
  );
}

function subnetsWith(port: Block, address: string | undefined): readonly RoleMatch[] {
  return port.all("address").filter((match) => contains(match, address));
}

function contains(match: RoleMatch, address: string | undefined): boolean {
  const prefix = prefixOf(match);
  return prefix !== undefined && address !== undefined && prefixContains(prefix, address);
}

function rivalSubnets(after: Network, { port, source }: SessionEnd): readonly PlacedLine[] {
  const ports = addressedPorts(after).filter((each) => vrfOf(each) === vrfOf(port));
  return matchedLines(ports.flatMap((each) => subnetsWith(each, source)));
}

function staticThreats(change: NetworkChange, route: StaticRoute): readonly PlacedLine[] {
  const exits = addressedPorts(change.before).filter((port) => leavesThrough(route, port));
  const subnets = exits.flatMap((port) => subnetsWith(port, route.gateway));
  const switches = change.changed((side) => linesInVrf(side.all("forwarding"), route.vrf));
  const enabling = change.after.all("forwarding").filter(({ groups }) => groups["off"] === undefined);
  const forwards = linesInVrf(enabling, route.vrf).length > 0;
  return [
    ...change.harmful(() => [route.line]),
    ...change.lost(matchedLines(subnets)),
    ...change.written(routesToGateway(change.after, route, subnets)),
    ...exits.flatMap((port) => linkThreats(change, port)),
    ...(forwards && !route.isForHost ? [] : switches),
  ];
}

/** The routes that take the gateway out of its connected `subnets`. */
function routesToGateway(
  { routes }: Network,
  { vrf, gateway }: StaticRoute,
  subnets: readonly RoleMatch[],
): readonly PlacedLine[] {
  if (gateway === undefined) return [];
  const connected = Math.max(0, ...subnets.map((subnet) => lengthOf(prefixOf(subnet) ?? "")));
  const longer = routes.filter((route) => route.vrf === vrf && lengthOf(route.prefix) > connected);
  return matchedLines(longer.filter(({ prefix }) => prefixContains(prefix, gateway)));
}

/** The configuration does not show which neighbor a learned route comes from. */
function protocolThreats(change: NetworkChange, end: SessionEnd, ports: readonly Block[]): Threats {
  const vrf = vrfOf(end.port);
  if (linesInVrf(change.before.all("routing"), vrf).length === 0) return { likely: [], possible: [] };
  const links = ports.filter((port) => port.has("switchable", "svi", "subinterface"));
  const cuts = links.map((port) => linkThreats(change, port));
  const advertising = change.before
    .all("adjacency")
    .filter((match) => end.port.all("address").some(({ groups }) => contains(match, groups["address"])));
  const adjacencies = change.harmful((side) => matchedLines(side.all("adjacency")));
  const sessions = end.guardsSessions
    ? [...adjacencies, ...change.lost(matchedLines(change.before.all("peering")))]
    : [];
  return {
    likely: [
      ...sessions,
      ...change.harmful((side) => linesInVrf([...side.all("routing"), ...side.all("forwarding")], vrf)),
      ...change.lost(matchedLines(advertising)),
      ...ifAllAreCut(cuts),
    ],
    possible: [...adjacencies, ...cuts.flat()],
  };
}

function linesInVrf(matches: readonly RoleMatch[], vrf: string): readonly PlacedLine[] {
  return matchedLines(matches.filter(({ groups }) => (groups["vrf"] ?? DEFAULT_VRF) === vrf));
}
