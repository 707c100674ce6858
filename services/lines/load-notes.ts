/** Where a loaded text may not do what its author expects. */
import type { Dialect } from "../../codec/cli/dialect.ts";
import { UNMATCHED } from "../../codec/cli/pattern.ts";
import { lineAt, topOf } from "../../codec/cli/predict/state.ts";
import { findHolder, linesWith } from "../../codec/cli/predict/store.ts";
import { areRivals, keywordGuesses, rivalHint } from "../../codec/cli/rival-lines.ts";
import { maskedText, negation } from "../../codec/cli/statements.ts";
import { type LineProblem, isUnknownLine, problemAt } from "../../codec/cli/typed/line-problems.ts";
import { type TextRun, isFixedLine } from "../../codec/cli/typed/run-text.ts";
import type { TypedLine } from "../../codec/cli/typed/type-lines.ts";
import type { TypedText } from "../../codec/cli/typed/typed-text.ts";

export const NUMBER_EDIT = /\s(add?|r|rem?|remov?|remove)\s+([\d,-]+)$/iu;

/** A command that the device accepts, but whose effect would be a surprise or is not known. */
export function mergeProblem(dialect: Dialect, typed: TypedLine, isMerge: boolean): LineProblem | undefined {
  const { line, prediction } = typed;
  if (prediction.kind === "refused") return undefined;
  const isWithoutList = prediction.stated.some(({ pattern, isAbsent }) => pattern.kind === "numbers" && isAbsent);
  if (isWithoutList && /^a/iu.test(NUMBER_EDIT.exec(line.text)?.[1] ?? ""))
    return problemAt(typed, "the device has no list to add to, so it allows everything", "state the whole list");
  const [first, ...rest] = line.text.split(/\s+/u);
  const longer = isMerge && first === dialect.negation ? lineStartingWith(typed, rest) : undefined;
  if (longer === undefined) return undefined;
  const remedy = `to remove that line, write ${JSON.stringify(negation(longer, dialect.negation))}`;
  return problemAt(typed, `it matches no pattern, and may remove ${JSON.stringify(longer)}`, remedy);
}

export function loadNotes({ dropped }: TypedText, { typed }: TextRun, isMerge: boolean): readonly string[] {
  const notes = typed.flatMap((each) => skippedNote(each) ?? (isMerge ? rivalNote(each) : undefined) ?? []);
  return [
    ...(dropped.length === 0 ? [] : [`line ${dropped.join(", ")}: part of a terminal session, not loaded`]),
    ...notes.map(({ number, message }) => `line ${String(number)}: ${message}`),
  ];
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

function rivalNote(typed: TypedLine): LineProblem | undefined {
  if (!isUnknownLine(typed)) return undefined;
  const { text } = typed.line;
  const isRival = (other: string): boolean => areRivals(text, other);
  const [rival] = keywordGuesses(text).flatMap((words) => unmatchedNeighbor(typed, words, isRival) ?? []);
  return rival === undefined ? undefined : problemAt(typed, rivalHint(rival, typed.before.top.pattern.negation));
}

function lineStartingWith(typed: TypedLine, words: readonly string[]): string | undefined {
  return unmatchedNeighbor(typed, words, (text) => text.startsWith(`${words.join(" ")} `));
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
