/** The changed nodes whose effects a model family computes: a kind has read them, or they belong to a native feature. */
import { type InstancePath, localName } from "../../model/path.ts";
import { PathIndex } from "../../model/paths/path-index.ts";
import { type DataNode, hasChildren } from "../../model/tree.ts";
import type { ConfigChange, KindName } from "../../resources/effects/config-change.ts";
import type { Effect } from "../../resources/effects/find-effects.ts";
import { CORE_KINDS } from "../../resources/kinds.ts";

/** With its whole subtree. The node is absent for an entry that only moves. */
export type Covers = (path: InstancePath, node?: DataNode) => boolean;

export function coveredChanges(change: ConfigChange, effects: readonly Pick<Effect, "paths">[]): Covers {
  const kinds = (Object.keys(CORE_KINDS) as KindName[])
    .map((kind) => change.touched(kind))
    .filter(({ differences }) => differences.length > 0);
  const read = indexOf(kinds.flatMap(({ differences }) => differences));
  const all = kinds.flatMap(({ before, after }) => [...before.values(), ...after.values()]);
  const objects = indexOf(all.flatMap(({ paths }) => paths));
  const explained = indexOf(effects.flatMap(({ paths }) => paths));
  const subtrees = Object.values(change.family.nativeFeatures ?? {}).flat();
  const features = subtrees.map((each) => each.split("/").map(localName));
  const isInFeature = (path: InstancePath): boolean =>
    features.some((names) => names.every((name, index) => path[index]?.name === name));
  return (path, node) => {
    // Such a container comes and goes with any of its children.
    if (node?.kind === "container" && !node.schema.presence) return isInFeature(path);
    if (explained.atOrAbove(path).length > 0 || isInFeature(path)) return true;
    if (node === undefined || !hasChildren(node)) return read.at(path).length > 0;
    // A kind also meets entries that it skips by their keys, such as another routing protocol.
    return read.below(path).length > 0 || (read.at(path).length > 0 && objects.overlaps(path));
  };
}

function indexOf(paths: readonly InstancePath[]): PathIndex<true> {
  const index = new PathIndex<true>();
  for (const path of paths) index.add(path, true);
  return index;
}
