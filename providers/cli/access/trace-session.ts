/** Asks a device where this session comes from, and follows its routes back. */
import { isIP } from "node:net";
import { ipv6Address } from "../../../model/values/canonical-address.ts";
import {
  DEFAULT_VRF,
  type Destination,
  type Port,
  type Route,
  type SessionRoute,
  addressFamily,
  isLinkLocal,
  lengthOf,
  portsWith,
  withoutLength,
} from "../../../plan/cli/access/session-route.ts";
import type { AccessRules } from "../../../plan/device/profile/cli-access.ts";
import { deviceText } from "../../transport/device-text.ts";
import { type Groups, groupsIn, refusalIn, valuesOf } from "../output-groups.ts";
import { filled } from "../write/session-commands.ts";
import { HOST_ADDRESS, peersIn, portsIn, routesIn } from "./route-output.ts";

/** Tenure's address and the device's. */
export interface Ends {
  readonly source?: string | undefined;
  readonly address?: string | undefined;
}

export interface SessionProbe {
  readonly rules: AccessRules;
  readonly run: (command: string) => Promise<string>;
  readonly greeting: () => Promise<string>;
  /** As the worker sees them. */
  readonly socket: Ends;
  /** From the device's provider options. */
  readonly stated: Ends;
}

class UntracedError extends Error {}

const MAX_LOOKUPS = 256;
const NO_SOURCE =
  "the device does not report its source; state it with tenure device set --provider-option managementSource=ADDRESS";

/** An answer that is refused or not understood gives `unknown`. */
export async function traceSession(probe: SessionProbe): Promise<SessionRoute> {
  try {
    return await trace(probe);
  } catch (error) {
    if (error instanceof UntracedError) return { kind: "unknown", reason: deviceText(error.message) };
    throw error;
  }
}

async function trace(probe: SessionProbe): Promise<SessionRoute> {
  const { rules, socket, stated } = probe;
  const known = stated.source === undefined ? await reportedEnds(probe) : stated;
  if (isLoopback(known.source)) return { kind: "local" };
  const ports = portsIn(await ask(probe, rules.ports.command, rules.ports.patterns));
  if (ports.length === 0) throw new UntracedError(`"${rules.ports.command}" shows no interface`);
  const address = plainAddress(stated.address ?? known.address ?? socket.address);
  const holders = portsWith(ports, address);
  const isDirect = portsWith(ports, plainAddress(socket.address)).length > 0;
  const source = plainAddress(known.source ?? (isDirect ? socket.source : undefined));
  const end = holders.length > 0 ? address : undefined;
  if (source === undefined) return withoutSource(probe, ports, end);
  const first = await routesToSource(probe, source, holders.length > 0 ? holders : ports);
  // The worker's own address may be translated on the way, as in a container.
  if (known.source === undefined && !holders.some((port) => mayReturnThrough(port, first)))
    return withoutSource(probe, ports, end);
  const routes = await withUnderlyingRoutes(probe, first);
  return { kind: "traced", source, address: end, ports, routes };
}

/** Whatever the source is, the session returns through a route that is installed now. */
async function withoutSource(
  probe: SessionProbe,
  ports: readonly Port[],
  address: string | undefined,
): Promise<SessionRoute> {
  try {
    const routes = await installedRoutes(probe, ports);
    return { kind: "unknown", reason: NO_SOURCE, installed: { address, ports, routes } };
  } catch (error) {
    throw error instanceof UntracedError ? new UntracedError(`${error.message}, and ${NO_SOURCE}`) : error;
  }
}

async function installedRoutes(probe: SessionProbe, ports: readonly Port[]): Promise<readonly Route[]> {
  const vrfs = ports.filter(({ addresses }) => addresses.length > 0).map(({ vrf }) => vrf);
  const destinations: Destination[] = [];
  for (const vrf of new Set([DEFAULT_VRF, ...vrfs])) {
    const ownPorts = ports.filter((port) => port.vrf === vrf);
    for (const family of ["ipv4", "ipv6"] as const) {
      const prefixes = await selectedPrefixes(probe, { vrf, family, limit: MAX_LOOKUPS - destinations.length });
      const remote = prefixes.filter((prefix) => !isLinkLocal(prefix) && !isOwnHost(ownPorts, prefix));
      destinations.push(...remote.map((address) => ({ address, vrf })));
    }
  }
  const routes: Route[] = [];
  for (const destination of destinations) {
    const selected = await selectedRoutes(probe, destination);
    if (selected.length === 0) throw new UntracedError(`the route ${destination.address} is not shown`);
    routes.push(...(await withPeers(probe, selected)));
  }
  return routes.map((route) => ({ ...route, address: withoutLength(route.prefix) }));
}

function isOwnHost(ports: readonly Port[], prefix: string): boolean {
  return HOST_ADDRESS.test(prefix) && portsWith(ports, withoutLength(prefix)).length > 0;
}

interface Table {
  readonly vrf: string;
  readonly family: "ipv4" | "ipv6";
  readonly limit: number;
}

/** The size keeps a full Internet table from being listed, and tells an empty table from output that was not understood. */
async function selectedPrefixes(probe: SessionProbe, { vrf, family, limit }: Table): Promise<readonly string[]> {
  if (probe.rules.table === undefined) throw new UntracedError("the profile cannot list routes");
  const { size, prefixes } = probe.rules.table;
  const [count] = valuesOf(await ask(probe, commandOf(size[family], { vrf }), size.patterns), "count").map(Number);
  if (count === undefined) throw new UntracedError(`the number of routes in VRF ${vrf} is not shown`);
  if (count > limit) throw new UntracedError(`there are more than ${String(MAX_LOOKUPS)} routes`);
  const found = await ask(probe, commandOf(prefixes[family], { vrf }), prefixes.patterns);
  if (found.length < count) throw new UntracedError(`some routes of VRF ${vrf} are not shown`);
  return valuesOf(
    found.filter(({ best }) => best !== undefined),
    "prefix",
  );
}

async function reportedEnds(probe: SessionProbe): Promise<Ends> {
  const { command, patterns } = probe.rules.session;
  // Another login of the same user may come before either greeting, so two must agree.
  const output = command === undefined ? [await probe.greeting(), await probe.greeting()] : [await probe.run(command)];
  const found = groupsIn(output.join("\n"), patterns);
  const [source, other] = new Set(valuesOf(found, "source").map(plainAddress));
  // A proxy on the device hides the source of a session that came over the network.
  const isProxied = isLoopback(source) && !isLoopback(probe.socket.source);
  return other !== undefined || isProxied ? {} : { source, address: valuesOf(found, "address")[0] };
}

function mayReturnThrough({ name, isLoopback: isVirtual }: Port, routes: readonly Route[]): boolean {
  return isVirtual || routes.some(({ ports }) => ports.includes(name));
}

/** In the VRFs of these ports. If the source is directly connected in one, the default routes of the others do not count. */
async function routesToSource(probe: SessionProbe, address: string, ports: readonly Port[]): Promise<readonly Route[]> {
  if (isLinkLocal(address)) throw new UntracedError(`its source ${address} may be on any link`);
  const routes: Route[] = [];
  for (const vrf of new Set(ports.map((port) => port.vrf))) routes.push(...(await lookUp(probe, { address, vrf })));
  if (routes.length === 0) throw new UntracedError(`the device shows no route to ${address}`);
  const specific = routes.filter(({ prefix }) => lengthOf(prefix) > 0);
  return specific.some(({ gateways }) => gateways.length === 0) ? specific : routes;
}

/** Adds the routes to their next hops and peers. The next hop of an unnumbered link has none. */
async function withUnderlyingRoutes(probe: SessionProbe, first: readonly Route[]): Promise<readonly Route[]> {
  const keyOf = ({ address, vrf }: Destination): string => `${vrf} ${address}`;
  const asked = new Set(first.map(keyOf));
  const routes = [...first];
  for (const { gateways, peers, vrf } of routes) {
    for (const next of [...gateways, ...peers.map((address) => ({ address, vrf }))]) {
      if (isIP(next.address) === 0 || isLinkLocal(next.address) || asked.has(keyOf(next))) continue;
      asked.add(keyOf(next));
      if (asked.size > MAX_LOOKUPS) throw new UntracedError(`it has more than ${String(MAX_LOOKUPS)} next hops`);
      routes.push(...(await lookUp(probe, next)));
    }
  }
  return routes;
}

async function lookUp(probe: SessionProbe, destination: Destination): Promise<readonly Route[]> {
  return withPeers(probe, await selectedRoutes(probe, destination));
}

async function selectedRoutes(probe: SessionProbe, destination: Destination): Promise<readonly Route[]> {
  const { address, vrf } = destination;
  const { route: rule } = probe.rules;
  const found = await ask(probe, commandOf(rule[addressFamily(address)], { address, vrf }), rule.patterns);
  const selected = routesIn(found, destination);
  // An inactive route hides the shorter one that is in use.
  if (found.length > 0 && selected.length === 0)
    throw new UntracedError(`the longest route to ${address} is not in use`);
  return selected;
}

/** Without discard routes. */
async function withPeers(probe: SessionProbe, selected: readonly Route[]): Promise<readonly Route[]> {
  const routes: Route[] = [];
  for (const route of selected.filter(({ ports }) => ports.length > 0))
    routes.push({ ...route, peers: await peersOf(probe, route) });
  return routes;
}

async function peersOf(probe: SessionProbe, { protocol, prefix, vrf }: Route): Promise<readonly string[]> {
  const rule = new Map(Object.entries(probe.rules.peers ?? {})).get(protocol);
  if (rule === undefined) return [];
  const peers = peersIn(await ask(probe, commandOf(rule[addressFamily(prefix)], { prefix, vrf }), rule.patterns));
  if (peers.length === 0) throw new UntracedError(`no peer in VRF ${vrf} advertises the ${protocol} route ${prefix}`);
  return peers;
}

async function ask({ run }: SessionProbe, command: string, patterns: readonly string[]): Promise<readonly Groups[]> {
  const output = await run(command);
  const refusal = refusalIn(output);
  if (refusal !== undefined) throw new UntracedError(`"${command}" printed: ${refusal}`);
  return groupsIn(output, patterns);
}

/** The values come from the device's output. */
function commandOf(template: string, values: Readonly<Record<string, string>>): string {
  const unsafe = Object.values(values).find((each) => !/^[\w.:/-]+$/u.test(each));
  if (unsafe !== undefined) throw new UntracedError(`${JSON.stringify(unsafe)} cannot be used in a command`);
  return filled(template, values);
}

/** Undefined for a host name. */
function plainAddress(text = ""): string | undefined {
  const address = text.replace(/^::ffff:(?=\d+\.)|%.*/gu, "");
  return isIP(address) === 0 ? undefined : ipv6Address(address);
}

function isLoopback(text: string | undefined): boolean {
  return /^127\.|^::1$/u.test(plainAddress(text) ?? "");
}
