/** The prefixes that a change takes away, as far as the present tables show before the write. */
import { prefixContains } from "../../model/values/address-bits.ts";
import type { RouteLoss } from "../filters/affected-routes.ts";
import { isPartOf } from "./expected-state.ts";
import { isDefaultRoute } from "./predict-leaks.ts";
import { readPrefixName } from "./prefix-names.ts";
import type { RouteScope } from "./prefix-source.ts";
import { isVirtualPort } from "./reach.ts";
import type { StateRead } from "./state-read.ts";
import type { PrefixGroup, StateRow } from "./tables.ts";
import { inVrf, isLocalSource, isOverlay, keyParts, sumOf } from "./totals.ts";

export interface Removals {
  /** The BGP sessions that the change removes or shuts down. */
  readonly sessions: readonly string[];
  /** Those over the ports that it takes down. */
  readonly severed: readonly string[];
  readonly ports: readonly string[];
  /** The accepted prefixes that a new policy is certain to reject. */
  readonly rejected: readonly Pick<RouteLoss, "row" | "prefixes">[];
  readonly limits: readonly PrefixLimit[];
  /** The subnets of which a port keeps only a part. */
  readonly narrowed: readonly { readonly port: string; readonly prefix: string }[];
  /** The prefixes of the static routes and addresses that it deletes, in the form of `except`. */
  readonly deleted: readonly string[];
  /** The prefixes of new discard routes, in the form of `except`. */
  readonly discards: readonly string[];
  /** The other new static routes. */
  readonly forwards: readonly WrittenRoute[];
  readonly subnets: readonly NewSubnet[];
  /** The sources of routes, such as `static`, that OSPF still redistributes although it has only stub areas left. */
  readonly stubbed: readonly string[];
}

/** Of a port that shows no sign of sharing it with another router. */
export interface NewSubnet extends Pick<RouteScope, "vrf"> {
  readonly port: string;
  readonly prefix: string;
  /** The configuration does not show the port's VRF. */
  readonly hidesVrf?: boolean | undefined;
}

export interface WrittenRoute {
  /** Its prefix, in the form of `except`. */
  readonly name: string;
  readonly port?: string | undefined;
  readonly gateway?: string | undefined;
  readonly distance: number;
}

/** Above it, the router ends the session. */
export interface PrefixLimit {
  readonly session: string;
  readonly family: string;
  readonly most: number;
}

export interface Circumstances {
  /** A new session may supply the lost prefixes again. */
  readonly addsSession: boolean;
  readonly listsPrefixes: boolean;
  /** The subnets that an enabled port has afterwards. */
  readonly keptSubnets: ReadonlySet<string>;
}

/** The lowest default distance of each protocol. Any other source counts as a static route. */
const DISTANCES: Readonly<Record<string, number>> = {
  connected: 0,
  bgp: 20,
  eigrp: 90,
  ospf: 110,
  isis: 115,
  rip: 120,
};

const LINK_OR_ADDRESS = /^[\d.]+\/3[012]$|\/12[678]$/u;

export function predictLosses(
  read: StateRead,
  removals: Removals,
  { addsSession, listsPrefixes, keptSubnets }: Circumstances,
): readonly RouteLoss[] {
  return [
    ...(listsPrefixes
      ? onlySources(read, removals, !addsSession)
      : [...severedSessions(read, removals), ...largestSuppliers(read, removals, !addsSession)]),
    ...removals.limits.flatMap((limit) => exceededLimit(read, limit)),
    ...removals.ports.flatMap((port) => routesOverPort(read, port, removals.severed, keptSubnets)),
    ...removals.deleted.flatMap((name) => lastRoute(read, name)),
    ...removals.narrowed.flatMap((subnet) => narrowedSubnet(read, subnet)),
    ...removals.discards.flatMap((each) => blackHole(read, each)),
    ...removals.forwards.flatMap((route) => redirected(read, route)),
    ...removals.subnets.flatMap((subnet) => takenSubnet(read, subnet)),
    ...removals.stubbed.flatMap((source) => stubbedRoutes(read, source)),
  ];
}

/** The live route that a new static route would take addresses from. Routers forward by the longest match. */
export function overriddenRoute(read: StateRead, name: string): string | undefined {
  const { prefix, ...scope } = readPrefixName(name);
  const covering = [...(read.routes(scope)?.paths.keys() ?? [])].filter(
    (each) => each === prefix || (!isDefaultRoute(each) && prefixContains(each, prefix)),
  );
  return covering.sort((a, b) => Number(b.split("/")[1]) - Number(a.split("/")[1]))[0];
}

function onlySources(read: StateRead, removals: Removals, isCertain: boolean): readonly RouteLoss[] {
  const { sessions, severed, rejected } = removals;
  const denied = new Map(rejected.map(({ row, prefixes }) => [row.key, new Set(prefixes)]));
  const drops = ({ key, of = "" }: StateRow, prefix: string): boolean =>
    sessions.includes(of) || severed.includes(of) || denied.get(key)?.has(prefix) === true;
  return read.rows("bgp-received").flatMap((row): readonly RouteLoss[] => {
    const scope = keyParts(row.key);
    const suppliers = read.received(scope);
    const hasNoOtherSource = (prefix: string): boolean =>
      read
        .routes(scope)
        ?.paths.get(prefix)
        ?.every(({ protocol }) => protocol === "bgp") === true &&
      suppliers.every((each) => drops(each, prefix) || read.has("bgp-received", each.key, prefix) === false);
    const received = [...(read.prefixes("bgp-received", row.key)?.paths.keys() ?? [])];
    const prefixes = received.filter((prefix) => drops(row, prefix) && hasNoOtherSource(prefix));
    const isSevered = severed.includes(row.of ?? "");
    if (prefixes.length === 0) return [];
    return [{ table: "bgp-received", row, prefixes, isCertain, ...(isSevered && { isSevered }) }];
  });
}

/** Counts cannot show that their prefixes have another path, so the check would fail for the sessions. */
function severedSessions(read: StateRead, { severed }: Removals): readonly RouteLoss[] {
  return severed.filter((key) => read.isUp("bgp", key)).map((key) => ({ ...sessionLoss(key), isSevered: true }));
}

/** Where prefixes are only counted: a session that supplies more of them than all that stay. */
function largestSuppliers(read: StateRead, { sessions }: Removals, isCertain: boolean): readonly RouteLoss[] {
  return read.rows("bgp-received").flatMap(({ key, of: session = "", value }) => {
    if (!sessions.includes(session)) return [];
    const kept = sumOf(read.received(keyParts(key)).filter(({ of = "" }) => !sessions.includes(of)));
    const cause = "which supplies more prefixes than its other peers together";
    return Number(value) > kept ? { ...sessionLoss(session), cause, isCertain } : [];
  });
}

/** A deleted address names its subnet, and is refused only if an external peer is sent that. */
function lastRoute(read: StateRead, name: string): readonly RouteLoss[] {
  const { prefix, ...scope } = readPrefixName(name);
  const paths = read.routes(scope)?.paths.get(prefix) ?? [];
  const connected = paths.find(({ protocol }) => protocol === "connected");
  const isOwn = ({ protocol = "", port }: PrefixGroup): boolean =>
    isLocalSource(protocol) || (connected !== undefined && port === connected.port);
  if (paths.length === 0 || !paths.every(isOwn)) return [];
  const loss = { prefixes: [prefix], isCertain: true, isDeleted: true } as const;
  const sent = read
    .rows("bgp-sent")
    .filter(({ key }) => keyParts(key).vrf === scope.vrf && read.has("bgp-sent", key, prefix));
  if (sent.length > 0 && !LINK_OR_ADDRESS.test(prefix)) return sent.map((row) => ({ ...loss, table: "bgp-sent", row }));
  const isStatic = paths.every(({ protocol }) => protocol === "static");
  return isStatic ? [{ ...loss, table: "routes", row: { key: inVrf(prefix, scope.vrf), value: "present" } }] : [];
}

function exceededLimit(read: StateRead, { session, family, most }: PrefixLimit): readonly RouteLoss[] {
  const row = read.rows("bgp-received").find(({ key, of }) => of === session && keyParts(key).family === family);
  if (Number(row?.value ?? 0) <= most) return [];
  return [{ ...sessionLoss(session), cause: `which supplies more prefixes than the new limit of ${String(most)}` }];
}

function sessionLoss(key: string): RouteLoss {
  return { table: "bgp", row: { key, value: "established" }, prefixes: [], isCertain: true };
}

/** The subnet of a link to another router goes with that link. Any other may have hosts, which lose their only route. */
function routesOverPort(
  read: StateRead,
  name: string,
  severed: readonly string[],
  kept: ReadonlySet<string>,
): readonly RouteLoss[] {
  if (hasAdjacency(read, name)) return [];
  const peers = severed.map((session) => keyParts(session).name).filter((peer) => /[.:]/u.test(peer));
  // FRR also lists a connected subnet as a route of OSPF.
  const isOwn = (paths: readonly PrefixGroup[]): boolean =>
    paths.every(({ port = "" }) => isPartOf(port, name)) && paths.some(({ protocol = "" }) => isLocalSource(protocol));
  const isOfLink = (prefix: string, paths: readonly PrefixGroup[]): boolean =>
    paths.some(({ protocol }) => protocol === "connected") &&
    (LINK_OR_ADDRESS.test(prefix) || peers.some((peer) => prefixContains(prefix, peer)));
  return [...read.totals("routes").values()].flatMap((scope): readonly RouteLoss[] => {
    const routes = [...(read.routes(scope)?.paths ?? [])];
    const prefixes = routes.flatMap(([prefix, paths]) =>
      isOwn(paths) && !isOfLink(prefix, paths) && !kept.has(prefix) ? prefix : [],
    );
    const row = { key: inVrf(name, scope.vrf), of: name, value: "up" };
    return prefixes.length === 0 ? [] : [{ table: "interfaces", row, prefixes, isCertain: true }];
  });
}

function narrowedSubnet(read: StateRead, { port, prefix }: Removals["narrowed"][number]): readonly RouteLoss[] {
  if (LINK_OR_ADDRESS.test(prefix) || hasAdjacency(read, port)) return [];
  const isOwn = (path: PrefixGroup): boolean => path.protocol === "connected" && isPartOf(path.port ?? "", port);
  return [...read.totals("routes").values()]
    .filter((scope) => read.routes(scope)?.paths.get(prefix)?.some(isOwn))
    .map(({ vrf }) => ({
      table: "interfaces",
      row: { key: inVrf(port, vrf), of: port, value: "up" },
      prefixes: [prefix],
      isCertain: true,
      isDeleted: true,
    }));
}

function hasAdjacency(read: StateRead, port: string): boolean {
  return [...read.rows("ospf"), ...read.rows("isis")].some(({ of = "" }) => isPartOf(of, port));
}

/** To discard a part of the default route is what such a route is for. One for a live prefix itself may be its fallback. */
function blackHole(read: StateRead, discard: string): readonly RouteLoss[] {
  const { prefix, vrf } = readPrefixName(discard);
  const route = overriddenRoute(read, discard);
  if (route === undefined || route === prefix) return [];
  return [{ table: "routes", row: { key: inVrf(route, vrf), value: "present" }, prefixes: [prefix], isCertain: true }];
}

/**
 * A wrong next hop leaves every table as it was, so the check after the write would pass.
 *
 *     today                              new static route                  result
 *     0.0.0.0/0 from OSPF over uplink    to a next hop on downlink         a loss
 *     the same                           to another next hop on uplink     none
 *     the same                           with the distance 250             none: it is a fallback
 */
function redirected(read: StateRead, { name, port, gateway, distance }: WrittenRoute): readonly RouteLoss[] {
  const { prefix, ...scope } = readPrefixName(name);
  const paths = read.routes(scope)?.paths.get(prefix) ?? [];
  if (paths.length === 0) return [];
  const newPort = port ?? (gateway && portTo(read, scope, gateway));
  const mayKeepPath = ({ protocol = "", port: used = newPort }: PrefixGroup): boolean =>
    used === newPort || distance > (DISTANCES[protocol] ?? 1);
  if (!newPort || paths.some(mayKeepPath)) return [];
  const row = { key: inVrf(prefix, scope.vrf), value: "present" };
  return [{ table: "routes", row, prefixes: [prefix], isCertain: true, newPort }];
}

/**
 * A connected subnet wins over a learned route, and every table keeps the prefix. A single address may be anycast, and a
 * link's subnet that of its far end, so these count only if a BGP peer is in them. In an EVPN, many switches have one subnet.
 */
function takenSubnet(read: StateRead, subnet: NewSubnet): readonly RouteLoss[] {
  const { port, prefix } = subnet;
  if (isVirtualPort(port) && !/^lo/iu.test(port) && read.rows("bgp-received").some(isOfOverlay)) return [];
  return scopesOf(read, subnet).flatMap((scope): readonly RouteLoss[] => {
    const paths = read.routes(scope)?.paths.get(prefix) ?? [];
    const isElsewhere = ({ protocol = "", port: used = "" }: PrefixGroup): boolean =>
      !isLocalSource(protocol) && !isPartOf(used, port);
    if (paths.length === 0 || !paths.every(isElsewhere)) return [];
    const hasPeer = read.rows("bgp").some(({ key }) => {
      const { name, vrf } = keyParts(key);
      return vrf === scope.vrf && read.isUp("bgp", key) && /[.:]/u.test(name) && prefixContains(prefix, name);
    });
    if (LINK_OR_ADDRESS.test(prefix) && !hasPeer) return [];
    const row = { key: inVrf(prefix, scope.vrf), value: "present" };
    return [{ table: "routes", row, prefixes: [prefix], isCertain: true, newPort: port, by: "address" }];
  });
}

function isOfOverlay({ key }: StateRow): boolean {
  return isOverlay(keyParts(key));
}

/** Where the configuration hides the VRF, the port's present subnets show it. A device with VRFs may leave it unknown. */
function scopesOf(read: StateRead, { port, prefix, vrf, hidesVrf }: NewSubnet): readonly RouteScope[] {
  const { family } = readPrefixName(prefix);
  const totals = [...read.totals("routes").values()];
  if (!hidesVrf || totals.every((total) => total.vrf === undefined)) return [{ vrf, family }];
  const isOwn = (path: PrefixGroup): boolean => path.protocol === "connected" && path.port === port;
  const own = totals.find((total) => [...(read.routes(total)?.paths.values() ?? [])].flat().some(isOwn));
  return own === undefined ? [] : [{ vrf: own.vrf, family }];
}

/** The check would undo this, but FRR does not advertise the routes again when the area is no longer a stub. */
function stubbedRoutes(read: StateRead, source: string): readonly RouteLoss[] {
  const prefixes = [...(read.routes({ vrf: undefined, family: "ipv4" })?.paths ?? [])].flatMap(([prefix, paths]) =>
    !isDefaultRoute(prefix) && paths.every(({ protocol }) => protocol === source) ? prefix : [],
  );
  return prefixes.map((key) => ({
    table: "routes",
    row: { key, value: "present" },
    prefixes: [key],
    isCertain: true,
    by: "stub area",
  }));
}

function portTo(read: StateRead, scope: RouteScope, address: string): string | undefined {
  const covering = [...(read.routes(scope)?.paths ?? [])].filter(([prefix]) => prefixContains(prefix, address));
  return covering.flatMap(([, paths]) => paths).find(({ protocol }) => protocol === "connected")?.port;
}
