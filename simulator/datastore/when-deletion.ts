import { formatInstancePath } from "../../model/path.ts";
import { type DataTree, findNode } from "../../model/tree.ts";
import { settleRefused } from "../../model/validation/refused-nodes.ts";
import { type EditNode, removes } from "./edit.ts";

/**
 * The tree that `edits` left of `before`, without the nodes whose `when` they made false (RFC 7950, section 8.2); what depends on those goes too.
 * A node that the edit itself writes stays, and the check of the whole configuration refuses it (section 8.3.1).
 */
export function deleteWhereWhenFails(before: DataTree, after: DataTree, edits: readonly EditNode[]): DataTree {
  if (before.roots.size === 0 || before.roots === after.roots) return after;
  const written = new Set<string>();
  for (const edit of edits) collectWritten(edit, written);
  return settleRefused(after, ({ path, node }) =>
    written.has(formatInstancePath(path)) || findNode(before, path) === undefined ? node : undefined,
  );
}

/** Gathers the paths of what an edit writes, and of all around it; tells whether it writes anything. */
function collectWritten(edit: EditNode, into: Set<string>): boolean {
  if (removes(edit.operation)) return false;
  let writes = edit.operation !== "none";
  if ("children" in edit) for (const child of edit.children) if (collectWritten(child, into)) writes = true;
  if (writes) into.add(formatInstancePath(edit.path));
  return writes;
}
