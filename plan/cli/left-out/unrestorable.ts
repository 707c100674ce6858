/** The lines that no plan can write to a blank device. */
import { type Dialect, dialectOf } from "../../../codec/cli/dialect.ts";
import { extraLines } from "../../../codec/cli/extra-reads.ts";
import { UNMATCHED } from "../../../codec/cli/pattern.ts";
import { bodyOf, hasSecret, ownText } from "../../../codec/cli/statements.ts";
import { isFixedLine } from "../../../codec/cli/typed/run-text.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { type DataTree, nodeKey } from "../../../model/tree.ts";
import { characterProblem, editProblem } from "../edit-problems.ts";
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
    .filter((edit) => lacksSecret(edit) || isUnwritable(dialect, edit));
  const nodes = new Set(found.map(({ node }) => node));
  return found.filter(({ above }) => !above.some(({ node }) => nodes.has(node))).map(quotedLine);
}

const KEPT_VERDICTS = 10_000;
/** A line without a pattern is costly to check, and the devices of a fleet share most of them. */
const verdicts = new WeakMap<Dialect, Map<string, boolean>>();

function isUnwritable(dialect: Dialect, edit: LineEdit): boolean {
  const check = (): boolean => editProblem(dialect, edit, true) !== undefined;
  const chain = [...edit.above, edit];
  if (bodyOf(edit.node) !== undefined || chain.some(({ pattern }) => pattern.has.readonly !== undefined))
    return check();
  // It was just read by its pattern, so it needs no second match.
  if (edit.pattern.name !== UNMATCHED) return characterProblem(dialect, ownText(edit)) !== undefined;
  if (chain.some(hasSecret)) return check();
  const known = getOrCreate(verdicts, dialect, () => new Map<string, boolean>());
  if (known.size > KEPT_VERDICTS) known.clear();
  return getOrCreate(known, edit.id, check);
}
