/** Whether a device's plan only edits filters that nothing uses. Any doubt counts as a use. */
import { mayMatch } from "../../model/packed-entries.ts";
import { type InstancePath, segmentKey } from "../../model/path.ts";
import { type Children, type DataTree, childrenIn, segmentOf } from "../../model/tree.ts";
import type { FilterChange } from "../../plan/filters/filter-change.ts";
import type { Sides } from "../../plan/filters/sides.ts";
import type { Operation } from "../../plan/operation.ts";
import type { DevicePlan } from "../../plan/section/plan-device.ts";
import { indexNames } from "../../resources/references/name-index.ts";
import { trafficPaths } from "../resources/uncomputed-effects.ts";
import { nodeNames } from "./kind-objects.ts";

export interface FilterPlan extends Sides<DataTree>, Pick<DevicePlan, "routing" | "filters" | "effects"> {
  readonly operations: readonly Operation[];
}

/** A platform may apply a filter with such a name by itself. */
const BUILT_IN = /^(?:default\b|(?:pre)?auth\b|copp|cpm|system|capture)/iu;
const RADIUS = /radius/u;

export function touchesOnlyUnusedFilters(plan: FilterPlan): boolean {
  const { filters = [], routing = [], effects, operations } = plan;
  if (filters.length === 0 || routing.length > 0) return false;
  if (effects.some(({ kind }) => kind !== "filter") || !filters.every(hasNoKnownUse)) return false;
  const names = new Set(filters.map(({ name }) => name));
  const owned = new Set(filters.flatMap(({ name, paths }) => paths.flatMap((path) => definitionOf(name, path) ?? [])));
  const isOwn = (name: string, path: InstancePath): boolean => owned.has(definitionOf(name, path) ?? "");
  const isInFilter = (path: InstancePath): boolean => names.values().some((name) => isOwn(name, path));
  if (!operations.flatMap(trafficPaths).every(isInFilter)) return false;
  const hasAccessList = filters.some(({ kind }) => kind.endsWith("access list"));
  return [plan.before, plan.after].every((tree) => {
    // A RADIUS server can attach an access list to a port by its name.
    if (hasAccessList && hasRadius(tree.roots)) return false;
    const mentions = indexNames(tree, names);
    return mentions.entries().every(([name, all]) => all.every(({ path }) => isOwn(name, path)));
  });
}

function hasNoKnownUse({ name, usedBy, verdict }: FilterChange): boolean {
  return usedBy.length === 0 && verdict !== "unknown" && !BUILT_IN.test(name);
}

/**
 * The innermost list of the path that has this name as a key. All entries of one filter have the same:
 *
 *     /route-map[name=IN][seq=10]/action      route-map IN
 *     /route-map[name=IN][seq=20]             route-map IN
 *     /router-bgp/neighbor/route-map          undefined
 */
function definitionOf(name: string, path: InstancePath): string | undefined {
  const at = path.findLastIndex((each) => each.kind === "entry" && each.keys.some(({ value }) => value === name));
  return at < 0 ? undefined : `${nodeNames(path.slice(0, at + 1))} ${name}`;
}

function hasRadius(children: Children): boolean {
  return children
    .values()
    .some(
      (node) => mayMatch(node, RADIUS) && (RADIUS.test(segmentKey(segmentOf(node))) || hasRadius(childrenIn(node))),
    );
}
