/** What the packet evaluators share. */
import ipaddr from "ipaddr.js";
import type { NativeNode } from "../routes/native-node.ts";

export interface Packet {
  readonly version: "ipv4" | "ipv6";
  readonly protocol: number;
  readonly source: string;
  readonly destination: string;
  readonly sourcePort?: number;
  readonly destinationPort?: number;
  readonly icmpType?: number;
  readonly icmpCode?: number;
}

/** Where a packet crosses the device: on unit 0 of a port. */
export interface Crossing {
  readonly port: string;
  readonly direction: "in" | "out";
}

/** True if the packet passes. */
export type Evaluator = (root: NativeNode, crossing: Crossing, packet: Packet) => boolean;

export const ENDS = ["source", "destination"] as const;

export function inPrefix(address: string, prefix: string): boolean {
  return ipaddr.parse(address).match(ipaddr.parseCIDR(prefix));
}

export function isBetween(value: number | undefined, from: number, to: number = from): boolean {
  return value !== undefined && from <= value && value <= to;
}

export function isNeighborDiscovery({ protocol, icmpType }: Packet): boolean {
  return protocol === 58 && isBetween(icmpType, 135, 136);
}

/** Fails on a keyword that it does not know. */
export function numberOf(keywords: Readonly<Record<string, number>>, text: string): number {
  const number = keywords[text] ?? Number(text);
  if (Number.isNaN(number)) throw new Error(`the packet evaluator does not know ${text}`);
  return number;
}

/** An absent condition holds. */
export function holds(text: string | undefined, test: (text: string) => boolean): boolean {
  return text === undefined || test(text);
}

export function byNumber(entries: readonly NativeNode[]): NativeNode[] {
  return [...entries].sort((a, b) => Number(a.key) - Number(b.key));
}
