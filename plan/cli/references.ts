/** Follows the `%refers` properties of a dialect, and the uses of VLANs. */
import { hasAnyRule } from "../../codec/cli/pattern.ts";
import { dialectOf } from "../../codec/cli/dialect.ts";
import type { PolicySource } from "../../codec/cli/policy-source.ts";
import { type ActiveRule, activeRules, lineScope, shownSelector } from "../../codec/cli/predict/conditions.ts";
import { exists, select, startOf } from "../../codec/cli/predict/select.ts";
import {
  type CliState,
  configLine,
  lineAt,
  pathOf as chainPath,
  stateOf,
  topOf,
} from "../../codec/cli/predict/state.ts";
import { groupBy } from "../../model/grouped.ts";
import { type InstancePath, formatInstancePath } from "../../model/path.ts";
import { type DataTree, findNode } from "../../model/tree.ts";
import type { Roles } from "../device/profile/cli-roles.ts";
import { missingFilters } from "./missing-filters.ts";
import { type PlacedLine, allLines, isSameLine, linesFrom, pathOf } from "./placed-lines.ts";
import { type Network, networkOf } from "./roles/network.ts";

export interface MissingTarget {
  /** Such as `route-map OUT`. */
  readonly name: string;
  readonly users: readonly PlacedLine[];
  /** Its lines, if the change removes it. */
  readonly removed: readonly InstancePath[];
  /** A VLAN whose users are all trunks that carry it without naming it. */
  readonly isOnlyCarried?: boolean;
}

/** The targets that a change removes while they are in use, or that its new lines name in vain. */
export function missingTargets(
  before: DataTree,
  after: DataTree,
  roles?: Roles,
  policy?: PolicySource,
): readonly MissingTarget[] {
  const networks = roles && ([networkOf(roles, before), networkOf(roles, after)] as const);
  const vlans = networks ? removedVlans(...networks) : [];
  const reported = new Set(vlans.flatMap(({ removed }) => removed).map((path) => formatInstancePath(path)));
  const others = missingReferredLines(before, after).filter(
    ({ removed }) => !removed.some((path) => reported.has(formatInstancePath(path))),
  );
  const filters = networks ? missingFilters(...networks, policy) : [];
  return [...vlans, ...others, ...filters.map((each) => ({ ...each, removed: [] }))];
}

function removedVlans(before: Network, after: Network): readonly MissingTarget[] {
  return [...before.vlans.values()]
    .filter(({ name }) => !after.vlans.has(name))
    .map(({ name, line }) => {
      const uses = after.usesOf(Number(name));
      return {
        name: `VLAN ${name}`,
        users: uses.map((use) => use.line),
        removed: [pathOf(line)],
        isOnlyCarried: uses.every(({ isOnlyCarried }) => isOnlyCarried),
      };
    })
    .filter(({ users }) => users.length > 0);
}

function missingReferredLines(before: DataTree, after: DataTree): readonly MissingTarget[] {
  const dialect = dialectOf(after.schema);
  if (dialect === undefined) return [];
  const earlier = topOf(stateOf(before));
  const state = stateOf(after);
  const broken = allLines(dialect.root, after.roots)
    .flatMap((line) => referencesOf(state, line))
    .filter((reference) => !exists(reference, reference.selector));
  return groupBy(broken, targetKey).flatMap((references) => {
    const [first] = references;
    const removed = targetsOf({ ...first, top: earlier }).map(pathOf);
    const all = references.map(({ line }) => configLine(line));
    const users = removed.length > 0 ? all : all.filter((line) => !isSameLine(line, findNode(before, line.path)));
    return users.length === 0 ? [] : { name: targetName(first), users, removed };
  });
}

/** These lines, and all lines of the maps, lists and other blocks that they refer to, directly or not. */
export function withReferredLines(tree: DataTree, lines: readonly PlacedLine[]): readonly PlacedLine[] {
  const state = stateOf(tree);
  const all = new Set(lines);
  const followed = new Set<string>();
  for (const line of all) {
    for (const reference of referencesOf(state, line)) {
      const key = targetKey(reference);
      if (followed.has(key)) continue;
      followed.add(key);
      for (const each of targetsOf(reference).flatMap(linesFrom)) all.add(each);
    }
  }
  return [...all];
}

/** The lines at these paths and those that they refer to. None for other devices. */
export function referredPaths(tree: DataTree, paths: readonly InstancePath[]): readonly InstancePath[] {
  if (dialectOf(tree.schema) === undefined) return [];
  const state = stateOf(tree);
  const lines = paths.flatMap((path) => lineAt(state, path) ?? []).flatMap(linesFrom);
  return withReferredLines(tree, lines).map(pathOf);
}

function referencesOf(state: CliState, line: PlacedLine): readonly ActiveRule[] {
  if (!hasAnyRule(line.pattern, "refers")) return [];
  return [...activeRules(lineScope(topOf(state), [...line.above, line]), "refers")];
}

function targetsOf(reference: ActiveRule): readonly PlacedLine[] {
  return select(reference, reference.selector).map(({ entry }) => configLine(entry.chain));
}

function targetKey(reference: ActiveRule): string {
  const starts = reference.selector.map((route) => formatInstancePath(chainPath(startOf(reference, route))));
  return [...starts, shownSelector(reference)].join("\n");
}

/** The selector without its wildcards and optional words. */
function targetName(reference: ActiveRule): string {
  return shownSelector(reference)
    .replace(/ ?(?:\[[^\]]*\]|<word>|\.\.\.)/gu, "")
    .trim();
}
