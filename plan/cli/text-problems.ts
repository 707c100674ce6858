/** Every line of a typed text that planning would refuse, with its number. */
import type { Dialect } from "../../codec/cli/dialect.ts";
import { UNMATCHED, hasAnyRule, needsChild } from "../../codec/cli/pattern.ts";
import { hasLine, predictNode, withoutLine } from "../../codec/cli/predict/node-commands.ts";
import type { StatedLine } from "../../codec/cli/predict/predict.ts";
import { type CliState, chainOf, lineAt, stateOf, treeOf } from "../../codec/cli/predict/state.ts";
import { hasSecret } from "../../codec/cli/statements.ts";
import {
  type LineProblem,
  indentationProblem,
  isUnknownLine,
  misspelling,
  problemAt,
  refusalProblem,
  wrongBlock,
  wrongValues,
} from "../../codec/cli/typed/line-problems.ts";
import { shortNegation } from "../../codec/cli/typed/miss-reports.ts";
import { type TextRun, isFixedLine } from "../../codec/cli/typed/run-text.ts";
import type { TypedLine, Typing } from "../../codec/cli/typed/type-lines.ts";
import { type Diagnostic, formatPlace } from "../../model/diagnostic.ts";
import { formatInstancePath } from "../../model/path.ts";
import { type Steps, mapInSteps } from "../../model/steps.ts";
import type { DataTree } from "../../model/tree.ts";
import type { ReasonCode } from "../review/reason.ts";
import { type CommandDiagnosticCode, commandsBetween } from "./commands.ts";
import { characterProblem } from "./edit-problems.ts";
import { allLines, quotedLine, shownLine } from "./placed-lines.ts";

export interface TextCheck {
  /** The device's configuration. Its own lines are never refused. */
  readonly present: DataTree | undefined;
  /** Otherwise only the words of each line are judged. */
  readonly isPlanned: boolean;
  /** Which new lines without a pattern are refused. */
  readonly unknownLines: "all" | "mistyped" | "none";
}

/** One problem for each line, in the order of the text. */
export function* textProblems(
  dialect: Dialect,
  typing: TextRun,
  { present, isPlanned, unknownLines }: TextCheck,
): Steps<readonly LineProblem[]> {
  const unknown = unknownLines === "none" ? [] : typing.typed.filter(isUnknownLine);
  const added = addedLines(typing, present && stateOf(present));
  const remedy =
    "correct it; if the device prints it this way, add a pattern or repeat the command with --allow-unmatched-lines";
  const refused = yield* mapInSteps(typing.typed, (each) => refusalProblem(dialect, each) ?? []);
  const mistyped = yield* mapInSteps(
    unknown,
    (each) => misspelling(dialect, each) ?? wrongValues(dialect, each) ?? wrongBlock(dialect, each) ?? [],
  );
  const unmatched = yield* mapInSteps(unknownLines === "all" ? unknown : [], (each) =>
    problemAt(each, "it matches no pattern of the profile", remedy),
  );
  // The planner reports a list at its first entry.
  const unsendable = new Set(added.filter((each) => unsendableText(dialect, each)).map(({ line }) => line));
  const sendable = added.filter(({ line }) => !unsendable.has(line));
  const all = [
    ...refused.flat(),
    ...typing.typed.flatMap((each) => otherDefaults(each) ?? []),
    ...typing.misses.flatMap((each) => shortNegation(each) ?? []),
    ...mistyped.flat().map(asUnmatched),
    ...added.flatMap((each) => unsendableText(dialect, each) ?? []),
    ...(present === undefined || !isPlanned ? [] : yield* plannerProblems(dialect, present, typing.state, sendable)),
    ...unmatched.map(asUnmatched),
  ];
  const byNumber = new Map(all.reverse().map((each) => [each.number, each]));
  return [...byNumber.values()].sort((a, b) => a.number - b.number);
}

/** Unlike the other fixed lines, this one decides what the rest of the text means. */
const DEFAULTS_PATTERN = "frr-defaults";

function otherDefaults(typed: TypedLine): LineProblem | undefined {
  const { before, prediction } = typed;
  if (prediction.kind === "refused") return undefined;
  const changed = prediction.changes.find(({ pattern }) => pattern.name === DEFAULTS_PATTERN);
  const present = changed && lineAt(before, changed.path);
  if (present === undefined) return undefined;
  return problemAt(
    typed,
    `the device has ${JSON.stringify(present.text)}, so its timers and policies would differ from the text, and no command changes that`,
    "change it in the device's frr.conf, restart FRR and then accept the drift, or delete this line and write the settings that it implies",
  );
}

/** The permission for lines without a pattern lifts it. */
function asUnmatched(problem: LineProblem): LineProblem {
  return { ...problem, reason: "unmatched-lines" satisfies ReasonCode };
}

interface AddedLine extends TypedLine {
  readonly stated: StatedLine;
}

/** A secret in clear text cannot be compared with the stored one yet. */
function addedLines({ state, typed }: Typing, present: CliState | undefined): readonly AddedLine[] {
  const isOld = (line: StatedLine): boolean =>
    present !== undefined &&
    (hasSecret(line) ? lineAt(present, line.path) !== undefined : hasLine(present, chainOf(line)));
  const isAdded = (line: StatedLine): boolean =>
    !line.isAbsent && !isFixedLine(line) && !isOld(line) && hasLine(state, chainOf(line));
  return typed.flatMap((each) =>
    each.prediction.kind === "refused"
      ? []
      : each.prediction.stated.filter(isAdded).map((stated) => ({ ...each, stated })),
  );
}

function unsendableText(dialect: Dialect, added: AddedLine): LineProblem | undefined {
  const reason = characterProblem(dialect, added.stated.text);
  if (reason === undefined) return undefined;
  const line = added.sourceOf?.(added.stated.text) ?? added.line;
  const remedy = /[)\]]\?/u.test(line.text)
    ? "write two entries, one with the optional part of the expression and one without it"
    : "write it without such characters";
  return problemAt({ ...added, line }, reason, remedy);
}

/** The lines of a tree that no command can carry. */
export function unsendableLines(dialect: Dialect, { roots }: DataTree): readonly Diagnostic<CommandDiagnosticCode>[] {
  return allLines(dialect.root, roots).flatMap((line) => {
    const reason = characterProblem(dialect, shownLine(line));
    if (reason === undefined) return [];
    return {
      code: "cli-command",
      severity: "error",
      message: `cannot write ${quotedLine(line)}: ${reason}`,
      places: [],
    };
  });
}

/** Only the planner knows whether some order of commands meets a precondition. It is asked if a line gives cause. */
function* plannerProblems(
  dialect: Dialect,
  present: DataTree,
  end: CliState,
  added: readonly AddedLine[],
): Steps<readonly LineProblem[]> {
  const suspects = (yield* mapInSteps(added, (each) => (isSuspect(dialect, end, each.stated) ? each : []))).flat();
  if (suspects.length === 0) return [];
  const planned = commandsBetween(dialect, present, treeOf(end));
  if (planned.kind === "ok") return [];
  const messages = new Map(planned.diagnostics.map(({ places, message }) => [places.map(formatPlace).join(), message]));
  return suspects.flatMap((each) => {
    const { line, stated, sourceOf } = each;
    const message = messages.get(formatInstancePath(stated.path));
    if (message === undefined) return [];
    return indentationProblem(dialect, each) ?? { number: (sourceOf?.(stated.text) ?? line).number, message };
  });
}

function isSuspect(dialect: Dialect, end: CliState, line: StatedLine): boolean {
  const chain = chainOf(line);
  if (line.pattern.name === UNMATCHED || line.pattern.has.readonly !== undefined) return true;
  // A port may exist on the device although desired state lacks it.
  if (needsChild(line.pattern) || line.pattern.has.names !== undefined) return false;
  if (!chain.some(({ pattern }) => hasAnyRule(pattern, "requires", "excludes", "daemon"))) return false;
  return predictNode(dialect, withoutLine(end, chain), { action: "set", chain }).kind === "refused";
}
