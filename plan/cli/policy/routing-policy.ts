/** The routing policy of one configuration: its peers, their inheritance and their filters. */
import type { PeerRole, PeerSource } from "../../../codec/cli/policy-source.ts";
import type { Filters } from "./filters.ts";
import { LineIndex } from "./line-index.ts";
import type { FilterName, PeerScope, PolicyLine } from "./policy-lines.ts";

/** The filters that a route must pass, or that none passes. */
export type Gate = readonly FilterName[] | "closed";

interface Setting {
  readonly value: string;
  readonly line: PolicyLine;
}

export class RoutingPolicy {
  readonly filters: Filters;
  readonly lines = new Map<string, PolicyLine>();
  readonly #peers: PeerSource | undefined;
  readonly #settings = new LineIndex<string, Setting>();

  constructor(peers: PeerSource | undefined, filters: Filters, lines: readonly PolicyLine[]) {
    this.#peers = peers;
    this.filters = filters;
    for (const line of lines) this.put(line.id, line);
  }

  /** Sets, replaces or removes a line. */
  put(id: string, line: PolicyLine | undefined): void {
    const old = this.lines.get(id);
    if (old !== undefined) this.#index(old, false);
    this.lines.delete(id);
    if (line === undefined) return;
    this.lines.set(id, line);
    this.#index(line, true);
  }

  groupOf({ router, peer }: PeerScope): string | undefined {
    return this.#settings.first(keyOf("member", router, peer))?.value;
  }

  /** A line that creates the peer. Undefined for a group. */
  peerLine({ router, peer }: PeerScope): PolicyLine | undefined {
    if (this.#settings.has(keyOf("group", router, peer))) return undefined;
    return this.#settings.first(keyOf("peer", router, peer))?.line;
  }

  /** The peer exists and has this address family. */
  isConfigured(scope: PeerScope): boolean {
    return this.peerLine(scope) !== undefined && this.#isActive(scope);
  }

  isUp(scope: PeerScope): boolean {
    return this.isConfigured(scope) && this.#inherited(scope, ["down"]) === undefined;
  }

  gateOf(scope: PeerScope, direction: string): Gate {
    if (!this.isUp(scope)) return "closed";
    const filters = this.boundTo(scope, direction);
    return filters.length === 0 && this.#isStrict(scope) ? "closed" : filters;
  }

  /** The most prefixes that the peer may send without losing its session. */
  limitOf(scope: PeerScope): number {
    const at = (peer = ""): Setting | undefined =>
      this.#settings.first(keyOf("limit", scope.router, peer, scope.family));
    const limit = (at(scope.peer) ?? at(this.groupOf(scope)))?.value ?? "";
    return limit === "" ? Infinity : Number(limit);
  }

  #isActive(scope: PeerScope): boolean {
    const role = this.#inherited(scope, ["inactive", "active"], scope.family);
    return role === undefined ? this.#peers?.families?.includes(scope.family) === true : role === "active";
  }

  #isStrict(scope: PeerScope): boolean {
    const role = this.#inherited(scope, ["lenient", "strict"]);
    return role === undefined ? this.#peers?.strict === true : role === "strict";
  }

  /** A member's filter replaces its group's filter of the same kind. */
  boundTo(scope: PeerScope, direction: string): readonly FilterName[] {
    const settings = [this.groupOf(scope), scope.peer].flatMap((peer) =>
      peer === undefined ? [] : this.#settings.at(keyOf("binding", scope.router, peer, scope.family)),
    );
    const uses = settings.flatMap(({ value, line }) => (value === direction ? line.uses : []));
    return [...new Map(uses.map((use) => [use.source, use])).values()];
  }

  /** The first of these roles that the peer has, or else its group, its router or the device. */
  #inherited(scope: PeerScope, roles: readonly PeerRole[], family = ""): PeerRole | undefined {
    const at = (router: string, peer: string): PeerRole | undefined =>
      roles.find((role) => this.#settings.has(keyOf(role, router, peer, family)));
    const { router, peer } = scope;
    return at(router, peer) ?? at(router, this.groupOf(scope) ?? "") ?? at(router, "") ?? at("", "");
  }

  #index(line: PolicyLine, isPresent: boolean): void {
    this.filters.put(line, isPresent);
    for (const { role, router, peer, family, value } of line.facts)
      this.#settings.put(keyOf(role, router, peer, family), line.id, isPresent ? { value, line } : undefined);
  }
}

/** The lines of either policy that the other lacks. */
export function changedBetween(a: RoutingPolicy, b: RoutingPolicy): readonly PolicyLine[] {
  return [...a.lines.values(), ...b.lines.values()].filter(({ id }) => a.lines.get(id)?.text !== b.lines.get(id)?.text);
}

function keyOf(role: PeerRole, router: string, peer: string, family = ""): string {
  return `${role}\n${router}\n${peer}\n${family}`;
}
