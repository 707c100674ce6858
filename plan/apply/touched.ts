import { formatInstancePath, listPath } from "../../model/path.ts";
import { type Operation, pathsOf } from "../operation.ts";
import { PathIndex } from "../../model/paths/path-index.ts";

/**
 * Returns a test for operations of another comparison: is one at, above or below a node that `operations` change?
 * One order can be reached by moving different entries, so a move counts anywhere in a list whose order they set.
 */
export function touchedBy(operations: readonly Operation[]): (other: Operation) => boolean {
  const index = new PathIndex<true>();
  const ordered = new Set<string>();
  for (const operation of operations) {
    for (const path of pathsOf(operation)) index.add(path, true);
    if ("insert" in operation) ordered.add(listOf(operation));
  }
  return (other) =>
    other.op === "move"
      ? ordered.has(listOf(other)) || index.atOrAbove(other.path).length > 0
      : pathsOf(other).some((path) => index.overlaps(path));
}

/**
 * Returns a test: would an operation destroy one of the foreign changes that `reverts` would undo? Deleting an entry
 * that merely lacks some nodes destroys nothing.
 */
export function overwrites(reverts: readonly Operation[]): (operation: Operation) => boolean {
  const isReordered = touchedBy(reverts.filter(({ op }) => op === "move"));
  const isChanged = touchedBy(reverts.filter(({ op }) => op !== "move"));
  const holdsMore = touchedBy(reverts.filter(({ op }) => op !== "create"));
  const tests = { move: isReordered, delete: holdsMore, create: isChanged, replace: isChanged };
  return (operation) => tests[operation.op](operation);
}

function listOf({ path }: Operation): string {
  return formatInstancePath(listPath(path));
}
