/** Routes, and the rules of BGP that hold for every vendor. */
import type { NativeNode } from "./native-node.ts";

export interface Route {
  readonly prefix: string;
  /** A `bgp` route was learned from another eBGP peer. On import, every route is one. */
  readonly protocol: "bgp" | "static" | "connected" | "ospf";
  readonly path?: readonly number[];
}

export interface Session {
  readonly peer: string;
  readonly vrf?: string;
  readonly direction: "import" | "export";
}

export interface Attributes {
  path: readonly number[];
  med?: number | undefined;
  localPreference?: number | undefined;
}

/** On export, as the peer receives the route. On import, as the device stores it. */
export type Outcome = Readonly<Attributes> | "rejected";
export type Evaluator = (root: NativeNode, session: Session, route: Route) => Outcome;

/** Adds the local AS for an external peer, which gets no local preference (RFC 4271, 5.1). */
export function accepted(
  { path, med, localPreference = 100 }: Attributes,
  { direction }: Session,
  localAs: number,
  peerAs: number,
): Attributes {
  const leavesAs = direction === "export" && peerAs !== localAs;
  return leavesAs ? { path: [localAs, ...path], med, localPreference: undefined } : { path, med, localPreference };
}

export function asNumbers(text: string | undefined): number[] {
  return (text?.match(/[\d.]+/gu) ?? []).map((each) =>
    each.split(".").reduce((sum, part) => sum * 65_536 + Number(part), 0),
  );
}

export function asNumber(text: string | undefined): number {
  const number = asNumbers(text).at(0);
  if (number === undefined) throw new Error("an AS number is missing");
  return number;
}

export function versionOf(prefix: string): "ipv4" | "ipv6" {
  return prefix.includes(":") ? "ipv6" : "ipv4";
}

export function maximumLength(prefix: string): number {
  return versionOf(prefix) === "ipv4" ? 32 : 128;
}

export function lengthOf(prefix: string): number {
  return Number(prefix.split("/")[1] ?? maximumLength(prefix));
}

function bitsOf(prefix: string): string {
  const address = prefix.replace(/\/.*/u, "");
  const bits = (text: string, radix: number, width: number): string =>
    (text.match(/[\da-f]+/giu) ?? []).map((each) => parseInt(each, radix).toString(2).padStart(width, "0")).join("");
  if (versionOf(prefix) === "ipv4") return bits(address, 10, 8);
  const [head = "", tail = ""] = address.split("::").map((each) => bits(each, 16, 16));
  return head.padEnd(128 - tail.length, "0") + tail;
}

export function contains(outer: string, inner: string): boolean {
  if (versionOf(outer) !== versionOf(inner) || lengthOf(inner) < lengthOf(outer)) return false;
  return bitsOf(inner).startsWith(bitsOf(outer).slice(0, lengthOf(outer)));
}

export function isWithin(route: Route, prefix: string, from: number, to: number): boolean {
  return contains(prefix, route.prefix) && from <= lengthOf(route.prefix) && lengthOf(route.prefix) <= to;
}

/** For the entries of a prefix set, whose keys are the prefix and `exact` or `FROM..TO`. */
export function isInSet(route: Route, entries: readonly NativeNode[]): boolean {
  return entries.some(({ values: [prefix = "", range = ""] }) => {
    const [from = 0, to = from] = range === "exact" ? [lengthOf(prefix)] : range.split("..").map(Number);
    return isWithin(route, prefix, from, to);
  });
}
