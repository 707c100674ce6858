import { type InstancePath, formatInstancePath } from "../../model/path.ts";
import { type Operation, impliedDeletes } from "../operation.ts";
import { PathIndex } from "../path-index.ts";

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
      : pathsOf(other).some((path) => index.atOrAbove(path).length > 0 || index.below(path).length > 0);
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

/** The node of an operation, and those that it deletes implicitly. */
export function pathsOf(operation: Operation): readonly InstancePath[] {
  return [operation, ...impliedDeletes(operation)].map(({ path }) => path);
}

function listOf({ path }: Operation): string {
  return formatInstancePath(
    path.map((step, index) =>
      index < path.length - 1 ? step : { kind: "node", module: step.module, name: step.name },
    ),
  );
}
