/** A new entry of a user-ordered list goes last by default (RFC 7950, 7.8.6), so appending needs no `insert`. */
import { type InstancePath, formatInstancePath, listPath } from "../../model/path.ts";
import { type DataTree, childrenAt, segmentOf } from "../../model/tree.ts";
import { type CreateOperation, type Operation, operationPath } from "../operation.ts";

/** The same operations, without a position on those that append. */
export function withImplicitAppends(observed: DataTree, operations: readonly Operation[]): readonly Operation[] {
  const deleted = new Set(operations.filter(({ op }) => op === "delete").map(operationPath));
  const reordered = new Set(operations.filter(({ op }) => op === "move").map(({ path }) => listOf(path)));
  const lastEntries = new Map<string, string | undefined>();
  return operations.map((operation) => {
    if (operation.op !== "create") return operation;
    const { insert, ...append } = operation;
    const list = listOf(operation.path);
    if (insert === undefined || reordered.has(list)) return operation;
    if (!lastEntries.has(list))
      lastEntries.set(
        list,
        entriesBeside(observed, operation)
          .filter((path) => !deleted.has(path))
          .at(-1),
      );
    const last = lastEntries.get(list);
    const appends =
      last === undefined ||
      insert.where === "last" ||
      (insert.where === "after" && formatInstancePath(insert.anchor) === last);
    if (!appends) return operation;
    lastEntries.set(list, operationPath(operation));
    return append;
  });
}

function listOf(entry: InstancePath): string {
  return formatInstancePath(listPath(entry));
}

function entriesBeside(tree: DataTree, { path, after }: CreateOperation): readonly string[] {
  const above = path.slice(0, -1);
  return [...childrenAt(tree, above).values()]
    .filter(({ schema }) => schema === after.schema)
    .map((node) => formatInstancePath([...above, segmentOf(node)]));
}
