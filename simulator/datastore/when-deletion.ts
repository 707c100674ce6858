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
  let alreadyFalse: ReadonlySet<string> | undefined;
  return settleRefused(after, ({ path, node }) => {
    const text = formatInstancePath(path);
    if (written.has(text) || findNode(before, path) === undefined) return node;
    alreadyFalse ??= pathsWithFalseWhen(before);
    return alreadyFalse.has(text) ? node : undefined;
  });
}

/** A recorded configuration can hold such nodes; an unrelated edit must not delete them. */
function pathsWithFalseWhen(tree: DataTree): ReadonlySet<string> {
  const paths = new Set<string>();
  settleRefused(tree, ({ path, node }) => {
    paths.add(formatInstancePath(path));
    return node;
  });
  return paths;
}

/** Gathers the paths of what an edit writes, and of all around it; tells whether it writes anything. */
function collectWritten(edit: EditNode, into: Set<string>): boolean {
  if (removes(edit.operation)) return false;
  let writes = edit.operation !== "none";
  if ("children" in edit) for (const child of edit.children) if (collectWritten(child, into)) writes = true;
  if (writes) into.add(formatInstancePath(edit.path));
  return writes;
}
