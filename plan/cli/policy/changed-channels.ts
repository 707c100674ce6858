/** The BGP peers and other lines whose filters differ between two configurations. */
import type { PeerSource } from "../../../codec/cli/policy-source.ts";
import { type Channel, Channels } from "./channels.ts";
import type { FilterName } from "./policy-lines.ts";
import { type Gate, type RoutingPolicy, changedBetween } from "./routing-policy.ts";

export interface ChangedChannel extends Channel {
  /** The peer's group. */
  readonly group: string | undefined;
  /** Its filters that change, themselves or through another one. */
  readonly edited: readonly FilterName[];
  /** It gains or loses a filter. */
  readonly isRebound: boolean;
  /** It has no filter, and the rule for such peers changes (RFC 8212). */
  readonly hasNewDefault: boolean;
}

/** Only peers that are up, and lines that exist, in both configurations. */
export function changedChannels(
  peers: PeerSource | undefined,
  old: RoutingPolicy,
  next: RoutingPolicy,
): readonly ChangedChannel[] {
  const changed = changedFilters(old, next);
  return new Channels([old, next], peers?.families).all.flatMap((channel) => {
    const { peer } = channel;
    const had = channel.gateIn(old);
    const has = channel.gateIn(next);
    const isKept = peer === undefined ? Array.isArray(had) : old.isUp(peer) && next.isUp(peer);
    const edited = filtersOf(has).filter(({ id }) => changed.has(id));
    const isRebound = idsOf(had) !== idsOf(has);
    const hasNewDefault = !isRebound && (had === "closed") !== (has === "closed");
    if (!isKept || (edited.length === 0 && !isRebound && !hasNewDefault)) return [];
    return { ...channel, group: peer && next.groupOf(peer), edited, isRebound, hasNewDefault };
  });
}

/** The filters that change, and those that use them. A remark is no change. */
function changedFilters(old: RoutingPolicy, next: RoutingPolicy): ReadonlySet<string> {
  const changed = changedBetween(old, next).flatMap(({ part, unnumberedIn }) =>
    part?.role === undefined ? (unnumberedIn?.id ?? []) : part.filter.id,
  );
  return next.filters.withDependents(changed);
}

function filtersOf(gate: Gate | undefined): readonly FilterName[] {
  return typeof gate === "object" ? gate : [];
}

function idsOf(gate: Gate | undefined): string {
  return filtersOf(gate)
    .map(({ id }) => id)
    .sort()
    .join("\n");
}
