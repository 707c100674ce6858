/** The lines of one round of a rule, in the spelling of one device. */
import type { Dialect } from "../../codec/cli/dialect.ts";
import { sequencedEntry } from "../../codec/cli/lists/sequenced-lists.ts";
import type { Prediction, StatedLine } from "../../codec/cli/predict/predict.ts";
import { type CliState, chainOf, withMode } from "../../codec/cli/predict/state.ts";
import type { Line } from "../../codec/cli/split-lines.ts";
import {
  type LineProblem,
  isUnknownLine,
  misspelling,
  problemAt,
  refusalProblem,
} from "../../codec/cli/typed/line-problems.ts";
import { shortNegation } from "../../codec/cli/typed/miss-reports.ts";
import { type Miss, missedLines } from "../../codec/cli/typed/missed-lines.ts";
import { type Respelled, isRespelled, respellLines } from "../../codec/cli/typed/respell-lines.ts";
import { predictTyped } from "../../codec/cli/typed/run-text.ts";
import type { TypedLine } from "../../codec/cli/typed/type-lines.ts";
import { type TypedText, everyLine } from "../../codec/cli/typed/typed-text.ts";
import { joinWords, wordsOf } from "../../codec/cli/words.ts";
import { type Result, failure, ok } from "../../model/diagnostic.ts";
import { withoutPauses } from "../../model/steps.ts";
import { ruleProblem } from "../compile/rule-problem.ts";
import type { FilledLine, FilledText } from "./line-template.ts";

function sourcesOf({ lines }: FilledText): (line: Pick<Line, "number">) => FilledLine {
  const byNumber = new Map(everyLine(lines).map((line) => [line.number, line]));
  return ({ number }) => {
    const source = byNumber.get(number);
    if (source === undefined) throw new RangeError("a line keeps the number of its source");
    return source;
  };
}

export function typeRound(dialect: Dialect, state: CliState, round: FilledText): Respelled {
  const sourceOf = sourcesOf(round);
  const text: TypedText = { ...round.layout, lines: round.lines.map(plainLine) };
  return respellLines(dialect, state, { text, wordsOf: (line) => sourceOf(line).words, isTolerant: false });
}

/** `spelled` is the result of `typeRound`. */
export function spelledLines(dialect: Dialect, round: FilledText, spelled: Respelled): Result<readonly FilledLine[]> {
  const sourceOf = sourcesOf(round);
  const misses = withoutPauses(missedLines(dialect, spelled, {}));
  const problems = [
    ...spelled.typed.flatMap((each) => lineProblem(dialect, each) ?? []),
    ...misses.filter(namesNoNode).flatMap((each) => shortNegation(each) ?? []),
  ];
  if (problems.length > 0)
    return failure(
      problems.map((each) => ({
        ...ruleProblem("rule-value", each.message, sourceOf(each).position),
        ...(each.remedy !== undefined && { remedy: each.remedy }),
      })),
    );
  const filled = (line: Line): FilledLine => {
    const source = sourceOf(line);
    return { ...source, words: wordsFor(line, source), body: line.body, children: line.children.map(filled) };
  };
  return ok(spelled.lines.map(filled));
}

/** A rule may forbid a line that is absent. But a key of several words may lack some of them. */
function namesNoNode({ prediction: { stated } }: Miss): boolean {
  return stated.length === 0 || stated.some(({ pattern }) => pattern.keys.some(({ shape }) => shape === undefined));
}

function plainLine({ words, body, number, children }: FilledLine): Line {
  return { text: joinWords(words), body, number, children: children.map(plainLine) };
}

function wordsFor({ text }: Line, { words }: FilledLine): FilledLine["words"] {
  if (text === joinWords(words)) return words;
  return wordsOf(text).map(
    (word) => words.find((each) => each.reference !== undefined && each.text === word.text) ?? word,
  );
}

function lineProblem(dialect: Dialect, typed: TypedLine): LineProblem | undefined {
  const typo = dialect.isComplete && isUnknownLine(typed) ? misspelling(dialect, typed) : undefined;
  return typo ?? refusalProblem(dialect, typed) ?? repetitionProblem(dialect, typed);
}

/** A service is put many times, and must state the same lines each time. */
function repetitionProblem(dialect: Dialect, typed: TypedLine): LineProblem | undefined {
  const { line, before, prediction } = typed;
  if (prediction.kind === "refused" || !isRespelled(typed)) return undefined;
  const remedy = `write ${statedText(prediction) || "the whole line, as the device shows it"}`;
  const numbered = prediction.stated.find((each) => isNumberedByDevice(each, line));
  if (numbered !== undefined) {
    const isClaimable = numbered.above.length > 0 && sequencedEntry(chainOf(numbered)) !== undefined;
    const whole = isClaimable ? ", or state the whole list in a rule with exclusive: true" : "";
    return problemAt(typed, "its position would depend on the other entries", remedy + whole);
  }
  const again = predictTyped(dialect, withMode(prediction.state, before.modeChain), line, { onlySpells: true });
  if (statedText(again) === statedText(prediction)) return undefined;
  return problemAt(typed, "its result would change each time the service is put", remedy);
}

/** The device adds a keyword and a numeric key, such as `seq 10`. */
function isNumberedByDevice({ pattern: { tokens } }: StatedLine, { text }: Line): boolean {
  const typed = wordsOf(text.toLowerCase());
  const number = tokens.findIndex(
    (token) => typeof token !== "string" && token.role === "key" && token.type === "number",
  );
  const keyword = tokens[number - 1];
  return typeof keyword === "string" && !typed.some((word) => keyword.toLowerCase().startsWith(word.text));
}

function statedText(prediction: Prediction): string {
  const lines = prediction.kind === "refused" ? [] : prediction.stated.filter(({ isAbsent }) => !isAbsent);
  return lines.map(({ text }) => JSON.stringify(text)).join(" and ");
}
