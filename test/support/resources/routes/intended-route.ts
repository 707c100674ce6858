/** What the resources say should happen to a route, by the manual. */
import {
  type Attributes,
  type Outcome,
  type Route,
  type Session,
  accepted,
  isWithin,
  lengthOf,
  maximumLength,
  versionOf,
} from "./route.ts";

export interface ListDocument {
  readonly name: string;
  readonly entries: readonly { prefix: string; ge?: number; le?: number; action?: "permit" | "deny" }[];
}

export interface Statement {
  readonly name: string;
  readonly match?: { prefixList?: string; protocol?: "bgp" | "static" | "connected" };
  readonly set?: { localPreference?: number; med?: number; prepend?: { asn: number; count: number } };
  readonly action: "accept" | "reject";
}

export interface PolicyDocument {
  readonly name: string;
  readonly statements: readonly Statement[];
  readonly otherwise: "accept" | "reject";
}

export interface PeerDocument {
  readonly address: string;
  readonly peerAs: number;
  readonly importPolicy?: string;
  readonly exportPolicy?: string;
}

export interface Routing {
  readonly asn: number;
  readonly redistribute: readonly string[];
  readonly lists: readonly ListDocument[];
  readonly policies: readonly PolicyDocument[];
  readonly peers: readonly PeerDocument[];
}

export function intendedOutcome(routing: Routing, session: Session, route: Route): Outcome {
  const peer = routing.peers.find(({ address }) => address === session.peer)!;
  if (versionOf(route.prefix) !== versionOf(peer.address)) return "rejected";
  if (route.protocol !== "bgp" && !routing.redistribute.includes(route.protocol)) return "rejected";
  const policy = routing.policies.find(({ name }) => name === peer[`${session.direction}Policy`]);
  const statement = policy?.statements.find(
    ({ match: { prefixList, protocol = route.protocol } = {} }) =>
      protocol === route.protocol &&
      (prefixList === undefined || permits(routing.lists.find(({ name }) => name === prefixList)!, route)),
  );
  if ((statement?.action ?? policy?.otherwise) === "reject") return "rejected";
  const { prepend, ...set } = statement?.set ?? {};
  const added = prepend === undefined ? [] : Array<number>(prepend.count).fill(prepend.asn);
  const attributes: Attributes = { ...set, path: [...added, ...(route.path ?? [])] };
  return accepted(attributes, session, routing.asn, peer.peerAs);
}

function permits({ entries }: ListDocument, route: Route): boolean {
  const entry = entries.find(({ prefix, ge, le }) =>
    isWithin(
      route,
      prefix,
      ge ?? lengthOf(prefix),
      le ?? (ge === undefined ? lengthOf(prefix) : maximumLength(prefix)),
    ),
  );
  return entry !== undefined && entry.action !== "deny";
}
