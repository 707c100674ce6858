/** Typed negations of the CLI device's NTP servers in the reference model. It imports nothing of the product. */
import { CLI, type Change, type Desired } from "./reference.ts";
import { type Place, taking } from "./tables.ts";

/** A server's address ends with a VLAN. `short` is `no ntp server` without an address. */
export type Negated = readonly string[] | "short";

const SERVER = `${CLI} vlan=`;

const lineOf = (server: string): string => `ntp server 192.0.2.${server}`;

export function negationLines(servers: Negated): string[] {
  return servers === "short" ? ["no ntp server"] : servers.map((each) => `no ${lineOf(each)}`);
}

export function serversIn({ nodes }: Desired): string[] {
  return Object.entries(nodes).flatMap(([place, vlan]) => (place.startsWith(SERVER) ? vlan : []));
}

export function namesServer(desired: Desired, message: string): boolean {
  return serversIn(desired).some((each) => message.includes(`"${lineOf(each)}"`));
}

/** Like an edit, a negation also removes a line that only the device has. */
export function negate(before: Desired, servers: Negated): Change {
  if (servers === "short") return { next: before, refusal: "the negation is only the start of a line" };
  const places = servers.map((each): Place => SERVER + each);
  const missed = negationLines(servers.filter((each) => !(SERVER + each in before.nodes)));
  return { next: { ...before, nodes: taking(before.nodes, {}, places) }, repairs: places, missed };
}
