/** The leaks that the present tables show before the write: all routes, a default route, or an aggregate of a peer's routes. */
import { prefixContains } from "../../model/values/address-bits.ts";
import { readPrefixName } from "./prefix-names.ts";
import type { Family } from "./prefix-source.ts";
import type { StateRead } from "./state-read.ts";
import { keyParts } from "./totals.ts";

/** A session whose outbound policy a change opens wide. */
export interface Exposure {
  readonly session: string;
  readonly routes: "all routes" | "further routes of any prefix" | "a default route";
  /** Absent if the configuration does not tell. */
  readonly family?: Family;
  /** The change creates the session. */
  readonly isNew: boolean;
}

export interface Leak extends Pick<Exposure, "session"> {
  readonly routes: Exposure["routes"] | "its management subnet";
  /** Only of the management subnet, which a new session would get. */
  readonly prefix?: string;
  /** For a new session or address family: the external peers whose routes it would get. */
  readonly sources?: readonly string[];
}

/** A new aggregate that has none of the network's own routes, so that it claims another network's addresses. */
export interface ForeignAggregate {
  /** In the form of `except`. */
  readonly name: string;
  /** The external sessions that supply its routes. */
  readonly sources: readonly string[];
}

export const DEFAULT_ROUTES: Readonly<Record<Family, string>> = { ipv4: "0.0.0.0/0", ipv6: "::/0" };

export function isDefaultRoute(prefix: string): boolean {
  return prefix.endsWith("/0");
}

/** A new peer in a VRF is taken for a site of a VPN, which is meant to get that VRF's routes. */
export function predictLeaks(read: StateRead, exposures: readonly Exposure[]): readonly Leak[] {
  const sourcesOf = (family: Family | undefined): readonly string[] => {
    const rows = read.received({ family: family ?? "ipv4" }).filter(({ value }) => value !== 0);
    return rows.map(({ of = "" }) => of).filter((session) => isExternal(read, session));
  };
  const hasFamily = ({ session, family }: Exposure): boolean =>
    family === undefined ||
    !read.isRead("bgp-sent") ||
    read.rows("bgp-sent").some(({ key, of }) => of === session && keyParts(key).family === family);
  return exposures.flatMap((exposure) => {
    const { session, routes, family, isNew } = exposure;
    if (!isNew && !isExternal(read, session)) return [];
    if (!isNew && hasFamily(exposure)) return { session, routes };
    const sources = sourcesOf(family).filter((each) => each !== session);
    return keyParts(session).vrf === undefined && sources.length > 0 ? { session, routes, sources } : [];
  });
}

export function foreignAggregates(read: StateRead, names: readonly string[]): readonly ForeignAggregate[] {
  return names.flatMap((name) => {
    const { prefix, ...scope } = readPrefixName(name);
    const external = read.received(scope).filter(({ of = "" }) => isExternal(read, of));
    const routes = [...(read.routes(scope)?.paths ?? [])].filter(([each]) => prefixContains(prefix, each));
    const suppliers = routes.map(([each, paths]) =>
      paths.every(({ protocol }) => protocol === "bgp")
        ? external.filter(({ key }) => read.has("bgp-received", key, each))
        : [],
    );
    if (routes.length === 0 || suppliers.some((rows) => rows.length === 0)) return [];
    return { name, sources: [...new Set(suppliers.flat().map(({ of = "" }) => of))] };
  });
}

function isExternal(read: StateRead, session: string): boolean {
  return read.isUp("bgp", session) && !read.row("bgp", session)?.internal;
}
