/** BGP and BGPPeer. */
import { z } from "zod";
import { peerSubject } from "../status.ts";
import {
  IP_VERSIONS,
  type IpVersion,
  allOf,
  asNumber,
  description,
  enabled,
  integer,
  ipAddress,
  ipVersionOf,
  listOf,
  secret,
  text,
  vrf,
} from "./fields.ts";
import { type Kind, named } from "./kind.ts";

const addressFamilies = listOf(z.enum(IP_VERSIONS)).min(1);

const bgp = z.strictObject({
  asn: asNumber.describe("Local AS number."),
  routerId: z.ipv4("expected an IPv4 address").optional(),
  vrf,
  addressFamilies: addressFamilies.optional().describe("List of ipv4, ipv6 (unicast). Default: ipv4."),
  maximumPaths: integer(1, 1024).optional().describe("Equal-cost eBGP paths, also from different neighbouring ASes."),
  redistribute: listOf(z.enum(["connected", "static"]))
    .default([])
    .describe("List of connected, static."),
});

export const VPN_FAMILIES = ["evpn", "vpnv4", "vpnv6"] as const;
export const ADDRESS_FAMILIES = [...IP_VERSIONS, ...VPN_FAMILIES] as const;
export type VpnFamily = (typeof VPN_FAMILIES)[number];
export type AddressFamily = (typeof ADDRESS_FAMILIES)[number];

const policies = z.union([text, listOf(text).min(1)], "expected a policy or a list of policies").optional();

/** A peer inherits these from its group. */
export const SESSION_FIELDS = {
  localAs: asNumber.optional().describe("The AS number that the peer sees, if not that of the process."),
  localAddress: ipAddress.optional().describe("Source address of the session."),
  password: secret.optional().describe("TCP MD5 key, as { secretRef: REF }."),
  holdTime: integer(3, 65_535).optional().describe("Seconds. The keepalive interval is a third of it."),
  multihop: integer(2, 255).optional().describe("TTL of an eBGP session."),
  bfd: z.boolean().optional(),
  routeReflectorClient: z.boolean().optional(),
  addressFamilies: listOf(z.enum(ADDRESS_FAMILIES))
    .min(1)
    .optional()
    .describe("List of ipv4, ipv6, evpn, vpnv4, vpnv6. Default: the group's, else that of the address."),
  importPolicy: policies.describe(
    "An existing policy or route map, or a list as the whole chain. A new external peer needs one, or allRoutes.",
  ),
  exportPolicy: policies.describe("Likewise. Without one, BGP and redistributed routes are advertised."),
};

const peer = z.strictObject({
  address: ipAddress,
  group: text.optional().describe("An existing BGPGroup. Its settings take the place of the defaults below."),
  peerAs: asNumber.optional().describe("Required, unless the group has it."),
  vrf,
  description,
  enabled,
  ...SESSION_FIELDS,
});

export type BgpSpec = z.output<typeof bgp>;
export type PeerDocument = z.output<typeof peer>;

/** A peer as families map it: single policies and unicast families have rules of their own. */
export interface PeerSpec extends PeerDocument {
  peerAs: number;
  /** The document omits `peerAs`, so it must not be written. */
  inheritsAs?: boolean;
  addressFamilies?: IpVersion[] | undefined;
  /** Undefined leaves them as they are. */
  vpnFamilies?: VpnFamily[] | undefined;
  /** Those that the peer does not have yet, from the document or from its new group. */
  newVpnFamilies?: VpnFamily[];
  importPolicy?: string | undefined;
  exportPolicy?: string | undefined;
  importChain?: string[] | undefined;
  exportChain?: string[] | undefined;
}

export const bgpKind: Kind<BgpSpec> = {
  schema: bgp,
  lists: { addressFamilies: { hasDefault: true }, redistribute: {} },
  defaults: () => ({ addressFamilies: ["ipv4"] }),
  identify: (spec) => named(String(spec.asn), spec.vrf),
};

export const peerDocumentKind: Kind<PeerDocument> = {
  normal: withJoinedChains,
  schema: peer
    .refine((spec) => (spec.peerAs ?? spec.group) !== undefined, {
      path: ["peerAs"],
      error: "expected peerAs or group",
    })
    .refine((spec) => ipVersionOf(spec.localAddress ?? spec.address) === ipVersionOf(spec.address), {
      path: ["localAddress"],
      error: "expected the IP version of address",
    }),
  lists: { addressFamilies: { hasDefault: true }, importPolicy: {}, exportPolicy: {} },
  defaults: ({ address, group }) => ({
    enabled: true,
    ...(group === undefined && { addressFamilies: [ipVersionOf(address)] }),
  }),
  identify: (spec) => ({ ...peerSubject(spec.address, spec.vrf), ...(spec.enabled === false && { disabled: true }) }),
};

/** For readers. They give no chains or VPN families. */
export const peerKind = {
  ...peerDocumentKind,
  schema: peerDocumentKind.schema.refine(({ peerAs }) => peerAs !== undefined, {
    path: ["peerAs"],
    error: "it has no AS number",
  }),
} as Kind<PeerSpec>;

/** Their order counts. */
export function withJoinedChains<Spec extends Pick<PeerDocument, "importPolicy" | "exportPolicy">>(spec: Spec): Spec {
  const [importPolicy, exportPolicy] = [spec.importPolicy, spec.exportPolicy].map(
    (each) => each && allOf(each).join(", "),
  );
  return { ...spec, importPolicy, exportPolicy };
}

export const DIRECTIONS = ["import", "export"] as const;
export type Direction = (typeof DIRECTIONS)[number];

/** The policies in effect for one address family and direction of a session, inherited ones included. */
export interface RouteFilter<Family extends string = IpVersion> {
  readonly family: Family;
  readonly direction: Direction;
  /** In the order of evaluation. */
  readonly policies: readonly string[];
  /** For routes that no policy decides. */
  readonly otherwise: "accept" | "reject" | "unknown";
  /** One of `policies` is an expression over policies, such as `( one || other )`. */
  readonly hasExpression?: true;
  /** It has no `policies`, but may inherit some from a template that was not read. */
  readonly mayInherit?: true;
}

/** Why a peer's `importPolicy` or `exportPolicy` is not read. */
export const DIFFERENT_POLICIES = "the peer does not have the same policies in each address family";

export const NESTED_TEMPLATES = "the peer has a policy template that inherits from another";

/** In `foreignProtocols`: a policy accepts routes whatever their protocol. */
export const OTHER_PROTOCOLS = "connected, static and IGP";

/** Facts about a peer for which its spec has no field. */
export interface PeerSession {
  /** The AS number that the peer sees. */
  readonly localAs: number | undefined;
  /** For a device that can tell eBGP from iBGP without the peer's AS number. */
  readonly isExternal?: boolean | undefined;
  /** The filters of the active families besides IPv4 and IPv6 unicast, by the device's names. */
  readonly otherFamilies: readonly RouteFilter<string>[];
  /** The filters of families that the device may or may not activate. */
  readonly possibleFamilies?: readonly RouteFilter<string>[];
  /** The protocols whose routes the export policies may advertise although BGP does not redistribute them. */
  readonly foreignProtocols?: readonly string[];
  /** The export policies end in a term that accepts any route of the routing table. */
  readonly exportsWholeTable?: () => boolean;
}

export function isExternalPeer({ spec, session }: { readonly spec: unknown; readonly session?: PeerSession }): boolean {
  return session?.isExternal ?? (spec as PeerDocument).peerAs !== session?.localAs;
}

/** The kinds that create sessions. */
export const PEER_KINDS: ReadonlySet<string> = new Set(["BGPPeer", "BGPDynamicPeer"]);

export interface PeerPolicy {
  readonly direction: Direction;
  readonly field: `${Direction}Policy`;
  readonly policy: string;
}

export function keepaliveOf({ holdTime }: Pick<PeerSpec, "holdTime">): number | undefined {
  return holdTime === undefined ? undefined : Math.floor(holdTime / 3);
}

export function peerPolicies(spec: PeerSpec): PeerPolicy[] {
  return DIRECTIONS.flatMap((direction) => {
    const field = `${direction}Policy` as const;
    const policy = spec[field];
    return policy === undefined ? [] : [{ direction, field, policy }];
  });
}

/** Names the BGP instance of a peer in messages. */
export function instanceLabel(spec: Pick<PeerSpec, "vrf">): string {
  return spec.vrf === undefined ? "BGP" : `BGP in VRF ${spec.vrf}`;
}
