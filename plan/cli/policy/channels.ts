/** A channel is one way for routes: a peer's address family in one direction, or a line that filters or originates routes. */
import { appendTo, getOrCreate } from "../../../model/grouped.ts";
import { type PlacedLine, quotedLine } from "../placed-lines.ts";
import type { PeerScope, PolicyLine } from "./policy-lines.ts";
import type { Gate, RoutingPolicy } from "./routing-policy.ts";

export interface Channel {
  readonly id: string;
  /** For messages. */
  readonly name: string;
  readonly line: PlacedLine;
  readonly peer?: PeerScope;
  readonly direction?: "in" | "out";
  /** Undefined if the configuration says nothing about it. */
  gateIn(policy: RoutingPolicy): Gate | undefined;
}

/** The channels of two configurations, found by the lines that decide their gates. */
export class Channels {
  readonly all: Channel[] = [];
  readonly #byKey = new Map<string, Channel[]>();

  constructor(sides: readonly RoutingPolicy[], defaultFamilies: readonly string[] = []) {
    const lines = sides.flatMap((side) => [...side.lines.values()]);
    const facts = lines.flatMap((line) => line.facts);
    const families = new Map<string, Set<string>>();
    for (const { router, family } of facts) getOrCreate(families, router, () => new Set(defaultFamilies)).add(family);
    const peers = new Map(facts.map((fact) => [peerKey(fact), fact]));
    for (const { router, peer } of peers.values())
      for (const family of families.get(router) ?? [])
        if (family !== "") this.#addPeer({ router, peer, family }, sides);
    for (const line of new Map(lines.map((each) => [each.id, each])).values()) this.#addLine(line, sides);
  }

  decidedBy({ id, facts }: PolicyLine): readonly Channel[] {
    return [id, ...facts.map(peerKey)].flatMap((key) => this.#byKey.get(key) ?? []);
  }

  #addPeer(peer: PeerScope, sides: readonly RoutingPolicy[]): void {
    const [created] = sides.flatMap((side) => side.peerLine(peer) ?? []);
    if (created === undefined) return;
    const names = new Set([peer.peer, ...sides.flatMap((side) => side.groupOf(peer) ?? []), ""]);
    const keys = [...Array.from(names, (name) => peerKey({ ...peer, peer: name })), peerKey({ router: "", peer: "" })];
    const name = `peer ${peer.peer} of ${peer.router}`;
    for (const direction of ["in", "out"] as const) {
      const gateIn = (policy: RoutingPolicy): Gate => policy.gateOf(peer, direction);
      this.#add({ id: `${name} ${peer.family} ${direction}`, name, line: created.line, peer, direction, gateIn }, keys);
    }
  }

  #addLine({ id, line, part, facts, isOrigin }: PolicyLine, sides: readonly RoutingPolicy[]): void {
    if (part !== undefined || facts.some(({ role }) => role === "binding")) return;
    const usesIn = (policy: RoutingPolicy): PolicyLine["uses"] | undefined => policy.lines.get(id)?.uses;
    if (isOrigin) {
      const gateIn = (policy: RoutingPolicy): Gate => usesIn(policy) ?? "closed";
      this.#add({ id, name: quotedLine(line), line, direction: "in", gateIn }, [id]);
      return;
    }
    // The filters of one line may serve different purposes, so each is a channel.
    const count = Math.max(...sides.map((side) => usesIn(side)?.length ?? 0));
    for (let at = 0; at < count; at += 1) {
      const gateIn = (policy: RoutingPolicy): Gate | undefined => usesIn(policy)?.slice(at, at + 1);
      this.#add({ id: `${id} ${String(at)}`, name: quotedLine(line), line, gateIn }, [id]);
    }
  }

  #add(channel: Channel, keys: readonly string[]): void {
    this.all.push(channel);
    for (const key of keys) appendTo(this.#byKey, key, channel);
  }
}

export function peerKey({ router, peer }: Pick<PeerScope, "router" | "peer">): string {
  return `${router}\n${peer}`;
}
