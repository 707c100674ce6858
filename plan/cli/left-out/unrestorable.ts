/** The lines that no plan can write to a blank device. */
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { extraLines } from "../../../codec/cli/extra-reads.ts";
import { hasSecret } from "../../../codec/cli/statements.ts";
import { isFixedLine } from "../../../codec/cli/typed/run-text.ts";
import { type DataTree, nodeKey } from "../../../model/tree.ts";
import { editProblem } from "../edit-problems.ts";
import { type LineEdit, lineEdits } from "../line-edits.ts";
import { quotedLine } from "../placed-lines.ts";

/** Without the lines at the `known` paths, and those that describe the installation. A block stands for its lines. */
export function unrestorableLines(running: DataTree, known: { has(path: string): boolean }): readonly string[] {
  const dialect = dialectOf(running.schema);
  if (dialect === undefined) return [];
  const separate = extraLines(dialect, running);
  // A separate command shows that a line has a password, but not the password.
  const lacksSecret = (edit: LineEdit): boolean =>
    edit.above.length === 0 && separate.has(nodeKey(edit.node)) && hasSecret(edit);
  const found = lineEdits({ above: [], pattern: dialect.root, before: new Map(), after: running.roots })
    .filter((edit) => !known.has(edit.id) && !isFixedLine(edit))
    .filter((edit) => lacksSecret(edit) || editProblem(dialect, edit, true) !== undefined);
  const nodes = new Set(found.map(({ node }) => node));
  return found.filter(({ above }) => !above.some(({ node }) => nodes.has(node))).map(quotedLine);
}
