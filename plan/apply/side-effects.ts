/** Differences that a write caused beyond its own paths. */
import { inLayoutOf } from "../../codec/cli/moved-lines.ts";
import { type InstancePath, listPath } from "../../model/path.ts";
import type { DataTree } from "../../model/tree.ts";
import { isDeviceMade } from "../device/compare-device.ts";
import { type Operation, operationNode } from "../operation.ts";
import { PathIndex } from "../../model/paths/path-index.ts";
import { touchedBy } from "./touched.ts";
import { type Live, type PlannedChange, changesSince, verifyExpected } from "./verify-change.ts";

/** The operations that would restore the read before the write, without those on nodes that the device maintains. */
export function differencesFromBefore(change: PlannedChange, live: Live): readonly Operation[] {
  const isMade = isDeviceMade(change.device.quirks);
  const isTouched = touchedBy(change.operations);
  return changesSince(change, inLayoutOf(change.planned, live.tree), live).filter(
    (each) => each.op === "create" || isTouched(each) || !isMade(each),
  );
}

/**
 * Returns a test for such an operation: does it undo a side effect of `sent`? That is a difference which the first read
 * after the write showed, in the list entry or leaf-list that an operation addressed. In the entries further up, and in a
 * leaf-list that took our values as they were sent, only lost nodes count: an added one is more likely somebody else's.
 */
export function isSideEffect(
  change: PlannedChange,
  { sent, written, live }: { readonly sent: readonly Operation[]; readonly written: DataTree; readonly live: Live },
): (inverse: Operation) => boolean {
  const first = { ...live, tree: written };
  const appeared = touchedBy(differencesFromBefore(change, first));
  const isAltered = touchedBy(verifyExpected(change, first).mismatches);
  const scopes = new PathIndex<"any" | "lost">();
  const leafLists = new PathIndex<"any" | "lost">();
  for (const operation of sent) {
    const entries = entriesAbove(operation.path);
    for (const entry of entries) scopes.add(entry, entry === entries.at(-1) ? "any" : "lost");
    if (operationNode(operation)?.kind === "leaf-list-entry")
      leafLists.add(listPath(operation.path), isAltered(operation) ? "any" : "lost");
  }
  return (inverse) =>
    appeared(inverse) &&
    [...scopes.atOrAbove(inverse.path), ...leafLists.at(listPath(inverse.path))].some(
      (scope) => scope === "any" || inverse.op === "create",
    );
}

/** The list entries on a path, the node itself included, outermost first. */
function entriesAbove(path: InstancePath): readonly InstancePath[] {
  return path.flatMap(({ kind }, index) => (kind === "entry" ? [path.slice(0, index + 1)] : []));
}
