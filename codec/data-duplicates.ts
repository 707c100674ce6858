/** Merges nodes that a device returned more than once. */
import { type DataNode, hasChildren } from "../model/tree.ts";
import { valuesEqual } from "../model/value.ts";
import { type DataPlace, NodePlace } from "./data-findings.ts";

interface Merged {
  readonly merged: DataNode;
  readonly conflicts: readonly { readonly parent: DataPlace; readonly node: DataNode }[];
}

/**
 * A container may arrive in several parts. Any other node must be equal each time: two different list entries with
 * one key are separate statements on the device, and no edit can address just one of them.
 */
export function mergeDuplicate(first: DataNode, second: DataNode, parent: DataPlace): Merged {
  if (first.kind !== "container" || second.kind !== "container") {
    return { merged: first, conflicts: isEqual(first, second) ? [] : [{ parent, node: first }] };
  }
  const children = new Map(first.children);
  const conflicts = [...second.children].flatMap(([key, child]) => {
    const known = children.get(key);
    const result = known && mergeDuplicate(known, child, new NodePlace(parent, first));
    children.set(key, result?.merged ?? child);
    return result?.conflicts ?? [];
  });
  return { merged: { ...first, children }, conflicts };
}

function isEqual(a: DataNode, b: DataNode | undefined): boolean {
  if (b === undefined) return false;
  if (a.kind === "anydata") return b.kind === "anydata" && a.content === b.content;
  if (!hasChildren(a)) return "value" in b && valuesEqual(a.value, b.value);
  if (!hasChildren(b) || a.children.size !== b.children.size) return false;
  return [...a.children].every(([key, child]) => isEqual(child, b.children.get(key)));
}
