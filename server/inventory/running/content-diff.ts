/** The unified diff of two configurations. It reads nothing, so a thread can make it. */
import type { TextForm } from "../../../contract/api/running/requests.ts";
import { type UnifiedDiff, unifiedDiff } from "../../../plan/text/unified-diff.ts";
import type { Audience } from "./shown-tree.ts";
import { type WholeContent, shownContent } from "./version-content.ts";
import { comparedText, omissionComments, treeText } from "./version-text.ts";

export interface DiffOptions {
  readonly as: TextForm;
  readonly audience: Audience;
  /** Given if `before` is the desired configuration: the paths of its nodes, their lists and their ancestors. */
  readonly desiredPaths?: ReadonlySet<string>;
}

/** Without `before`, every line is added. */
export function contentDiff(
  before: WholeContent | undefined,
  after: WholeContent,
  { as, audience, desiredPaths }: DiffOptions,
): UnifiedDiff {
  const next = shownContent(after, audience);
  if (before === undefined) return unifiedDiff("", comparedText(next, as));
  const old = shownContent(before, audience);
  if (desiredPaths === undefined) return unifiedDiff(comparedText(old, as), comparedText(next, as));
  // A desired node that could not be read is not known to be absent.
  const unread = [...next.omitted].filter(([path]) => desiredPaths.has(path) && !old.omitted.has(path));
  return unifiedDiff(treeText(old.tree, as).text, treeText(next.tree, as).text + omissionComments(new Map(unread)));
}
