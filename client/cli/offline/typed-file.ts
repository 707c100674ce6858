/** CLI text in an offline command is read as `tenure load --replace /` reads it. */
import type { Dialect } from "../../../codec/cli/dialect.ts";
import { treeOf } from "../../../codec/cli/predict/state.ts";
import { treeOfLines } from "../../../codec/cli/read-lines.ts";
import { type Line, located } from "../../../codec/cli/split-lines.ts";
import { type LineProblem, problemDiagnostic } from "../../../codec/cli/typed/line-problems.ts";
import { missNotes } from "../../../codec/cli/typed/miss-reports.ts";
import { addedUnknownLines, negatesOwnLines } from "../../../codec/cli/typed/printed-text.ts";
import { type TextRun, onlyFixedLines, runText, writtenPaths } from "../../../codec/cli/typed/run-text.ts";
import { textNotes } from "../../../codec/cli/typed/text-notes.ts";
import type { TypedLine } from "../../../codec/cli/typed/type-lines.ts";
import { type TypedText, runnable, typedText } from "../../../codec/cli/typed/typed-text.ts";
import { type Diagnostic, type Result, failure, ok } from "../../../model/diagnostic.ts";
import type { Schema } from "../../../model/schema.ts";
import { withoutPauses } from "../../../model/steps.ts";
import { type DataTree, NO_CHILDREN } from "../../../model/tree.ts";
import { textProblems } from "../../../plan/cli/text-problems.ts";
import type { FileReading } from "../../../plan/device/read-data-file.ts";
import type { TextFile } from "../../text-file.ts";
import type { ReadTree } from "../../../codec/data-scope.ts";

export interface TypedReading extends FileReading {
  /** The configuration that the file replaces. */
  readonly replaced?: DataTree;
  /** Commands are derived from the file, so it cannot change a fixed line such as the release. */
  readonly isSent?: boolean;
  /** The file is judged even if it looks like a device's output. */
  readonly isChecked?: boolean;
}

export interface TypedTree extends ReadTree {
  /** The paths of its lines in their author's order. */
  readonly written?: readonly string[];
}

export function readTypedFile(
  schema: Schema,
  dialect: Dialect,
  file: TextFile,
  reading: TypedReading,
): Result<TypedTree> {
  const { replaced = { schema, roots: NO_CHILDREN }, isSent = false, isChecked = isSent, isVerbatim, role } = reading;
  const split = located(file.name, () => typedText(file.text, dialect));
  if (split.kind === "error") return split;
  const text = split.value;
  const literal = (): Result<DataTree> =>
    located(file.name, () => treeOfLines(schema, dialect, text.lines, isVerbatim));
  // Only a complete dialect can tell a mistake from a line that it does not know.
  const mayBeTrusted = text.looksPrinted && !isSent && !(isChecked && dialect.isComplete);
  const isReadOnly = reading.profile?.shell?.write === undefined;
  if (isReadOnly || (role === "observed" && text.isIndented)) return literal();
  const suspects = mayBeTrusted ? suspectLines(dialect, text, reading.replaced) : undefined;
  if (suspects?.size === 0) return literal();
  const checked = located(file.name, () => runnable(text));
  if (checked.kind === "error") return suspects === undefined ? checked : literal();
  const steps = runText(dialect, text, {
    start: onlyFixedLines(dialect, replaced),
    replaced,
    keepsFixedLines: isSent,
    refusesTypos: dialect.isComplete,
  });
  const run = withoutPauses(steps);
  if (run.isLiteral && role === "observed") return literal();
  if (suspects !== undefined && !run.typed.some((each) => suspects.has(each.line) && isKnownCommand(each)))
    return literal();
  const unknownLines = dialect.isComplete ? "mistyped" : "none";
  const problems = withoutPauses(
    textProblems(dialect, run, { present: reading.replaced, isPlanned: false, unknownLines }),
  );
  const start = { source: file.name, line: 1 };
  if (problems.length > 0) return failure(problems.map((each) => problemDiagnostic(start, each)));
  // A file that is checked alone may be meant for any device, so its negations need no line.
  const notes = isChecked && reading.replaced === undefined ? [] : notesOf(dialect, text, run);
  const warnings = notes.map((each): Diagnostic => ({ ...problemDiagnostic(start, each), severity: "warning" }));
  const tree: Result<TypedTree> =
    run.isLiteral && isVerbatim === true ? literal() : ok({ ...treeOf(run.state), written: writtenPaths(run) });
  return tree.kind === "ok" ? ok(tree.value, warnings) : tree;
}

/** The lines that somebody may have typed into a printed text. Undefined if it has been edited for certain. */
function suspectLines(dialect: Dialect, text: TypedText, device: DataTree | undefined): ReadonlySet<Line> | undefined {
  if (device === undefined) return new Set();
  return negatesOwnLines(dialect, text, device) ? undefined : addedUnknownLines(dialect, text, device);
}

function isKnownCommand({ prediction }: TypedLine): boolean {
  return prediction.kind !== "refused" && prediction.kind !== "unknown";
}

function notesOf(dialect: Dialect, text: TypedText, run: TextRun): readonly LineProblem[] {
  return [...textNotes(dialect, text, run, false), ...withoutPauses(missNotes(run.misses, text.looksPrinted))];
}
