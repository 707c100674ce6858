/** What is wrong with a typed line, and what to write instead. No text here has a secret. */
import { type Diagnostic, type SourcePosition, sourceError } from "../../../model/diagnostic.ts";
import { nearNames } from "../../../model/near-names.ts";
import type { Dialect } from "../dialect.ts";
import { matchGrammar } from "../grammar/match-grammar.ts";
import { ANY_REST, partsOf, sequence, termText } from "../grammar/term.ts";
import { isBlock } from "../pattern.ts";
import { type Form, formsOf, keywordsOf, readingsOf } from "../predict/forms.ts";
import { type Effect, modesAround, predictLine } from "../predict/predict.ts";
import { withMode } from "../predict/state.ts";
import type { Chain } from "../predict/store.ts";
import type { CliDiagnosticCode, Line } from "../split-lines.ts";
import { hasSecret, maskedText } from "../statements.ts";
import { type Word, wordsOf } from "../words.ts";
import { type TypedLine, isKnown, isRecognised } from "./type-lines.ts";
import { abbreviatesSecretKeyword, withoutSecret } from "./typed-secrets.ts";

export interface LineProblem {
  readonly number: number;
  readonly message: string;
  readonly remedy?: string | undefined;
  /** As in a diagnostic. */
  readonly reason?: string;
}

const SHOWN_FORMS = 3;
/** A misspelt keyword is looked for among this many words. */
const CHECKED_WORDS = 12;

export function problemAt({ line, before }: TypedLine, reason: string, remedy?: string): LineProblem {
  return { number: line.number, message: `${JSON.stringify(withoutSecret(line.text, before))}: ${reason}`, remedy };
}

/** `start` is the position of the first row. */
export function problemDiagnostic(
  start: Pick<SourcePosition, "source" | "line">,
  { number, message, remedy, reason }: LineProblem,
): Diagnostic {
  const position = { source: start.source, line: start.line + number - 1, column: 1 };
  return {
    ...sourceError<CliDiagnosticCode>("cli-text", message, position),
    ...(remedy !== undefined && { remedy }),
    ...(reason !== undefined && { reason }),
  };
}

export function refusalProblem(dialect: Dialect, typed: TypedLine): LineProblem | undefined {
  const { prediction } = typed;
  if (prediction.kind !== "refused")
    return readableSecret(typed) ?? trailingComment(typed) ?? misplacedRemoval(dialect, typed);
  const typo = prediction.cause === "syntax" ? misspelling(dialect, typed) : undefined;
  return typo ?? problemAt(typed, prediction.reason, prediction.remedy);
}

function readableSecret(typed: TypedLine): LineProblem | undefined {
  const { line, prediction } = typed;
  if (prediction.kind !== "unknown" || !abbreviatesSecretKeyword(line.text)) return undefined;
  return problemAt(typed, "it matches no pattern, so its secret would not be encrypted", "write the keywords in full");
}

/** Under an interface, `no vrf red` would delete the whole VRF. */
function misplacedRemoval(dialect: Dialect, typed: TypedLine): LineProblem | undefined {
  const { line, before, prediction, indented = [] } = typed;
  if (prediction.kind !== "accepted" || prediction.stated.some(({ isAbsent }) => !isAbsent)) return undefined;
  const [child] = line.children;
  const removesBlock = prediction.stated.some(({ pattern }) => isBlock(pattern));
  if (child !== undefined && removesBlock && !entersBlock(dialect, prediction, child))
    return problemAt(typed, "it removes the block, so the lines below it would apply elsewhere", "leave them out");
  if (indented.length === 0 || before.modeChain.length > 0 || prediction.changes.length === 0) return undefined;
  const reason = `it is no command of ${JSON.stringify(maskedText(indented))}, and would remove global configuration`;
  return problemAt(typed, reason, "if that is intended, write it without indentation");
}

function entersBlock(dialect: Dialect, { state }: Effect, line: Line): boolean {
  const next = predictLine(dialect, state, line, { isLenient: true, staysInMode: true });
  return next.kind === "accepted" && next.state.modeChain.length > state.modeChain.length;
}

/** For a line that cannot be sent. In a text that looks printed, its indentation may be the cause. */
export function indentationProblem(dialect: Dialect, typed: TypedLine): LineProblem | undefined {
  const { line, before, prediction, parent } = typed;
  if (prediction.kind !== "unknown") return undefined;
  const isCommandOf = (mode: Chain): boolean =>
    predictLine(dialect, withMode(before, mode), line, { isLenient: true, staysInMode: true }).kind === "accepted";
  const [child] = line.children;
  if (child !== undefined && isCommandOf(before.modeChain)) {
    const reason = `it is indented below line ${String(line.number)}, which opens no block`;
    return problemAt({ ...typed, line: child }, reason, "indent both lines alike");
  }
  if (parent === undefined || !isKnown(before.modeChain) || !isCommandOf([])) return undefined;
  const reason = `it is a global command, but is indented below line ${String(parent.number)}`;
  return problemAt(typed, reason, "write it without indentation");
}

/** The device would drop the comment, and store a line that the plan does not expect. */
function trailingComment(typed: TypedLine): LineProblem | undefined {
  const { line, before } = typed;
  const command = /^(.*?\S)\s+!/u.exec(line.text)?.[1];
  if (command === undefined || !isUnknownLine(typed)) return undefined;
  const block = (before.modeChain.at(-1) ?? before.top).pattern;
  if (readingsOf(block, wordsOf(command), true).length === 0) return undefined;
  return problemAt(typed, "it ends with a comment", "put the comment on a line of its own");
}

/** It has no pattern and is new. The lines of an unknown block do not count, because the block does. */
export function isUnknownLine({ before, prediction }: TypedLine): boolean {
  return prediction.kind === "unknown" && !isRecognised(prediction) && isKnown(before.modeChain);
}

interface Correction {
  readonly word: string;
  readonly text: string;
  readonly effect: Effect;
}

/** Undefined unless the line becomes a known command when one word is corrected. */
export function correctionOf(dialect: Dialect, { line, before }: TypedLine): Correction | undefined {
  const words = wordsOf(line.text).map(({ text }) => text);
  const blocks = modesAround(before.modeChain).map((mode) => mode.at(-1)?.pattern ?? dialect.root);
  for (const [at, word] of words.slice(0, CHECKED_WORDS).entries()) {
    if (!/^[a-z].{2}/iu.test(word)) continue;
    const near = blocks.flatMap((block) => nearNames(word, keywordsOf(block))).filter((each) => each !== word);
    // A shorter keyword may fit only as an abbreviation.
    for (const keyword of near.sort((a, b) => b.length - a.length)) {
      const text = [...words.slice(0, at), keyword, ...words.slice(at + 1)].join(" ");
      const effect = predictLine(dialect, before, { text }, { isLenient: true });
      if (effect.kind === "accepted") return { word, text, effect };
    }
  }
  return undefined;
}

export function misspelling(dialect: Dialect, typed: TypedLine): LineProblem | undefined {
  const correction = correctionOf(dialect, typed);
  if (correction === undefined) return undefined;
  const { word, text, effect } = correction;
  const isSecret = effect.stated.some(hasSecret);
  const remedy = `write ${JSON.stringify(isSecret ? withoutSecret(text, typed.before) : text)}`;
  return { number: typed.line.number, message: `unknown keyword ${JSON.stringify(word)}`, remedy };
}

/** Undefined unless a block one level further in, or a top-level block, takes the line. */
export function wrongBlock({ root }: Dialect, typed: TypedLine): LineProblem | undefined {
  const words = wordsOf(typed.line.text);
  const inner = typed.before.modeChain.at(-1)?.pattern.children.values() ?? [];
  const blocks = [...inner, ...root.children.values()].filter(isBlock);
  const fitting = blocks.filter((block) => readingsOf(block, words, false).length > 0);
  if (fitting.length === 0) return undefined;
  const names = new Set(fitting.map(({ tokens }) => tokens.filter((token) => typeof token === "string").join(" ")));
  return problemAt(
    typed,
    "it is a command of another block",
    `write it under ${[...names].slice(0, SHOWN_FORMS).join(" or ")}`,
  );
}

/** Undefined unless the line has all the keywords of a known command, and other values or further words. */
export function wrongValues(dialect: Dialect, typed: TypedLine): LineProblem | undefined {
  const words = wordsOf(typed.line.text);
  const known = modesAround(typed.before.modeChain).map((mode) => formsOf(mode.at(-1)?.pattern ?? dialect.root));
  const candidates = [false, true].flatMap((isTyped) =>
    known.map((forms) => forms.filter((form) => hasKeywords(form, words, isTyped))),
  );
  const forms = candidates.find((each) => each.length > 0);
  if (forms === undefined) return undefined;
  const most = Math.max(...forms.map((form) => form.keywords.length));
  const usages = forms.filter((form) => form.keywords.length === most).map(({ grammar }) => termText(grammar));
  return problemAt(typed, "its values do not fit the command", `write ${usages.slice(0, SHOWN_FORMS).join(" or ")}`);
}

function hasKeywords({ grammar, meaning }: Form, words: readonly Word[], isTyped: boolean): boolean {
  if (meaning.kind === "spelling" || meaning.pattern.has.inline !== undefined) return false;
  if (meaning.pattern.tokens.every((token) => typeof token !== "string")) return false;
  const skeleton = partsOf(grammar).map((part) => (part.kind === "keyword" ? part : ANY_REST));
  if (isTyped && words[0]?.text === "do") return false;
  return matchGrammar(sequence([...skeleton, ANY_REST]), words.slice(0, CHECKED_WORDS), { isTyped }) !== undefined;
}
