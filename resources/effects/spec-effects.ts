/** For each kind, what an object loses or opens when its spec changes. */
import { type CodedText, coded } from "../../model/coded-text.ts";
import { type AddressFamily, type BgpSpec, DIRECTIONS, type PeerDocument } from "../kinds/bgp.ts";
import { allOf } from "../kinds/fields.ts";
import type { OspfSpec, RouteSpec } from "../kinds/routing.ts";
import type { KindName, SpecOf } from "./config-change.ts";
import { interfaceEffects } from "./interface-effects.ts";
import { type Statement, lostMember, removal } from "./statements.ts";
import { IP_NAMES, missing, replaced, shutdown, when } from "./wording.ts";
import { evpnEffects, isisEffects, lostAdjacencies, lostVni, targetEffects } from "./fabric-effects.ts";
import { nameList } from "../mapping/whole-objects.ts";

type Compare<Spec> = (before: Spec, after: Spec, label: string) => readonly Statement[];

const SPEC_EFFECTS: { readonly [Kind in KindName]?: Compare<SpecOf<Kind>> } = {
  VRF: targetEffects,
  VTEP: (before, after, label) => replaced(label, "source", before.sourceInterface, after.sourceInterface),
  EVPNInstance: evpnEffects,
  ISIS: isisEffects,
  // Its dynamic peers have no effects of their own.
  BGPGroup: (before, after, label) => [
    ...peerEffects(before, after, label),
    ...DIRECTIONS.flatMap((each) =>
      replaced(
        label,
        `${each} policy`,
        nameList(allOf(before[`${each}Policy`])) ?? "none",
        nameList(allOf(after[`${each}Policy`])) ?? "none",
      ),
    ),
  ],
  BGPDynamicPeer: (before, after, label) => [
    ...replaced(label, "group", before.group, after.group),
    ...replaced(label, "allowed AS numbers", before.allowedAs?.join(", "), after.allowedAs?.join(", ")),
  ],
  LAG: (before, after, label) => [
    ...missing(before.members, after.members).map((member) => lostMember(label, member)),
    ...replaced(label, "LACP mode", before.lacp, after.lacp),
    ...when(
      (after.minLinks ?? 1) > (before.minLinks ?? 1),
      coded("more-min-links", [label, after.minLinks], `${label} now needs ${String(after.minLinks)} links`),
    ),
  ],
  Interface: interfaceEffects,
  StaticRoute: routeEffects,
  OSPF: ospfEffects,
  BGP: bgpEffects,
  BGPPeer: peerEffects,
  NTP: serverEffects,
  DNS: (before, after, label) => [
    ...serverEffects(before, after, label),
    ...missing(before.searchDomains, after.searchDomains).map((domain) =>
      coded("lost-search-domain", [label, domain], `${label} loses search domain ${domain}`),
    ),
  ],
  Syslog: (before, after, label) => [
    ...serverEffects(before, after, label),
    ...replaced(label, "severity", before.severity, after.severity),
  ],
  User: (before, after, label) => [
    ...replaced(label, "role", before.role, after.role),
    ...when(
      before.passwordHash !== undefined && after.passwordHash === undefined,
      coded("lost-password", [label], `${label} loses its password`),
    ),
    ...when(
      missing(before.sshKeys, after.sshKeys).length > 0,
      coded("lost-ssh-key", [label], `${label} loses an SSH key`),
    ),
  ],
  SNMP: (before, after) => {
    // On some devices the name is the secret, so it is not shown.
    const [old, now] = [before, after].map(({ communities }) => communities?.map(({ name }) => name));
    return when(missing(old, now).length > 0, coded("lost-community", [], "SNMP loses a community"));
  },
  LLDP: (before, after) =>
    after.enabled
      ? missing(after.disabledInterfaces, before.disabledInterfaces).flatMap((port) =>
          when(before.enabled, coded("lldp-disabled", [port], `LLDP is disabled on ${port}`)),
        )
      : when(before.enabled, coded("lldp-disabled", [], "LLDP is disabled")),
  Banner: (before, after) =>
    (["login", "motd"] as const).flatMap((field) =>
      when(
        before[field] !== undefined && after[field] === undefined,
        coded("lost-banner", [field], `the ${field} banner is removed`),
      ),
    ),
};

export function specEffects<Kind extends KindName>(
  kind: Kind,
  label: string,
  before: SpecOf<Kind>,
  after: SpecOf<Kind>,
): readonly Statement[] {
  return SPEC_EFFECTS[kind]?.(before, after, label) ?? [];
}

interface Servers {
  readonly servers: readonly { readonly address: string }[];
}

function serverEffects(before: Servers, after: Servers, label: string): CodedText[] {
  const [old, now] = [before, after].map(({ servers }) => servers.map(({ address }) => address));
  return missing(old, now).map((address) =>
    coded("lost-server", [label, address], `${label} no longer uses server ${address}`),
  );
}

export function removalEffects(
  kind: KindName,
  label: string,
  spec: SpecOf<KindName> | undefined,
): readonly Statement[] {
  if (spec !== undefined && "vni" in spec) return [lostVni(spec)];
  if (spec !== undefined && "net" in spec) return [removal(label), ...lostAdjacencies(spec)];
  if (spec === undefined || !("servers" in spec)) return [removal(label)];
  return specEffects(kind, label, spec, {
    ...spec,
    servers: [],
    ...("searchDomains" in spec && { searchDomains: [] }),
  });
}

function routeEffects(before: RouteSpec, after: RouteSpec, label: string): CodedText[] {
  const discards = !after.nextHops;
  if (!before.nextHops !== discards)
    return [coded("discards", [label, discards], `${label} ${discards ? "now" : "no longer"} discards its traffic`)];
  const [old, now] = [before, after].map(({ nextHops }) =>
    nextHops?.map((hop) => [hop.address, hop.interface].filter((part) => part !== undefined).join(" on ")),
  );
  return [
    ...missing(old, now).map((hop) => coded("lost-next-hop", [label, hop], `${label} loses next hop ${hop}`)),
    ...when(changesPreference(before, after), coded("changed-preference", [label], `${label} changes its preference`)),
  ];
}

function changesPreference(before: RouteSpec, after: RouteSpec): boolean {
  const pairs = (before.nextHops ?? []).flatMap((old) =>
    (after.nextHops ?? [])
      .filter((hop) => hop.address === old.address && hop.interface === old.interface)
      .map((hop) => [old.preference, hop.preference]),
  );
  return (pairs.length > 0 ? pairs : [[]]).some(([old = before.preference, now = after.preference]) => old !== now);
}

function ospfEffects(before: OspfSpec, after: OspfSpec, label: string): CodedText[] {
  const interfacesOf = ({ areas }: OspfSpec): (OspfSpec["areas"][number]["interfaces"][number] & { area: string })[] =>
    areas.flatMap(({ id, interfaces }) => interfaces.map((each) => ({ ...each, area: id })));
  const remaining = new Map(interfacesOf(after).map((each) => [each.name, each]));
  return [
    ...replaced(label, "router ID", before.routerId, after.routerId),
    ...interfacesOf(before).flatMap(({ name, area, passive = false, pointToPoint = false }) => {
      const now = remaining.get(name);
      if (now === undefined) return [coded("lost-ospf-interface", [label, name], `${label} no longer runs on ${name}`)];
      return [
        ...replaced(name, "OSPF area", area, now.area),
        ...when(
          passive !== (now.passive ?? false),
          coded("ospf-passive", [name, !passive], `${name} is ${passive ? "no longer" : "now"} passive in OSPF`),
        ),
        ...when(
          pointToPoint !== (now.pointToPoint ?? false),
          coded("changed-ospf-network-type", [name], `${name} changes its OSPF network type`),
        ),
      ];
    }),
  ];
}

function bgpEffects(before: BgpSpec, after: BgpSpec, label: string): CodedText[] {
  return [
    ...replaced(label, "AS number", before.asn, after.asn),
    ...replaced(label, "router ID", before.routerId, after.routerId),
    // A peer may have its own address families, so only its effects say what is exchanged.
    ...when(
      familyEffects(label, before.addressFamilies, after.addressFamilies).length > 0,
      coded("changed-families", [label], `${label} changes its address families`),
    ),
    ...missing(before.redistribute, after.redistribute).map((each) =>
      coded("lost-redistribution", [label, each], `${label} no longer redistributes ${each} routes`),
    ),
    ...missing(after.redistribute, before.redistribute).map((each) =>
      coded("new-redistribution", [label, each], `${label} now redistributes ${each} routes`),
    ),
  ];
}

function peerEffects(before: Partial<PeerDocument>, after: Partial<PeerDocument>, label: string): CodedText[] {
  const toggled = (code: string, old: boolean, now: boolean, state: string): CodedText[] =>
    when(old !== now, coded(code, [label, now], `${label} is ${now ? "now" : "no longer"} ${state}`));
  return [
    ...shutdown(label, before.enabled, after.enabled),
    ...replaced(label, "AS number", before.peerAs, after.peerAs),
    ...replaced(label, "group", before.group, after.group),
    ...when(
      before.localAs !== after.localAs,
      coded("changed-local-as", [label], `${label} changes its local AS number`),
    ),
    ...toggled("bfd", before.bfd === true, after.bfd === true, "monitored by BFD"),
    ...replaced(label, "local address", before.localAddress, after.localAddress),
    ...replaced(label, "multihop TTL", before.multihop, after.multihop),
    ...toggled("authentication", before.password !== undefined, after.password !== undefined, "authenticated"),
    ...toggled(
      "reflector-client",
      before.routeReflectorClient === true,
      after.routeReflectorClient === true,
      "a route reflector client",
    ),
    ...familyEffects(label, before.addressFamilies, after.addressFamilies),
  ];
}

function familyEffects(
  label: string,
  before?: readonly AddressFamily[],
  after?: readonly AddressFamily[],
): CodedText[] {
  return [
    ...missing(before, after).map((family) =>
      coded("lost-family", [label, family], `${label} no longer exchanges ${IP_NAMES[family]} routes`),
    ),
    ...missing(after, before).map((family) =>
      coded("new-family", [label, family], `${label} now exchanges ${IP_NAMES[family]} routes`),
    ),
  ];
}
