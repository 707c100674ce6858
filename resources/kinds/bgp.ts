/** BGP and BGPPeer. */
import { z } from "zod";
import { peerSubject } from "../status.ts";
import {
  IP_VERSIONS,
  type IpVersion,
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

const peer = z.strictObject({
  address: ipAddress,
  peerAs: asNumber,
  vrf,
  description,
  enabled,
  localAddress: ipAddress.optional().describe("Source address of the session."),
  password: secret.optional().describe("TCP MD5 key, as { secretRef: REF }."),
  holdTime: integer(3, 65_535).optional().describe("Seconds. The keepalive interval is a third of it."),
  multihop: integer(2, 255).optional().describe("TTL of an eBGP session."),
  routeReflectorClient: z.boolean().optional(),
  addressFamilies: addressFamilies.optional().describe("List of ipv4, ipv6 (unicast). Default: that of the address."),
  importPolicy: text.optional().describe("An existing policy or route map. Default: accept all routes."),
  exportPolicy: text
    .optional()
    .describe("An existing policy or route map. Default: advertise BGP and redistributed routes."),
});

export type BgpSpec = z.output<typeof bgp>;
export type PeerSpec = z.output<typeof peer>;

export const bgpKind: Kind<BgpSpec> = {
  schema: bgp,
  lists: { addressFamilies: { hasDefault: true }, redistribute: {} },
  defaults: () => ({ addressFamilies: ["ipv4"] }),
  identify: (spec) => named(String(spec.asn), spec.vrf),
};

export const peerKind: Kind<PeerSpec> = {
  schema: peer.refine((spec) => ipVersionOf(spec.localAddress ?? spec.address) === ipVersionOf(spec.address), {
    path: ["localAddress"],
    error: "expected the IP version of address",
  }),
  lists: { addressFamilies: { hasDefault: true }, importPolicy: {}, exportPolicy: {} },
  defaults: ({ address }) => ({ enabled: true, addressFamilies: [ipVersionOf(address)] }),
  identify: (spec) => ({ ...peerSubject(spec.address, spec.vrf), ...(spec.enabled === false && { disabled: true }) }),
};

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
}

/** In `foreignProtocols`: a policy accepts routes whatever their protocol. */
export const OTHER_PROTOCOLS = "connected, static and IGP";

/** Facts about a peer for which its spec has no field. */
export interface PeerSession {
  /** The AS number that the peer sees. */
  readonly localAs: number | undefined;
  /** The filters of the active families besides IPv4 and IPv6 unicast, by the device's names. */
  readonly otherFamilies: readonly RouteFilter<string>[];
  /** The filters of families that the device may or may not activate. */
  readonly possibleFamilies?: readonly RouteFilter<string>[];
  /** The protocols whose routes the export policies may advertise although BGP does not redistribute them. */
  readonly foreignProtocols?: readonly string[];
}

export interface PeerPolicy {
  readonly direction: Direction;
  readonly field: `${Direction}Policy`;
  readonly policy: string;
}

export function keepaliveOf({ holdTime }: PeerSpec): number | undefined {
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
export function instanceLabel(spec: PeerSpec): string {
  return spec.vrf === undefined ? "BGP" : `BGP in VRF ${spec.vrf}`;
}
