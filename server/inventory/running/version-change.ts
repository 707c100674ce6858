/** Whether a read differs from a version, and by how many lines. */
import { isDeepStrictEqual } from "node:util";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { contentText } from "../../../graph/documents/content-trees.ts";
import { unifiedDiff } from "../../../plan/text/unified-diff.ts";
import { differingTree } from "./differing-nodes.ts";
import { type VersionContent, type WholeContent, shownContent } from "./version-content.ts";
import { comparedText } from "./version-text.ts";

export interface ChangeSize {
  readonly added: number;
  readonly removed: number;
}

/** Undefined if the configuration is the same. */
export function changeBetween(before: WholeContent, after: WholeContent): ChangeSize | undefined {
  if (dialectOf(after.tree.schema) !== undefined) return lineChange(shownContent(before), shownContent(after));
  // Shared entries are dropped first, because hiding a secret unpacks its entry.
  const old = shownContent({ ...before, tree: differingTree(before.tree, after.tree) });
  const next = shownContent({ ...after, tree: differingTree(after.tree, before.tree) });
  return isDeepStrictEqual(identityOf(old), identityOf(next)) ? undefined : sizeOf(old, next);
}

function lineChange(before: VersionContent, after: VersionContent): ChangeSize | undefined {
  return haveSameLines(before, after) ? undefined : sizeOf(before, after);
}

function sizeOf(before: VersionContent, after: VersionContent): ChangeSize {
  const { added, removed } = unifiedDiff(comparedText(before, "text"), comparedText(after, "text"));
  return { added, removed };
}

function haveSameLines(before: VersionContent, after: VersionContent): boolean {
  const old = comparedText(before, "text");
  const next = comparedText(after, "text");
  return before.hasGuessedOrder ? isDeepStrictEqual(old.split("\n").sort(), next.split("\n").sort()) : old === next;
}

function identityOf({ tree, deactivated, unmanaged }: VersionContent): unknown {
  return [contentText(tree), deactivated && contentText(deactivated), unmanaged];
}
