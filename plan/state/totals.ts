/** The rows of the count tables, added up for each routing table or peer. */
import { groupBy } from "../../model/grouped.ts";
import { ipv6Address } from "../../model/values/canonical-address.ts";
import type { Family } from "./prefix-source.ts";
import type { StateRow, StateTable } from "./tables.ts";

/** The parts of a key such as `192.0.2.1 vrf red (ipv4 unicast)`. */
export interface KeyParts {
  readonly name: string;
  readonly vrf: string | undefined;
  /** The address family as the device spells it. */
  readonly detail: string | undefined;
  /** Undefined unless it is IPv4 or IPv6 unicast. */
  readonly family: Family | undefined;
}

export interface Total extends KeyParts {
  readonly key: string;
  readonly rows: readonly StateRow[];
}

const KEY = /^(?<name>.*?)(?: vrf (?<vrf>.+?))?(?: \((?<detail>[^()]*)\))?$/su;
const UNICAST = /^(?<family>ipv[46])(?:[ _-]unicast)?$/u;

export function keyParts(key: string): KeyParts {
  const { name = key, vrf, detail } = KEY.exec(key)?.groups ?? {};
  const family = UNICAST.exec(detail?.toLowerCase() ?? "")?.groups?.["family"] as Family | undefined;
  return { name, vrf, detail, family };
}

/** Such as `192.0.2.0/24 vrf red`. */
export function inVrf(name: string, vrf: string | undefined): string {
  return vrf === undefined ? name : `${name} vrf ${vrf}`;
}

/** The key of a configured peer's session. IOS configures addresses in upper case. */
export function sessionKey({ peer, vrf }: { readonly peer: string; readonly vrf?: string | undefined }): string {
  return inVrf(ipv6Address(peer), vrf);
}

/** Sent prefixes have a total for each peer. Routes and received prefixes have one for each VRF and address family. */
export function totalsOf({ name, rows = [] }: StateTable): readonly Total[] {
  const keyOf = (row: StateRow): string => {
    if (name === "bgp-sent") return row.key;
    const { vrf, detail } = keyParts(row.key);
    const subject = inVrf(name === "routes" ? "all sources" : "all peers", vrf);
    return detail === undefined ? subject : `${subject} (${detail})`;
  };
  return groupBy(rows, keyOf).map((own) => ({ ...keyParts(keyOf(own[0])), key: keyOf(own[0]), rows: own }));
}

/** These routes follow from the configuration, and from interfaces, which have their own table. No total includes them. */
export function isLocalSource(name: string): boolean {
  return /^(?:connected|direct|local|static|kernel)/iu.test(name);
}

/** The routes of an EVPN or VPN come and go with its hosts and sites. */
export function isOverlay({ detail = "" }: KeyParts): boolean {
  return /vpn/iu.test(detail);
}

export function sumOf(rows: readonly StateRow[]): number {
  return rows.reduce((sum, { value }) => sum + Number(value), 0);
}

/** Whether both count the same VRF and address family. A count without a family is of all families. */
export function isSameScope(a: KeyParts, b: KeyParts): boolean {
  if (a.vrf !== b.vrf) return false;
  if (a.detail === undefined || b.detail === undefined) return true;
  return (a.family ?? a.detail) === (b.family ?? b.detail);
}
