/** The target of an undo: the latest read, with our lines as they were before the plan. */
import { type Pattern, needsChild } from "../../../codec/cli/pattern.ts";
import type { InstancePath } from "../../../model/path.ts";
import { PathIndex } from "../../../model/paths/path-index.ts";
import {
  type Children,
  type DataNode,
  type DataTree,
  childrenIn,
  hasChildren,
  segmentOf,
} from "../../../model/tree.ts";
import { type LineDifference, isKeyed } from "./line-differences.ts";

interface Place {
  readonly pattern: Pattern;
  readonly path: InstancePath;
  readonly ours: PathIndex<true>;
}

export function restoreLines(
  root: Pattern,
  before: DataTree,
  live: DataTree,
  lines: readonly LineDifference[],
): DataTree {
  const ours = new PathIndex<true>();
  for (const { path } of lines) ours.add(path, true);
  return { ...live, roots: restoredLines({ pattern: root, path: [], ours }, before.roots, live.roots) };
}

function restoredLines(place: Place, before: Children, live: Children): Children {
  const lines = new Map<string, DataNode>();
  for (const [key, node] of new Map([...before, ...live])) {
    const pattern = patternOf(place, node);
    if (pattern === undefined) continue;
    const path = [...place.path, segmentOf(node)];
    const restored = restoredLine({ ...place, pattern, path }, before.get(key), live.get(key));
    if (restored !== undefined) lines.set(key, restored);
  }
  return lines;
}

/** Undefined for the value of the parent's own line. */
function patternOf({ pattern }: Place, node: DataNode): Pattern | undefined {
  return pattern.kind === "numbers" ? pattern : pattern.children.get(node.schema.name);
}

function restoredLine(place: Place, before: DataNode | undefined, live: DataNode | undefined): DataNode | undefined {
  const { pattern, path, ours } = place;
  if (before === live || !ours.overlaps(path)) return live;
  const isOurs = ours.at(path).length > 0;
  const own = isOurs ? before : live;
  const node = own ?? live ?? before;
  if (node === undefined || !hasChildren(node)) return own;
  // Somebody else has removed the block.
  if (live === undefined && !isOurs && !needsChild(pattern)) return undefined;
  const lines = restoredLines(place, childrenIn(before), childrenIn(live));
  if (lines.size === 0 && (own === undefined || needsChild(pattern))) return undefined;
  if (before === undefined && isIndivisible(place, node, lines)) return undefined;
  const values = [...node.children].filter(([, child]) => patternOf(place, child) === undefined);
  return { ...node, children: new Map([...values, ...lines]) };
}

/**
 * Our new neighbor or route-map entry has got somebody else's setting. Without our lines it could pass anything, so the
 * target lacks it whole. The undo then holds back the command that would remove that setting, and those that depend on it.
 */
function isIndivisible(place: Place, node: DataNode, foreign: Children): boolean {
  const { pattern, path, ours } = place;
  const isSetting = (child: DataNode): boolean =>
    !isKeyed({ pattern: patternOf(place, child) ?? pattern, node: child });
  const hasOurLines = ours.below(path).length > 0;
  return (
    hasOurLines &&
    isKeyed({ pattern, node }) &&
    pattern.has.vanishes === undefined &&
    [...foreign.values()].some(isSetting)
  );
}
