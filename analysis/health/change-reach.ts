/**
 * What a change could harm on its device, which decides what its state check waits for and blames on it.
 * A setting that no rule knows could do anything.
 *
 *     setting                                  could cut                            could reject routes from
 *     interface e1 > mtu 1400                  adjacencies and peers on e1          nobody
 *     router bgp > neighbor A password ...     the session with A                   nobody
 *     route-map IN permit 10 > ...             nothing                              the peers that use IN inbound
 *     control-plane > service-policy ...       everything                           nobody
 */
import { prefixContains } from "../../model/values/address-bits.ts";
import { canonicalPrefix, ipv6Address } from "../../model/values/canonical-address.ts";
import type { Reach } from "../../plan/documents/health-check.ts";
import type { FilterChange, RoutingChange } from "../../plan/filters/filter-change.ts";
import { type Subjects, isPartOf } from "../../plan/state/expected-state.ts";
import { EVERYTHING, isVirtualPort } from "../../plan/state/reach.ts";
import { sessionKey } from "../../plan/state/totals.ts";
import type { LinkFacts, PeerFacts } from "../links/facts.ts";
import { listedGains } from "./change-gains.ts";
import { type Setting, firstOf } from "./changed-settings.ts";
import { namedPrefixes } from "./deleted-prefixes.ts";
import { removedServices } from "./removed-services.ts";

export interface ReachInputs {
  readonly settings: readonly Setting[];
  /** Of the configuration before the change. */
  readonly facts: LinkFacts;
  readonly takesDown: Subjects;
  readonly routing: readonly RoutingChange[];
  readonly filters: readonly FilterChange[];
  /** The check sees a lost route to a peer's address at once, and need not wait for that session to time out. */
  readonly listsRoutes: boolean;
  /**
   * The settings that a neighbor gains or loses, with those of its peer group. Only where `routing` has every session whose
   * filters are bound differently.
   */
  readonly differingSettings?: ((neighbor: string) => readonly string[]) | undefined;
}

interface Harm {
  readonly cuts?: readonly string[];
  readonly filters?: readonly string[];
  /** It cannot change a route. */
  readonly isLocal?: boolean;
}

const anyOf = (words: string): RegExp => new RegExp(`(?:^| )(?:${words})(?: |$)`, "u");

const LOCAL = firstOf("service|management|lldp|cdp|vlans?");
const POLICY = firstOf(
  "prefix-lists?|route-map|\\S*community-list|as-path|routing-policy|policy-options|route-policy|prefix-set",
);
const STATIC = anyOf("ip(?:v6)? route|static-routes|next-hop-groups|routing-options (?:rib \\S+ )?static");
const BGP = anyOf("bgp");
const IGP = /(?:^| )(?:router-)?(ospf|isis)(?:v2|-container)?(?: |$)/u;
const ROUTED_PORT = /^interface \S+$|(?:^| )(?:shutdown|address|ospf|isis)(?: |$)/u;
const PEER_POLICY = anyOf(
  "route-map|prefix-list|filter-list|distribute-list|apply-policy|(?:im|ex)port(?:-policy)?|default-originate|next-hop-self|send-community|weight|soft-reconfiguration|graceful-shutdown",
);
const OUTBOUND = / out$|(?:^| )(?:export(?:-policy)?|default-originate|next-hop-self|send-community)(?: |$)/u;
const INBOUND_FILTER = / (?:route-map|prefix-list|filter-list) \S+ in$/u;
/** At worst these end the session, which is a loss of its own. */
const ACCEPTS_ALL = anyOf(
  "soft-reconfiguration|weight|graceful-shutdown|password|timers|bfd|maximum-prefix|ebgp-multihop|ttl-security|shutdown|remote-as|update-source",
);
const MEMBERSHIP = / neighbor \S+ peer.group(?: \S+)?$/u;
const STUB_AREA = /ospf.* area .*\b(?:stub|nssa)\b/u;
const ROUTE_CHOICE = anyOf(
  "network|redistribute|aggregate-address|graceful-shutdown|maximum-paths|local-preference|max-metric|default-information|(?:set-)?overload(?:-bit)?|cost|metric|auto-cost|throttle|filter-list|distribute-list|distance|spf-interval|lsp-gen-interval|log-adjacency-changes",
);

export function changeReach(inputs: ReachInputs): Reach {
  const { settings, facts, takesDown, routing } = inputs;
  const harms = settings.map((setting) => harmOf(setting, inputs));
  const inbound = routing
    .filter(({ verdict }) => verdict !== "same")
    .flatMap(({ sessions }) => sessions.filter(({ direction }) => direction === "in"))
    .map(sessionKey);
  return {
    ports: distinct(settings.flatMap(({ port }) => port ?? [])),
    cuts: distinct(harms.flatMap(({ cuts = [] }) => cuts)),
    filters: distinct(harms.flatMap(({ filters = [] }) => filters)),
    ...(inbound.length > 0 && { policies: distinct(inbound) }),
    severs: distinct(takesDown.interfaces.flatMap((port) => peersOn(facts, port))),
    ...listedGains(settings, routing),
    ...removedServices(settings),
    ...(settings.some(({ words, isDeleted }) => !isDeleted && STUB_AREA.test(words)) && { stubsArea: true }),
    ...(harms.some(({ isLocal }) => isLocal !== true) && { movesRoutes: true }),
  };
}

function harmOf({ words, port }: Setting, inputs: ReachInputs): Harm {
  const { facts, filters, listsRoutes } = inputs;
  // `routing` then says which routes it rejects.
  const isCompared = filters.some(({ name }) => words.split(" ").includes(name));
  const remote = (): readonly string[] => (listsRoutes ? [] : remotePeers(facts));
  if (port !== undefined) {
    if (/ (?:cost|metric)(?: |$)/u.test(words)) return {};
    const carried = carriedPorts(facts, port);
    if (carried.length === 0) return { cuts: [port], isLocal: true };
    // A filter or an MTU may drop a session's packets while its route stays.
    const beyond = ROUTED_PORT.test(words) ? remote() : remotePeers(facts);
    return { cuts: [port, ...carried, ...carried.flatMap((each) => peersOn(facts, each)), ...beyond] };
  }
  if (LOCAL.test(words)) return { isLocal: true };
  if (POLICY.test(words)) return { filters: isCompared ? [] : ["bgp"] };
  if (STATIC.test(words)) return { cuts: [...remote(), ...peersWithin(facts, namedPrefixes(words))] };
  const igp = IGP.exec(words)?.[1];
  // `network` puts a port into an area.
  if (igp !== undefined && !/^router bgp /u.test(words))
    return { cuts: [...(ROUTE_CHOICE.test(words) && !words.includes(" network ") ? [] : [igp]), ...remote()] };
  return BGP.test(words) ? bgpHarm(words, inputs, isCompared) : { cuts: [EVERYTHING] };
}

function bgpHarm(words: string, { facts: { peers }, differingSettings }: ReachInputs, isCompared: boolean): Harm {
  const named = / (?:neighbor|(?:peer-)?group) (\S+)(?:.* neighbor (\S+))?/u.exec(words);
  if (named === null) return ROUTE_CHOICE.test(words) ? {} : { cuts: ["bgp"], filters: ["bgp"] };
  const name = ipv6Address(named[2] ?? named[1] ?? "");
  const isAddress = /^[\d.]+$|:/u.test(name);
  // Any other name is that of a group or a port.
  const sessions = isAddress ? [name, ...peers.filter(({ address }) => address === name).map(sessionOf)] : ["bgp"];
  const isPredicted = (text: string): boolean =>
    INBOUND_FILTER.test(text) && (isCompared || differingSettings !== undefined);
  const isOpen = (text: string): boolean => !isPredicted(text) && !OUTBOUND.test(text) && !ACCEPTS_ALL.test(text);
  const brought = MEMBERSHIP.test(words) ? differingSettings?.(named[1] ?? "") : undefined;
  const mayReject = (brought ?? [words]).some(isOpen);
  return { cuts: PEER_POLICY.test(words) ? [] : sessions, filters: mayReject ? sessions : [] };
}

/** The routed ports that depend on this one. A port without an address may carry any VLAN or belong to any bundle. */
function carriedPorts({ ports }: LinkFacts, port: string): readonly string[] {
  const names = ports.map(({ name }) => name);
  const own = names.filter((name) => isPartOf(name, port) || isPartOf(port, name));
  return own.length > 0 ? own : names.filter((name) => isVirtualPort(name) && !/^lo/iu.test(name));
}

function peersOn({ ports, peers, hidesVrfs }: LinkFacts, port: string): readonly string[] {
  const own = ports.filter(({ name }) => isPartOf(name, port));
  const isOnLink = ({ address, vrf }: PeerFacts): boolean =>
    own.some(
      (each) =>
        (hidesVrfs === true || each.vrf === vrf) &&
        each.addresses.some((subnet) => prefixContains(canonicalPrefix(subnet), address)),
    );
  const usesPort = (peer: PeerFacts): boolean =>
    peer.port === undefined ? /[.:]/u.test(peer.address) && isOnLink(peer) : isPartOf(peer.port, port);
  return peers.filter(usesPort).map(sessionOf);
}

function remotePeers(facts: LinkFacts): readonly string[] {
  const direct = new Set(facts.ports.flatMap(({ name }) => peersOn(facts, name)));
  return facts.peers.map(sessionOf).filter((session) => !direct.has(session));
}

function peersWithin(facts: LinkFacts, prefixes: readonly string[]): readonly string[] {
  const remote = remotePeers(facts);
  const isWithin = ({ address, port }: PeerFacts): boolean =>
    port === undefined && /[.:]/u.test(address) && prefixes.some((prefix) => prefixContains(prefix, address));
  return facts.peers
    .filter(isWithin)
    .map(sessionOf)
    .filter((session) => remote.includes(session));
}

export function sessionOf({ address, vrf }: PeerFacts): string {
  return sessionKey({ peer: address, vrf });
}

function distinct(names: readonly string[]): readonly string[] {
  return [...new Set(names)].sort();
}
