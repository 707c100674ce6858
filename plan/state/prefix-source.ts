/** How a device lists the prefixes that its state tables count. */

export type Family = "ipv4" | "ipv6";

/** One unicast routing table. */
export interface RouteScope {
  /** Absent for the default VRF. */
  readonly vrf?: string | undefined;
  readonly family: Family;
}

export interface PeerScope extends RouteScope {
  /** An address, or the interface of an unnumbered peer. */
  readonly peer: string;
}

/** One usable next hop of a route, whether or not the device prefers it. */
export interface RoutePath {
  readonly prefix: string;
  /** `connected` (also for the device's own addresses), `static`, `bgp`, or the device's word for another source. */
  readonly protocol: string;
  /** The outgoing interface, if the device shows it. */
  readonly port?: string | undefined;
}

/** Each prefix is in the form of `canonicalPrefix`. A function throws if it cannot tell all of its result. */
export interface PeerPrefixSource {
  /** The prefixes of this peer that the import policy has accepted. */
  received(scope: PeerScope): Promise<readonly string[]>;
  sent(scope: PeerScope): Promise<readonly string[]>;
  /** Those before the import policy, as far as the device keeps them. No state table counts them. */
  prePolicy(scope: PeerScope): Promise<readonly string[]>;
  /** The size of that list. If the device keeps no rejected prefixes, it is 0 or the number of accepted ones. */
  prePolicyCount(scope: PeerScope): Promise<number>;
}

export interface PrefixSource extends PeerPrefixSource {
  /** Without link-local and multicast prefixes. */
  routes(scope: RouteScope): Promise<readonly RoutePath[]>;
  /** The prefixes that have a best path in BGP's own table. Absent if the profile has no command for it. */
  readonly bgpTable?: ((scope: RouteScope) => Promise<readonly string[]>) | undefined;
  /** The paths of exactly this prefix, without listing the table. Empty if only a shorter prefix covers it. */
  route(scope: RouteScope, prefix: string): Promise<readonly RoutePath[]>;
}
