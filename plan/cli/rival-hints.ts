/** Names the present line that a new line without a pattern may be meant to replace. */
import type { Dialect } from "../../codec/cli/dialect.ts";
import { UNMATCHED } from "../../codec/cli/pattern.ts";
import { areRivals, rivalHint } from "../../codec/cli/rival-lines.ts";
import { statementsIn } from "../../codec/cli/statements.ts";
import { type DataTree, childrenAt, findNode } from "../../model/tree.ts";
import { lineEdits } from "./line-edits.ts";
import { pathOf, shownLine } from "./placed-lines.ts";

/** Each line costs a search of its block. */
const MAX_LINES = 20;

/** By the text of the new line. */
export function rivalHints(dialect: Dialect, before: DataTree, after: DataTree): ReadonlyMap<string, string> {
  const edits = lineEdits({ above: [], pattern: dialect.root, before: before.roots, after: after.roots });
  const added = edits.filter(
    ({ action, pattern }) => action === "set" && pattern.name === UNMATCHED && !pattern.isOrdered,
  );
  const hints = new Map<string, string>();
  for (const edit of added.slice(0, MAX_LINES)) {
    const text = shownLine(edit);
    const rival = statementsIn(edit.above.at(-1)?.pattern ?? dialect.root, childrenAt(after, edit.path.slice(0, -1)))
      .map((line) => ({ ...line, above: edit.above }))
      .filter((line) => line.pattern === edit.pattern && findNode(before, pathOf(line)) !== undefined)
      .map(shownLine)
      .find((other) => areRivals(text, other));
    if (rival !== undefined) hints.set(text, rivalHint(rival, dialect.negation));
  }
  return hints;
}
