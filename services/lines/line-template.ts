/** The `lines` of a rule. They are split into lines and words before any expression is evaluated. */
import type { Dialect } from "../../codec/cli/dialect.ts";
import { type Word, wordsOf } from "../../codec/cli/match-line.ts";
import { CliTextError, type Line, located } from "../../codec/cli/split-lines.ts";
import { type Result, type SourcePosition, allOk, failure, mapOk, ok } from "../../model/diagnostic.ts";
import { getOrCreate } from "../../model/grouped.ts";
import type { CompileBudget } from "../compile/compile-budget.ts";
import { stringTemplate } from "../compile/data-template.ts";
import { type Scope, type Template, fill } from "../compile/expression.ts";
import { ruleProblem } from "../compile/rule-problem.ts";
import type { PositionedValue } from "../../codec/yaml/positioned-value.ts";
import { type TypedText, typedText } from "../../codec/cli/typed/typed-text.ts";
import type { YieldContext } from "../compile/node-yields.ts";
import type { Rule } from "../documents/document-types.ts";
import { secretReferenceOf } from "../compile/secret-reference.ts";

export interface LinesRound extends YieldContext {
  readonly rule: Pick<Rule, "absent" | "exclusive">;
  readonly scope: Scope;
  readonly budget: CompileBudget;
}

export interface FilledWord extends Word {
  /** A parameter that is a map, which only a secret reference can be. */
  readonly reference?: PositionedValue;
}

export interface FilledLine {
  readonly words: readonly FilledWord[];
  readonly body: string | undefined;
  readonly children: readonly FilledLine[];
  /** Within the rule's text. */
  readonly number: number;
  readonly position: SourcePosition;
  /** It claims its list, as if the rule were `exclusive`. */
  readonly isExclusive?: boolean;
}

export interface FilledText {
  readonly layout: TypedText;
  readonly lines: readonly FilledLine[];
}

/** Private-use characters around the index of an expression. */
export const PLACEHOLDER = /\uE000(\d+)\uE001/u;

const layouts = new WeakMap<Template, WeakMap<Dialect, Result<TypedText>>>();

export function withPlaceholders({ parts }: Template): string {
  return parts.map((part, at) => (typeof part === "string" ? part : `\uE000${String(at)}\uE001`)).join("");
}

/** The template of a piece of the text with placeholders. */
export function templateOfPiece({ parts }: Template, piece: string, position: SourcePosition): Template {
  return {
    text: piece,
    position,
    parts: piece
      .split(PLACEHOLDER)
      .map((each, at) => (at % 2 === 0 ? each : (parts[Number(each)] ?? "")))
      .filter(Boolean),
  };
}

/** A block scalar begins on the line after its key. */
export function linesBeforeText({ text, position }: Template): number {
  return position.line - Number(!text.includes("\n"));
}

export function filledLines(
  template: Template,
  dialect: Dialect,
  scope: Scope,
  budget: CompileBudget,
): Result<FilledText> {
  const { position: start } = template;
  const linesBefore = linesBeforeText(template);
  const layout = getOrCreate(
    getOrCreate(layouts, template, () => new WeakMap()),
    dialect,
    () => located(start.source, () => layoutOf(template, dialect), linesBefore),
  );
  const fillLine = ({ text, body, children, number }: Line): Result<FilledLine> => {
    const position = { source: start.source, line: linesBefore + number, column: 1 };
    const part = (piece: string): Template => templateOfPiece(template, piece, position);
    const words = allOk(
      wordsOf(text).map((word) => filledWord(word, stringTemplate(part(word.text))(scope, budget), position)),
    );
    if (words.kind === "error") return words;
    const block = body === undefined ? ok(undefined) : fill(part(body), scope, budget);
    if (block.kind === "error") return block;
    return mapOk(allOk(children.map(fillLine)), (below) => ({
      words: words.value,
      body: block.value,
      children: below,
      number,
      position,
    }));
  };
  if (layout.kind === "error") return layout;
  return mapOk(allOk(layout.value.lines.map(fillLine)), (lines) => ({ layout: layout.value, lines }));
}

/** A service has no place for a warning about a command that it would never send. Throws CliTextError. */
function layoutOf(template: Template, dialect: Dialect): TypedText {
  const text = typedText(withPlaceholders(template), dialect);
  const [number] = text.actions;
  if (number === undefined) return text;
  throw new CliTextError({ number }, "the line is not configuration, and a service cannot run it; remove it");
}

function filledWord(word: Word, filled: Result<PositionedValue>, position: SourcePosition): Result<FilledWord> {
  if (filled.kind === "error") return filled;
  const { value: data } = filled;
  const isParameter = PLACEHOLDER.test(word.text);
  if (data.kind === "map") return ok({ ...word, text: referenceWord(data), isParameter, reference: data });
  const text = data.kind === "scalar" ? (data.written ?? String(data.value)) : "";
  if (text !== "" && text === text.trim() && !/[\p{Cc}\p{Zl}\p{Zp}]/u.test(text))
    return ok({ ...word, text, isParameter });
  const message = "an expression in lines gave a list, no text, outer spaces, a line break or a control character";
  return failure([
    ruleProblem("rule-value", message, position, "text for one line; use for or when to repeat or omit a line"),
  ]);
}

/** Different references must give different lines. A malformed one is not quoted: it may be the secret itself. */
function referenceWord(data: PositionedValue): string {
  const reference = secretReferenceOf(data, "", true);
  return reference?.kind === "ok" ? `(${encodeURI(reference.value)})` : "(reference)";
}
