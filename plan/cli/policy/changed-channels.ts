/** The BGP peers whose filters differ between two configurations. */
import type { Dialect } from "../../../codec/cli/dialect.ts";
import type { DataTree } from "../../../model/tree.ts";
import { allLines } from "../placed-lines.ts";
import { Channels } from "./channels.ts";
import { Diagrams } from "./diagrams.ts";
import { Filters } from "./filters.ts";
import { type PeerScope, PolicyReader } from "./policy-lines.ts";
import { type Gate, RoutingPolicy, changedBetween } from "./routing-policy.ts";

export interface ChangedChannel extends PeerScope {
  readonly direction: "in" | "out";
  /** The filters that it gains or loses, and those of its filters that change themselves or through another one. */
  readonly filters: readonly string[];
}

/** Of peers that are up in both configurations. */
export function changedChannels(dialect: Dialect, before: DataTree, after: DataTree): readonly ChangedChannel[] {
  const peers = dialect.policy?.peers;
  if (peers === undefined) return [];
  const reader = new PolicyReader(dialect.policy);
  const policyOf = ({ roots }: DataTree): RoutingPolicy =>
    new RoutingPolicy(
      peers,
      new Filters(new Diagrams(false), new Map()),
      reader.readAll(allLines(dialect.root, roots)),
    );
  const old = policyOf(before);
  const next = policyOf(after);
  const parts = changedBetween(old, next).flatMap(({ part }) => (part?.role === undefined ? [] : part.filter.id));
  const edited = next.filters.withDependents(parts);
  return new Channels([old, next], peers.families).all.flatMap(({ peer, direction }) => {
    if (peer === undefined || direction === undefined || !old.isUp(peer) || !next.isUp(peer)) return [];
    const had = idsOf(old.gateOf(peer, direction));
    const has = idsOf(next.gateOf(peer, direction));
    const filters = [...new Set([...has, ...had])].filter(
      (id) => edited.has(id) || had.includes(id) !== has.includes(id),
    );
    return filters.length === 0 ? [] : { ...peer, direction, filters };
  });
}

function idsOf(gate: Gate): readonly string[] {
  return gate === "closed" ? [] : gate.map(({ id }) => id);
}
