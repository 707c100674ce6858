/** For each kind, what an object loses or opens when its spec changes. */
import type { InstancePath } from "../../model/path.ts";
import type { AclSpec } from "../kinds/acl.ts";
import { type AddressFamily, type BgpSpec, DIRECTIONS, type PeerDocument } from "../kinds/bgp.ts";
import { allOf } from "../kinds/fields.ts";
import type { OspfSpec, RouteSpec } from "../kinds/routing.ts";
import type { DeviceObject, KindName, SpecOf } from "./config-change.ts";
import { interfaceEffects } from "./interface-effects.ts";
import { type Statement, lostMember, removal } from "./statements.ts";
import { IP_NAMES, missing, replaced, shutdown, when } from "./wording.ts";
import { evpnEffects, isisEffects, lostAdjacencies, lostVni, targetEffects } from "./fabric-effects.ts";
import { nameList } from "../mapping/whole-objects.ts";

type Compare<Spec> = (before: Spec, after: Spec, label: string) => readonly (string | Statement)[];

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
    ...when((after.minLinks ?? 1) > (before.minLinks ?? 1), `${label} now needs ${String(after.minLinks)} links`),
  ],
  Interface: interfaceEffects,
  StaticRoute: routeEffects,
  OSPF: ospfEffects,
  BGP: bgpEffects,
  BGPPeer: peerEffects,
  NTP: serverEffects,
  DNS: (before, after, label) => [
    ...serverEffects(before, after, label),
    ...missing(before.searchDomains, after.searchDomains).map((domain) => `${label} loses search domain ${domain}`),
  ],
  Syslog: (before, after, label) => [
    ...serverEffects(before, after, label),
    ...replaced(label, "severity", before.severity, after.severity),
  ],
  User: (before, after, label) => [
    ...replaced(label, "role", before.role, after.role),
    ...when(before.passwordHash !== undefined && after.passwordHash === undefined, `${label} loses its password`),
    ...when(missing(before.sshKeys, after.sshKeys).length > 0, `${label} loses an SSH key`),
  ],
  SNMP: (before, after) => {
    // On some devices the name is the secret, so it is not shown.
    const [old, now] = [before, after].map(({ communities }) => communities?.map(({ name }) => name));
    return when(missing(old, now).length > 0, "SNMP loses a community");
  },
  LLDP: (before, after) =>
    after.enabled
      ? missing(after.disabledInterfaces, before.disabledInterfaces).flatMap((port) =>
          when(before.enabled, `LLDP is disabled on ${port}`),
        )
      : when(before.enabled, "LLDP is disabled"),
  Banner: (before, after) =>
    (["login", "motd"] as const).flatMap((field) =>
      when(before[field] !== undefined && after[field] === undefined, `the ${field} banner is removed`),
    ),
};

export function specEffects<Kind extends KindName>(
  kind: Kind,
  label: string,
  before: SpecOf<Kind>,
  after: SpecOf<Kind>,
): readonly (string | Statement)[] {
  return SPEC_EFFECTS[kind]?.(before, after, label) ?? [];
}

interface Servers {
  readonly servers: readonly { readonly address: string }[];
}

function serverEffects(before: Servers, after: Servers, label: string): string[] {
  const [old, now] = [before, after].map(({ servers }) => servers.map(({ address }) => address));
  return missing(old, now).map((address) => `${label} no longer uses server ${address}`);
}

export function removalEffects(
  kind: KindName,
  label: string,
  spec: SpecOf<KindName> | undefined,
): readonly (string | Statement)[] {
  if (spec !== undefined && "vni" in spec) return [lostVni(spec)];
  if (spec !== undefined && "net" in spec) return [removal(label), ...lostAdjacencies(spec)];
  if (spec === undefined || !("servers" in spec)) return [removal(label)];
  return specEffects(kind, label, spec, {
    ...spec,
    servers: [],
    ...("searchDomains" in spec && { searchDomains: [] }),
  });
}

/** Each with the node of its attachment. */
export function attachmentEffects(
  label: string,
  before?: DeviceObject<AclSpec>,
  after?: DeviceObject<AclSpec>,
): { message: string; paths: readonly InstancePath[] }[] {
  const [old, now] = [attachmentsOf(before), attachmentsOf(after)];
  const only = (own: typeof old, other: typeof old, verb: string): ReturnType<typeof attachmentEffects> =>
    [...own].flatMap(([traffic, paths]) =>
      other.has(traffic) ? [] : { message: `${label} ${verb} ${traffic}`, paths },
    );
  return [...only(old, now, "no longer filters"), ...only(now, old, "now filters")];
}

function attachmentsOf(acl: DeviceObject<AclSpec> | undefined): ReadonlyMap<string, readonly InstancePath[]> {
  return new Map(
    acl?.spec?.attach?.map((each, index) => [
      `${each.direction === "in" ? "incoming" : "outgoing"} traffic on ${each.interface}`,
      acl.paths.slice(index + 1, index + 2),
    ]),
  );
}

function routeEffects(before: RouteSpec, after: RouteSpec, label: string): string[] {
  if (!before.nextHops !== !after.nextHops)
    return [`${label} ${after.nextHops ? "no longer" : "now"} discards its traffic`];
  const [old, now] = [before, after].map(({ nextHops }) =>
    nextHops?.map((hop) => [hop.address, hop.interface].filter((part) => part !== undefined).join(" on ")),
  );
  return [
    ...missing(old, now).map((hop) => `${label} loses next hop ${hop}`),
    ...when(changesPreference(before, after), `${label} changes its preference`),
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

function ospfEffects(before: OspfSpec, after: OspfSpec, label: string): string[] {
  const interfacesOf = ({ areas }: OspfSpec): (OspfSpec["areas"][number]["interfaces"][number] & { area: string })[] =>
    areas.flatMap(({ id, interfaces }) => interfaces.map((each) => ({ ...each, area: id })));
  const remaining = new Map(interfacesOf(after).map((each) => [each.name, each]));
  return [
    ...replaced(label, "router ID", before.routerId, after.routerId),
    ...interfacesOf(before).flatMap(({ name, area, passive = false, pointToPoint = false }) => {
      const now = remaining.get(name);
      if (now === undefined) return [`${label} no longer runs on ${name}`];
      return [
        ...replaced(name, "OSPF area", area, now.area),
        ...when(passive !== (now.passive ?? false), `${name} is ${passive ? "no longer" : "now"} passive in OSPF`),
        ...when(pointToPoint !== (now.pointToPoint ?? false), `${name} changes its OSPF network type`),
      ];
    }),
  ];
}

function bgpEffects(before: BgpSpec, after: BgpSpec, label: string): string[] {
  return [
    ...replaced(label, "AS number", before.asn, after.asn),
    ...replaced(label, "router ID", before.routerId, after.routerId),
    // A peer may have its own address families, so only its effects say what is exchanged.
    ...when(
      familyEffects(label, before.addressFamilies, after.addressFamilies).length > 0,
      `${label} changes its address families`,
    ),
    ...missing(before.redistribute, after.redistribute).map(
      (each) => `${label} no longer redistributes ${each} routes`,
    ),
    ...missing(after.redistribute, before.redistribute).map((each) => `${label} now redistributes ${each} routes`),
  ];
}

function peerEffects(before: Partial<PeerDocument>, after: Partial<PeerDocument>, label: string): string[] {
  const toggled = (old: boolean, now: boolean, state: string): string[] =>
    when(old !== now, `${label} is ${now ? "now" : "no longer"} ${state}`);
  return [
    ...shutdown(label, before.enabled, after.enabled),
    ...replaced(label, "AS number", before.peerAs, after.peerAs),
    ...replaced(label, "group", before.group, after.group),
    ...when(before.localAs !== after.localAs, `${label} changes its local AS number`),
    ...toggled(before.bfd === true, after.bfd === true, "monitored by BFD"),
    ...replaced(label, "local address", before.localAddress, after.localAddress),
    ...replaced(label, "multihop TTL", before.multihop, after.multihop),
    ...toggled(before.password !== undefined, after.password !== undefined, "authenticated"),
    ...toggled(before.routeReflectorClient === true, after.routeReflectorClient === true, "a route reflector client"),
    ...familyEffects(label, before.addressFamilies, after.addressFamilies),
  ];
}

function familyEffects(label: string, before?: readonly AddressFamily[], after?: readonly AddressFamily[]): string[] {
  return [
    ...missing(before, after).map((family) => `${label} no longer exchanges ${IP_NAMES[family]} routes`),
    ...missing(after, before).map((family) => `${label} now exchanges ${IP_NAMES[family]} routes`),
  ];
}
