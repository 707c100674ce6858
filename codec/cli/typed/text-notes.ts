/** Where a typed text may not do what its author expects. */
import type { Dialect } from "../dialect.ts";
import { NUMBER_EDIT, numbersText } from "../number-set.ts";
import { UNMATCHED } from "../pattern.ts";
import { lineAt, topOf } from "../predict/state.ts";
import { findHolder, linesWith } from "../predict/store.ts";
import { areRivals, keywordGuesses, rivalHint } from "../rival-lines.ts";
import { maskedText } from "../statements.ts";
import { type LineProblem, isUnknownLine, problemAt } from "./line-problems.ts";
import { type TextRun, isFixedLine } from "./run-text.ts";
import { type TypedLine, isInside, isSameMode } from "./type-lines.ts";
import type { TypedText } from "./typed-text.ts";
import { undoneLines } from "./undone-lines.ts";

/** Without a list, `add` changes nothing, although its author expects a list with these numbers. */
export function missingListProblem(typed: TypedLine): LineProblem | undefined {
  const { line, prediction } = typed;
  if (prediction.kind === "refused") return undefined;
  const isWithoutList = prediction.stated.some(({ pattern, isAbsent }) => pattern.kind === "numbers" && isAbsent);
  if (!isWithoutList || !/^a/iu.test(NUMBER_EDIT.exec(line.text)?.[1] ?? "")) return undefined;
  return problemAt(typed, "the device has no list to add to, so it allows everything", "state the whole list");
}

/** About the rows that are not loaded. */
function rowNotes({ dropped, actions }: TypedText): readonly LineProblem[] {
  const others = dropped.length > 1 ? ` (lines ${numbersText(dropped).replaceAll(",", ", ")})` : "";
  return [
    ...dropped.slice(0, 1).map((number) => ({ number, message: `part of a terminal session, not loaded${others}` })),
    ...actions.map((number) => ({
      number,
      message: "it is not configuration and is not sent, so no session is reset and nothing is cleared or run",
    })),
  ];
}

/** Apart from the misses. */
export function textNotes(dialect: Dialect, text: TypedText, run: TextRun, isMerge: boolean): readonly LineProblem[] {
  const own = run.typed.flatMap(
    (each) => skippedNote(each) ?? outerNote(dialect, each) ?? (isMerge ? rivalNote(each) : undefined) ?? [],
  );
  return [...rowNotes(text), ...own, ...undoneLines(text, run)];
}

function skippedNote(typed: TypedLine): LineProblem | undefined {
  const { before, prediction } = typed;
  if (prediction.kind === "refused") return undefined;
  const fixed = prediction.changes.find(isFixedLine);
  if (fixed === undefined) return undefined;
  const present = lineAt(before, fixed.path);
  const kept = present === undefined ? "" : `; the device keeps ${JSON.stringify(present.text)}`;
  return problemAt(typed, `not loaded, because no command changes it${kept}`);
}

/** The device may have a command of the block that the profile lacks. */
function outerNote({ isComplete }: Dialect, typed: TypedLine): LineProblem | undefined {
  const { before, prediction, indented = [] } = typed;
  const mode = before.modeChain;
  if (isComplete || prediction.kind !== "accepted" || isInside(mode, indented)) return undefined;
  if (!isSameMode(prediction.state.modeChain, mode) || prediction.changes.length === 0) return undefined;
  const place = mode.length === 0 ? "as a global line" : `in ${JSON.stringify(maskedText(mode))}`;
  return problemAt(typed, `loaded ${place}, although it is indented in ${JSON.stringify(maskedText(indented))}`);
}

function rivalNote(typed: TypedLine): LineProblem | undefined {
  if (!isUnknownLine(typed)) return undefined;
  const { text } = typed.line;
  const isRival = (other: string): boolean => areRivals(text, other);
  const [rival] = keywordGuesses(text).flatMap((words) => unmatchedNeighbor(typed, words, isRival) ?? []);
  return rival === undefined ? undefined : problemAt(typed, rivalHint(rival, typed.before.top.pattern.negation));
}

/** Only for a new line without a pattern: another such line of its block that has these words. */
function unmatchedNeighbor(
  typed: TypedLine,
  words: readonly string[],
  fits: (text: string) => boolean,
): string | undefined {
  if (words.length === 0 || !isUnknownLine(typed)) return undefined;
  const block = findHolder(topOf(typed.before), typed.before.modeChain);
  for (const { pattern, chain } of block === undefined ? [] : linesWith(block, 0, words)) {
    const text = maskedText(chain);
    if (pattern.name === UNMATCHED && !pattern.isOrdered && fits(text)) return text;
  }
  return undefined;
}
