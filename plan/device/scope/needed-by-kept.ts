/**
 * A node that the device keeps may refer to one that desired state lacks. The device would reject that delete, and with
 * it every plan, so the target is kept too, transitively.
 */
import { type DataTree, segmentOf } from "../../../model/tree.ts";
import { applyOperations } from "../../compare/apply-operations.ts";
import { type DeleteOperation, type Operation, operationPath } from "../../operation.ts";
import { ReferenceReader } from "../../order/references.ts";
import type { SoftReference } from "../../order/schema-references.ts";
import { appendTo } from "../../../model/grouped.ts";

export interface NeededRequest {
  readonly observed: DataTree;
  /** Deletes that are not sent. */
  readonly kept: readonly DeleteOperation[];
  /** The operations to send. */
  readonly sent: readonly Operation[];
  readonly softReferences: readonly SoftReference[];
}

/**
 * The deletes in `sent` that would leave a kept node with a dangling reference, each with the referrer's path. Only
 * references that require their target count. Targets are matched by name, so if the last ones of a name are deleted
 * together, all are kept. Implicit deletes (by a change of case or a `when`) are not considered.
 */
export function neededByKept({
  observed,
  kept,
  sent,
  softReferences,
}: NeededRequest): ReadonlyMap<DeleteOperation, string> {
  const needed = new Map<DeleteOperation, string>();
  if (kept.length === 0) return needed;
  const reader = new ReferenceReader(observed, softReferences);
  const takers = new Map<string, DeleteOperation[]>();
  for (const operation of sent) {
    if (operation.op !== "delete") continue;
    for (const thing of reader.read(operation).removes) appendTo(takers, thing, operation);
  }
  let left: ReadonlySet<string> | undefined;
  // The queue grows during the loop.
  const staying = [...kept];
  for (const holder of staying) {
    for (const thing of reader.read(holder).releases) {
      const found = takers.get(thing);
      if (found === undefined) continue;
      takers.delete(thing);
      left ??= thingsIn(applyOperations(observed, sent), softReferences);
      if (left.has(thing)) continue;
      for (const operation of found) {
        if (needed.has(operation)) continue;
        needed.set(operation, operationPath(holder));
        staying.push(operation);
      }
    }
  }
  return needed;
}

/** Everything in a configuration that can be referred to. */
function thingsIn(tree: DataTree, softReferences: readonly SoftReference[]): ReadonlySet<string> {
  const reader = new ReferenceReader(tree, softReferences);
  const things = new Set<string>();
  for (const after of tree.roots.values()) {
    const path = [segmentOf(after)];
    const { makes } = reader.read({ op: "create", path, after, implied: [], causes: [], impact: "ordinary" });
    for (const thing of makes) things.add(thing);
  }
  return things;
}
