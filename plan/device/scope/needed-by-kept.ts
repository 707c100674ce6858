/**
 * What a device keeps may refer to something that desired state lacks as well. The device would refuse to let that go, and with it the whole
 * plan, again and again: so it stays too, with what it refers to in its turn.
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
  /** Operations that are to be. */
  readonly sent: readonly Operation[];
  readonly softReferences: readonly SoftReference[];
}

/**
 * The deletes among `sent` after which something kept would refer to nothing, each with the path of what refers to it. References count whose
 * target must exist; they are followed by the names of things, so where the last things of one name go together, all of them stay. What goes
 * by itself, with another case of its choice or a condition, is not looked at.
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
  // It grows while it is worked off.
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
