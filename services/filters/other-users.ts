/** The users of a YANG device's routing filters that the chain of no session covers. */
import { type InstancePath, formatInstancePath } from "../../model/path.ts";
import { findNode } from "../../model/tree.ts";
import { PASS } from "../../plan/filters/diagrams.ts";
import type { PolicyUser } from "../../plan/filters/routes/routing-changes.ts";
import { type ConfigChange, SIDES } from "../../resources/effects/config-change.ts";
import { type FilterObject, type FilterObjects, nodeNames, useLabel } from "./kind-objects.ts";
import { KIND_NAMES } from "./policy-diagrams.ts";

/** These match the names of the nodes in a path. */
export const IN_SESSION: RegExp = /\bbgp\b.*(?:neighbor|group)s?\b|\bbgp (?:import|export)\b/u;
const BESIDE_CHAIN = /(?<!route)-map\b|default-(?:originate|route)|prefix-policy/u;
const DEFAULT_SETTING = /\b(?:safe-ebgp|no|ebgp-default|default-(?:im|ex)port)-policy\b/u;
const SESSION_ENTRY = /^(?:neighbor|(?:peer-)?group)$/u;

/** Whether the sessions that were read show what this use of a policy does. */
export function isInChain(change: ConfigChange, policy: string, use: InstancePath): boolean {
  const names = nodeNames(use);
  if (!IN_SESSION.test(names) || BESIDE_CHAIN.test(names)) return false;
  const peers = change.of("BGPPeer");
  if (peers.after.values().every(({ filters = [] }) => filters.length > 0)) return true;
  // The use may be that of a peer which was not read, such as a dynamic one.
  const holder = formatInstancePath(use.slice(0, -1));
  return SIDES.flatMap((side) => [...peers[side].values()])
    .filter(({ filters = [] }) => filters.some(({ policies }) => policies.includes(policy)))
    .some(
      ({ paths, spec }) =>
        paths.some((path) => holder.startsWith(formatInstancePath(path))) ||
        (spec?.group !== undefined && holder.includes(`'${spec.group}'`)),
    );
}

/** Those that exist on both sides, and gain or lose the filter: an IGP that loses its export policy, or a peer that gets a prefix list. */
export function reboundUsers(
  change: ConfigChange,
  objects: FilterObjects,
  filter: FilterObject,
): readonly PolicyUser[] {
  const isPolicy = filter.kind === "RoutingPolicy";
  // Tenure's own policies stand for fields of resources, which have their own effects.
  const sides = filter.name.startsWith("tenure-") ? (["before"] as const) : SIDES;
  return sides.flatMap((side) => {
    const other = side === "before" ? "after" : "before";
    const kept = new Set(objects.usesOf(filter, other).map(formatInstancePath));
    const named = [{ kind: KIND_NAMES[filter.kind], name: filter.name }];
    return objects
      .usesOf(filter, side)
      .filter((path) => !kept.has(formatInstancePath(path)) && findNode(change.trees[other], userOf(path)))
      .filter((path) => !isPolicy || !isInChain(change, filter.name, path))
      .map((path) => ({
        ...unknownUser(useLabel(path), `this use of a ${isPolicy ? "policy" : "list"}`, [path]),
        filters: { before: [], after: [], [side]: named },
      }));
  });
}

/** The changed settings for peers without a policy (RFC 8212). */
export function changedDefaults(change: ConfigChange): readonly InstancePath[] {
  return change.of("BGPPeer").differences.filter((path) => DEFAULT_SETTING.test(nodeNames(path)));
}

/** The peers on which such a setting has an unknown effect, because their filters were not read. */
export function defaultUsers(change: ConfigChange): readonly PolicyUser[] {
  const paths = changedDefaults(change).filter((path) => !path.some(({ name }) => name === "neighbor"));
  if (paths.length === 0) return [];
  return [...change.of("BGPPeer").after.values()]
    .filter(({ filters }) => filters?.some(({ otherwise }) => otherwise === "unknown") ?? true)
    .map(({ name }) => unknownUser(`peer ${name}`, "the filters of this peer", paths));
}

function unknownUser(label: string, doubt: string, ownPaths: readonly InstancePath[]): PolicyUser {
  return {
    label,
    doubt,
    ownPaths,
    filters: { before: [], after: [] },
    variant: "",
    diagramOn: () => PASS,
    filterPaths: () => [],
  };
}

/** A peer's filter may have an entry or a container of its own, which is created and deleted with it. */
function userOf(use: InstancePath): InstancePath {
  const holder = use.slice(0, -1);
  const at = holder.findLastIndex(({ kind, name }) => kind === "entry" && SESSION_ENTRY.test(name));
  return at >= 0 && IN_SESSION.test(nodeNames(use)) ? holder.slice(0, at + 1) : holder;
}
