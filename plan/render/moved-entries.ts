/** Some servers take a merge with `yang:insert` for a replace, so a moved entry is sent with its content. */
import { type DataNode, type DataTree, childrenOf, findNode, hasChildren } from "../../model/tree.ts";
import { applyOperations } from "../compare/apply-operations.ts";
import { type SecretRule, secretReturnOf } from "../device/secrets/secret-rule.ts";
import type { Operation } from "../operation.ts";
import { PathIndex } from "../../model/paths/path-index.ts";
import { explicitDeletes } from "./explicit-deletes.ts";

/**
 * The content of each moved list entry at the time of its move, without secrets that the device does not show as
 * written: sending those back would change them.
 */
export function movedEntries(
  base: DataTree,
  operations: readonly Operation[],
  secrets: readonly SecretRule[],
): ReadonlyMap<Operation, DataNode> {
  const entries = new Map<Operation, DataNode>();
  if (!operations.some(({ op }) => op === "move")) return entries;
  const earlier = new PathIndex<{ readonly index: number; readonly operation: Operation }>();
  for (const operation of operations.flatMap(explicitDeletes)) earlier.add(operation.path, { index: -1, operation });
  for (const [index, operation] of operations.entries()) {
    earlier.add(operation.path, { index, operation });
    if (operation.op !== "move") continue;
    const inside = [...earlier.below(operation.path)].sort((a, b) => a.index - b.index).map((each) => each.operation);
    const entry = findNode(inside.length === 0 ? base : applyOperations(base, inside), operation.path);
    if (entry?.kind === "entry") entries.set(operation, writable(entry, secrets));
  }
  return entries;
}

function writable(node: DataNode, secrets: readonly SecretRule[]): DataNode {
  if (!hasChildren(node)) return node;
  const kept = [...node.children.values()].filter(
    ({ schema }) => (secretReturnOf(secrets, schema) ?? "stable") === "stable",
  );
  return { ...node, children: childrenOf(kept.map((child) => writable(child, secrets))) };
}
