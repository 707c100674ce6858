/** Configuration without what a device keeps to itself, or cannot keep. */
import type { InstancePath } from "../../model/path.ts";
import { type Children, type DataNode, type DataTree, entryKeys, hasChildren, segmentOf } from "../../model/tree.ts";
import { matchesWildcard } from "../../model/wildcard.ts";
import { isSet } from "../compare/set-content.ts";
import type { DeviceQuirks, VolatileRule } from "./device-quirks.ts";
import { NodePatterns } from "./profile/node-patterns.ts";
import { mayContain } from "../../model/packed-entries.ts";
import { volatileLines } from "./profile/text-settings.ts";

/** Without reserved nodes and volatile entries. The same tree where there are none; `left` is told of each reserved node. */
export function withoutReserved(
  tree: DataTree,
  quirks: Pick<DeviceQuirks, "reserved" | "volatile">,
  left: (path: InstancePath) => void = () => undefined,
): DataTree {
  return without(withoutVolatile(tree, quirks), new NodePatterns(quirks.reserved), (_node, path) => {
    left(path);
    return true;
  });
}

/** Without the list entries that are operational state. The same tree where there are none; `left` is told of each. */
export function withoutVolatile(
  tree: DataTree,
  { volatile = [] }: Pick<DeviceQuirks, "volatile">,
  left: (path: InstancePath) => void = () => undefined,
): DataTree {
  const lines = volatileLines(tree, volatile);
  const named = new NodePatterns(lines);
  return without(tree, new NodePatterns([...volatile.map(({ path }) => path), ...lines]), (node, path) => {
    const goes = named.names(path) || volatile.some((rule) => isVolatile(node, rule));
    if (goes) left(path);
    return goes;
  });
}

function isVolatile(node: DataNode, { path, without: lacking, keys = {} }: VolatileRule): boolean {
  if (node.kind !== "entry" || node.schema.schemaPath !== path) return false;
  if (lacking !== undefined && hasDescendant(node, lacking.split("/"))) return false;
  return Object.entries(keys).every(([name, pattern]) =>
    entryKeys(node).some((key) => key.name === name && matchesWildcard(pattern, key.value)),
  );
}

function hasDescendant(node: DataNode, [name, ...below]: readonly string[]): boolean {
  if (name === undefined) return isSet(node);
  return (
    hasChildren(node) &&
    [...node.children.values()].some((each) => each.schema.name === name && hasDescendant(each, below))
  );
}

/** Without entries and presence containers that have nothing in them and vanish then; what becomes empty by that goes too. */
export function withoutEmptyParents(
  tree: DataTree,
  { prunedWhenEmpty }: Pick<DeviceQuirks, "prunedWhenEmpty">,
): DataTree {
  return without(tree, new NodePatterns(prunedWhenEmpty), isEmpty);
}

/** Is the node, at this path, nothing but such parents? `patterns` are the `prunedWhenEmpty` of the device. */
export function vanishes(node: DataNode, path: InstancePath, patterns: NodePatterns): boolean {
  return patterns.leadsOn(node.schema.schemaPath) && keptNode(node, path, patterns, isEmpty) === undefined;
}

/** What a device merely reports as default keeps nothing there. */
const isEmpty: Goes = (node) => hasChildren(node) && ![...node.children.values()].some(isSet);

/** Does a node of the patterns go? Asked from the bottom up, with its children as they are left. */
type Goes = (node: DataNode, path: InstancePath) => boolean;

function without(tree: DataTree, patterns: NodePatterns, goes: Goes): DataTree {
  const roots = keptChildren(tree.roots, [], patterns, goes);
  return roots === tree.roots ? tree : { schema: tree.schema, roots };
}

function keptChildren(children: Children, above: InstancePath, patterns: NodePatterns, goes: Goes): Children {
  const leadsOn = mayContain(({ schemaPath }) => patterns.leadsOn(schemaPath));
  let kept: Map<string, DataNode> | undefined;
  for (const [key, node] of children) {
    if (!patterns.leadsOn(node.schema.schemaPath)) continue;
    const path = [...above, segmentOf(node)];
    if (!leadsOn(node) && !patterns.names(path)) continue;
    const left = keptNode(node, path, patterns, goes);
    if (left === node) continue;
    kept ??= new Map(children);
    if (left === undefined) kept.delete(key);
    else kept.set(key, left);
  }
  return kept ?? children;
}

function keptNode(node: DataNode, path: InstancePath, patterns: NodePatterns, goes: Goes): DataNode | undefined {
  let left = node;
  if (hasChildren(node)) {
    const children = keptChildren(node.children, path, patterns, goes);
    if (children !== node.children) left = { ...node, children };
    // A container without presence stands through its children alone.
    if (children.size === 0 && node.kind === "container" && !node.schema.presence) return undefined;
  }
  return patterns.names(path) && goes(left, path) ? undefined : left;
}
