/**
 * YAML (and JSON, its subset) with positions: every value and key knows its line and column, duplicate keys are
 * refused, integers keep all their digits. What a person wrote can then be blamed on the very line.
 */
import { Composer, isScalar, Lexer, LineCounter, Parser, type Document, type Node, type YAMLError } from "yaml";
import { type Diagnostic, type Result, type SourcePosition, failure, ok } from "../../model/diagnostic.ts";
import { tooMuchAt } from "./nesting.ts";
import { NodeReader } from "./node-reader.ts";
import { type PositionedEntry, type PositionedValue, entryOf } from "./positioned-value.ts";
import { EXPECTED_INSTEAD, syntaxMistake } from "./syntax-mistake.ts";
import { type Steps, withoutPauses } from "../../model/steps.ts";
import { YAML_CHARACTERS } from "../../model/input-limits.ts";

export type { PositionedEntry, PositionedValue };

export interface YamlOptions {
  /**
   * For the files of Ansible and Nornir: any scalar is a key, the last of equal keys counts, tags are ignored, and yes, no,
   * on and off are booleans. Errors quote nothing, since such a file holds passwords.
   */
  readonly foreign?: boolean;
}

export type YamlDiagnosticCode =
  | "yaml-syntax"
  | "yaml-duplicate-key"
  | "yaml-alias"
  | "yaml-key"
  | "yaml-number"
  | "yaml-version"
  | "yaml-empty"
  | "yaml-limit";

/** Characters of one text; a service document is some kilobytes. */
export const YAML_MAX_CHARACTERS = YAML_CHARACTERS;
/** Levels of maps and sequences in one another. */
export const YAML_MAX_NESTING = 100;
/** Names, values and signs of one text: `a: 1` has three. */
export const YAML_MAX_TOKENS = 300_000;
const MAX_ERRORS = 1_000;
const LEXEMES_A_STEP = 2_000;

/**
 * Reads every document of a text (separated by `---`). Guarantees: keys are strings and unique in their map; integers
 * are bigint; aliases and merge keys are resolved; tags and other versions of YAML are refused; the text
 * is bounded in length, depth and number of values. Errors, all of the text: `yaml-syntax`, `yaml-duplicate-key`, `yaml-alias`,
 * `yaml-key`, `yaml-number` (a spelling that would come back changed), `yaml-version`, `yaml-limit`, `yaml-empty`.
 */
export function readYaml(
  source: string,
  text: string,
  options?: YamlOptions,
): Result<readonly PositionedValue[], Diagnostic<YamlDiagnosticCode>> {
  return withoutPauses(readYamlInSteps(source, text, options));
}

export function* readYamlInSteps(
  source: string,
  saved: string,
  { foreign = false }: YamlOptions = {},
): Steps<Result<readonly PositionedValue[], Diagnostic<YamlDiagnosticCode>>> {
  const text = saved.replace(/\r(?!\n)/gu, "\n");
  const tokens = foreign ? 5 * YAML_MAX_TOKENS : YAML_MAX_TOKENS;
  const errors: Diagnostic<YamlDiagnosticCode>[] = [];
  if (text.length > YAML_MAX_CHARACTERS) {
    return failure([
      problem(
        "yaml-limit",
        `the input has ${String(text.length)} characters; the limit is ${String(YAML_MAX_CHARACTERS)}`,
        { source, line: 1, column: 1 },
      ),
    ]);
  }
  const lines = new LineCounter();
  const position = (offset: number): SourcePosition => {
    const at = lines.linePos(offset);
    return { source, line: Math.max(at.line, 1), column: Math.max(at.col, 1) };
  };
  const tooMuch = tooMuchAt(text, { levels: YAML_MAX_NESTING, tokens });
  if (tooMuch !== undefined) {
    const { what, line, column } = tooMuch;
    const message =
      what === "levels"
        ? `maps and sequences are nested more than ${String(YAML_MAX_NESTING)} levels deep`
        : `the input has more than ${String(tokens)} tokens`;
    return failure([problem("yaml-limit", message, { source, line, column })]);
  }
  const documents = yield* parseDocuments(text, lines);
  const values: PositionedValue[] = [];
  const limits = { values: tokens, levels: YAML_MAX_NESTING };
  const reader = new NodeReader({ position, foreign, limits, report: (...found) => errors.push(problem(...found)) });
  for (const document of documents) {
    if (errors.length >= MAX_ERRORS) break;
    yield;
    if (!foreign && document.directives.yaml.version !== "1.2") {
      errors.push(
        problem("yaml-version", "only YAML 1.2 is supported", position(document.range[0]), "no %YAML directive"),
      );
      continue;
    }
    const mistake = syntaxMistake(text, document, foreign);
    if (mistake !== undefined) {
      const code = document.errors.length === 0 ? "yaml-key" : "yaml-syntax";
      errors.push(problem(code, mistake.message, position(mistake.offset), mistake.expected));
      continue;
    }
    for (const error of [...document.errors, ...(foreign ? [] : document.warnings)]) {
      const message = foreign ? `invalid YAML: ${error.code.toLowerCase().replaceAll("_", " ")}` : withoutValue(error);
      errors.push(problem("yaml-syntax", message, position(error.pos[0]), EXPECTED_INSTEAD[error.code]));
    }
    // Nothing between two separators, or behind the last, is no document.
    const { contents } = document;
    if (document.errors.length > 0 || contents === null || isNothing(contents)) continue;
    const value = reader.document(contents);
    if (value !== undefined) values.push(value);
  }
  if (errors.length === 0 && values.length === 0)
    errors.push(problem("yaml-empty", "the input contains no document", { source, line: 1, column: 1 }));
  return errors.length > 0
    ? failure(errors.slice(0, MAX_ERRORS))
    : (ok(values) as Result<readonly PositionedValue[], Diagnostic<YamlDiagnosticCode>>);
}

function* parseDocuments(text: string, lines: LineCounter): Steps<readonly Document.Parsed[]> {
  const parser = new Parser(lines.addNewLine);
  // The library's check for unique keys compares every pair, so `NodeReader` does it.
  const composer = new Composer({ uniqueKeys: false, intAsBigInt: true, version: "1.2" });
  const documents: Document.Parsed[] = [];
  let count = 0;
  lines.addNewLine(0);
  for (const lexeme of new Lexer().lex(text)) {
    if (++count % LEXEMES_A_STEP === 0) yield;
    for (const token of parser.next(lexeme)) documents.push(...composer.next(token));
  }
  for (const token of parser.end()) documents.push(...composer.next(token));
  return [...documents, ...composer.end()];
}

export function readYamlDocument(source: string, text: string, options?: YamlOptions): Result<PositionedValue> {
  const read = readYaml(source, text, options);
  if (read.kind === "error") return read;
  const [document, second] = read.value;
  if (document !== undefined && second === undefined) return ok(document);
  return failure([
    problem("yaml-syntax", "expected one YAML document", second?.position ?? { source, line: 1, column: 1 }),
  ]);
}

function problem(
  code: YamlDiagnosticCode,
  message: string,
  position: SourcePosition,
  expected?: string,
): Diagnostic<YamlDiagnosticCode> {
  const base = { code, severity: "error" as const, message, places: [{ kind: "source" as const, position }] };
  return expected === undefined ? base : { ...base, expected };
}

function isNothing(node: Node): boolean {
  return isScalar(node) && node.value === null && node.source === "";
}

/** An unquoted password that starts with `!`, `|` or `>` reads as a tag or a header, which the parser's message repeats. */
function withoutValue({ code, message }: YAMLError): string {
  if (code === "TAG_RESOLVE_FAILED") return "unsupported tag; put a value that starts with ! in quotes";
  return (
    message.split(code === "UNEXPECTED_TOKEN" ? /\n|(?<=characters|header|stream|document): /u : "\n")[0] ?? message
  );
}

/** Plain data for expressions: integers stay bigint. */
export function plainData(value: PositionedValue): unknown {
  return strip(value, (integer) => integer);
}

/** JSON data for canonical documents: integers become numbers where exact, else decimal text. */
export function jsonData(value: PositionedValue): unknown {
  return strip(value, (integer) => {
    const number = Number(integer);
    return Number.isSafeInteger(number) ? number : integer.toString();
  });
}

/** For checks against a JSON Schema only, which knows no other numbers: integers are rounded beyond 2^53. */
export function roundedData(value: PositionedValue): unknown {
  return strip(value, Number);
}

function strip(value: PositionedValue, integer: (value: bigint) => unknown): unknown {
  switch (value.kind) {
    case "map":
      return Object.fromEntries(value.entries.map((entry) => [entry.key, strip(entry.value, integer)]));
    case "sequence":
      return value.items.map((item) => strip(item, integer));
    case "scalar":
      return typeof value.value === "bigint" ? integer(value.value) : value.value;
  }
}

/** The position of the deepest part of `path` that exists, for errors about fields and about missing ones. */
export function positionAt(value: PositionedValue, path: readonly (string | number)[]): SourcePosition {
  let here = value;
  let position = value.position;
  for (const step of path) {
    if (here.kind === "map") {
      const entry = entryOf(here.entries, String(step));
      if (entry === undefined) return position;
      position = entry.value.kind === "scalar" ? entry.value.position : entry.position;
      here = entry.value;
    } else if (here.kind === "sequence" && typeof step === "number") {
      const item = here.items[step];
      if (item === undefined) return position;
      position = item.position;
      here = item;
    } else {
      return position;
    }
  }
  return position;
}
