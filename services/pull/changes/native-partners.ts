/**
 * Finds the discovered Native document that takes the place of a stored one. It must have each subtree that still exists.
 *
 *     stored                     discovered                       partner
 *     [entry 10, entry 20]       [entry 5, entry 10, entry 20]    that one
 *     [/system, /log]            [/system] and [/log]             none: the stored document stays as its author cut it
 */
import { subtreeRoots } from "../../../model/path.ts";
import type { ConfigNode } from "../../../resources/mapping/config-node.ts";
import type { DiscoveryTarget } from "../../discovery/trials.ts";
import type { DataMap } from "../data/document-data.ts";
import { configRoot, locateSubtree, subtreesOf } from "./reread-native.ts";

interface Candidate {
  readonly data: DataMap;
}

/** `same` is the candidate with the same first subtree. A path with an expression can be matched only in that way. */
export function partnerFinder<T extends Candidate>(
  candidates: readonly T[],
  target: DiscoveryTarget,
): (stored: DataMap, same: T | undefined) => T | undefined {
  const root = configRoot(target);
  const byPath = new Map(candidates.flatMap((each) => presentPaths(each.data, root).map((path) => [path, each])));
  return (stored, same) => {
    const paths = presentPaths(stored, root);
    const partner = same ?? paths.map((path) => byPath.get(path)).find(Boolean);
    if (partner === undefined) return undefined;
    const held = new Set(presentPaths(partner.data, root));
    return paths.every((path) => subtreeRoots(path).some((each) => held.has(each))) ? partner : undefined;
  };
}

function presentPaths(document: DataMap, root: ConfigNode): readonly string[] {
  return subtreesOf(document).flatMap((subtree) => {
    const { node } = locateSubtree(root, subtree);
    return node?.exists() === true ? node.text : [];
  });
}
