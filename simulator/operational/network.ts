/** The interfaces and BGP sessions of simulated devices, independent of any YANG model. */
import type { DataTree } from "../../model/tree.ts";
import type { StateLeaf } from "./state-tree.ts";

export interface Port {
  readonly name: string;
  readonly enabled: boolean;
  /** Without those of disabled subinterfaces. */
  readonly addresses: readonly string[];
}

export interface Neighbor {
  readonly vrf: string;
  readonly address: string;
  readonly enabled: boolean;
  readonly localAs: string | undefined;
  readonly peerAs: string | undefined;
  /** Name of the OpenConfig protocol instance. */
  readonly instance?: string;
}

export interface Router {
  readonly ports: readonly Port[];
  readonly neighbors: readonly Neighbor[];
}

export type SessionState = "idle" | "active" | "established";

/** One model family: how it configures a router, and where it shows state. */
export interface StateModel {
  readonly router: (config: DataTree) => Router;
  readonly portState: (port: Port) => readonly StateLeaf[];
  readonly sessionState?: (neighbor: Neighbor, state: SessionState, holdSeconds: number) => readonly StateLeaf[];
}

interface Member {
  readonly router: () => Router;
}

/** Every address on an enabled interface is reachable from every member; there are no cables or routes. */
export class SimulatedNetwork {
  readonly #members = new Set<Member>();

  join(member: Member): void {
    this.#members.add(member);
  }

  leave(member: Member): void {
    this.#members.delete(member);
  }

  sessionState(member: Member, neighbor: Neighbor): SessionState {
    if (!neighbor.enabled) return "idle";
    const local = member.router();
    const answers = ({ enabled, address, localAs, peerAs }: Neighbor): boolean =>
      enabled && hasAddress(local, address) && localAs === neighbor.peerAs && peerAs === neighbor.localAs;
    const isEstablished = [...this.#members]
      .filter((other) => other !== member)
      .map((other) => other.router())
      .some((remote) => hasAddress(remote, neighbor.address) && remote.neighbors.some(answers));
    return isEstablished ? "established" : "active";
  }
}

function hasAddress({ ports }: Router, address: string): boolean {
  return ports.some(({ enabled, addresses }) => enabled && addresses.some((each) => each.split("/")[0] === address));
}
