/** What a change does to a filter: the packets or routes that it newly permits and newly denies. */
import type { InstancePath } from "../../model/path.ts";

/** A type alias, like `Route`, so that it counts as JSON. */
export type Packet = {
  /** `tcp`, `udp`, `icmp`, `icmpv6` or a number. */
  readonly protocol: string | number;
  readonly source: string;
  readonly destination: string;
  readonly sourcePort?: number;
  readonly destinationPort?: number;
  readonly icmpType?: number;
  readonly icmpCode?: number;
  /** A TCP segment with ACK or RST. Absent: the first segment of a connection. */
  readonly established?: true;
} & Pick<Attributes, "interfaces">;

export type Route = { readonly prefix: string } & Attributes;

/** An attribute that is absent is empty or has its default value, or has no part in the result. */
export type Attributes = {
  readonly asPath?: string;
  readonly communities?: readonly string[];
  readonly largeCommunities?: readonly string[];
  readonly extendedCommunities?: readonly string[];
  /** Those of the next hops. */
  readonly interfaces?: readonly string[];
  readonly protocol?: string;
  readonly tag?: string;
  readonly metric?: string;
  readonly localPreference?: string;
  readonly origin?: string;
  readonly routeType?: string;
  readonly sourceVrf?: string;
  readonly rpki?: string;
};

/** A set of packets or routes, such as `tcp/22 from outside 198.51.100.0/24`. */
export interface Traffic {
  readonly text: string;
  readonly example: Packet | Route;
}

/** Routes that pass before and after, with other attributes. */
export interface AttributeChange extends Traffic {
  /** The settings that differ, such as `set local-preference 100`. */
  readonly before: readonly string[];
  readonly after: readonly string[];
}

/** What happens to one packet or route. */
export type Fate = "same" | "permitted" | "denied" | "modified" | "unknown";

export interface Difference {
  /** `unknown` may have `permits` and `denies` too. Those are certain, but there may be more. */
  readonly verdict: "same" | "changed" | "unknown";
  readonly permits: readonly Traffic[];
  readonly denies: readonly Traffic[];
  readonly modifies: readonly AttributeChange[];
  /** One of these three lists was too long, and has only its first items. */
  readonly isAbridged: boolean;
  /** The lines that are not modelled and could matter, or another reason for `unknown`. */
  readonly unknown: readonly string[];
  /** It permits something new, or may. */
  readonly mayOpen: boolean;
  /** For a route, it takes absent attributes as empty. */
  readonly fateOf: (sample: Packet | Route) => Fate;
  /** The fates of the routes with this prefix, whatever their attributes. `passesBefore`: only of those that pass now. */
  readonly fatesOfPrefix: (prefix: string, options?: { readonly passesBefore?: boolean }) => ReadonlySet<Fate>;
}

/** One address family of a BGP session, in one direction. */
export interface Session {
  readonly peer: string;
  /** Absent: the default VRF. */
  readonly vrf?: string | undefined;
  /** Such as `ipv4`, `ipv6` or `l2vpn evpn`. The two unicast families have no second word. */
  readonly family: string;
  readonly direction: "in" | "out";
}

export interface FilterChange extends Difference {
  /** Such as `access list` or `route-map`. */
  readonly kind: string;
  readonly name: string;
  /** The interfaces, peers and other lines at which the difference applies. */
  readonly usedBy: readonly string[];
  /** What happens to the filter, if more than an edit: `attached`, `deleted`, `replaces OLD`. */
  readonly event?: string | undefined;
  /** The changed nodes behind it. */
  readonly paths: readonly InstancePath[];
  /** Those of `paths` that have further effects, of which the comparison says nothing. */
  readonly partlyExplained?: readonly InstancePath[] | undefined;
  /** The routes that it permits are withheld, as by the suppress map of an aggregate. */
  readonly isSuppressing?: boolean | undefined;
  /** What it permits is selected for policy routing or NAT. Other packets are forwarded as usual. */
  readonly isSelector?: boolean | undefined;
  /** Its sessions did not exist, so it takes nothing away. */
  readonly isNew?: boolean | undefined;
  /** The changes at its users say all that follows from it, so a plan leaves it out. */
  readonly isCovered?: boolean | undefined;
  /** Nothing uses it both before and after. An edited access list never counts, because a server may name it. */
  readonly isIdle?: boolean | undefined;
}

/** The result of all filters of a session, or of a line such as `redistribute`. Equal results are one. */
export interface RoutingChange extends FilterChange {
  /** Empty for a line. */
  readonly sessions: readonly Session[];
}

export interface FilterChanges {
  /** Each filter that is edited, attached or detached, by itself. */
  readonly filters: readonly FilterChange[];
  readonly routing: readonly RoutingChange[];
  /** The nodes of new BGP peers, which have no session to reset. */
  readonly newPeers?: readonly InstancePath[] | undefined;
}
