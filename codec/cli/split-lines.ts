/** Configuration text as nested lines. Text blocks are taken out before indentation counts. */
import { type Result, failure, ok, sourceError } from "../../model/diagnostic.ts";
import { type Line, type Nesting, Outline } from "./outline.ts";
import { type SecretRules, hiddenStart } from "./secret-rules.ts";
import { hasSecretWord, secretStart } from "./secret-words.ts";
import { INPUT_LIMITS, textExcess } from "../../model/input-limits.ts";

export type { Line };

export interface TextBlock {
  readonly start: RegExp;
  /** Its last line. Undefined: the character after the match of `start` is a delimiter. */
  readonly end?: string | undefined;
  /** Instead, an expression for its last row, in which `$1` is the first group of `start`. The rows are kept as they are. */
  readonly until?: string | undefined;
}

export interface Layout extends Nesting {
  /** Tested on a line with its indentation. */
  readonly ignore: readonly RegExp[];
  /** Exceptions to `ignore`. */
  readonly keep?: readonly RegExp[];
  /** It ends a file, and is ignored too. */
  readonly closingLine?: string | undefined;
  readonly blocks: readonly TextBlock[];
  /** At the end of a row, it joins the next row to the line. */
  readonly continuation?: string | undefined;
  readonly secrets?: SecretRules;
}

export class CliTextError extends Error {
  readonly line: number;

  constructor({ number }: Pick<Line, "number">, message: string) {
    super(message);
    this.name = "CliTextError";
    this.line = number;
  }
}

export type CliDiagnosticCode = "cli-text";

/** Turns a CliTextError into a diagnostic. `linesBefore`: the text starts that far into the source. */
export function located<T>(source: string, work: () => T, linesBefore = 0): Result<T> {
  try {
    return ok(work());
  } catch (error) {
    if (!(error instanceof CliTextError)) throw error;
    return failure([
      sourceError<CliDiagnosticCode>("cli-text", error.message, { source, line: linesBefore + error.line, column: 1 }),
    ]);
  }
}

/** For a user's text. A device's reply has the limit of its profile. Throws CliTextError. */
export function checkTextLimit(text: string): void {
  const excess = textExcess(text, INPUT_LIMITS.cliText);
  if (excess !== undefined)
    throw new CliTextError({ number: excess.line ?? 1 }, `${excess.message}; ${INPUT_LIMITS.cliText.remedy}`);
}

export const MAX_DEPTH = 32;
const PRIVATE_KEY = /-----BEGIN [A-Z ]*PRIVATE KEY-----/u;
/** Its words introduce no secret. */
export const PUBLIC_TEXT = /^(?:\S*banner|header) |-----BEGIN CERTIFICATE/u;

/** Throws CliTextError for a block that does not end. */
export function splitLines(text: string, layout: Layout): readonly Line[] {
  const rows = printable(text).split("\n");
  const outline = new Outline(layout);
  for (let at = 0; at < rows.length; at += 1) {
    const row = rows[at]?.trimEnd() ?? "";
    if (row === "" || outline.close(row) || isIgnoredRow(layout, row)) continue;
    outline.moveTo(row);
    const block = blockFrom(row, layout, outline.depth === 0);
    const content = block === undefined ? plainAt(rows, at, layout) : blockAt(rows, at, block);
    const shown = block?.until === undefined ? content : joinedIfSecret(content, layout, outline.above);
    const line = { text: shown.text, body: shown.body, number: at + 1 };
    outline.add(row, line, block !== undefined);
    if (outline.depth > MAX_DEPTH) throw new CliTextError(line, "the line is nested too deeply");
    at = content.last;
  }
  if (outline.unclosed === undefined) return outline.top;
  throw new CliTextError(outline.unclosed, "a block starts here and does not end; the text may be truncated");
}

function blockFrom(row: string, { blocks }: Layout, isOuter: boolean): TextBlock | undefined {
  return blocks.find(({ start }) => start.test(isOuter ? row.trimStart() : row));
}

/** The index of the last row of the line that starts at this one. A text block that does not end has one row. */
export function lastRowOf(rows: readonly string[], at: number, layout: Layout, isOuter: boolean): number {
  const row = rows[at]?.trimEnd() ?? "";
  if (isIgnoredRow(layout, row)) return at;
  const block = blockFrom(row, layout, isOuter);
  try {
    return (block === undefined ? plainAt(rows, at, layout) : blockAt(rows, at, block)).last;
  } catch (error) {
    if (error instanceof CliTextError) return at;
    throw error;
  }
}

export function isIgnoredRow({ ignore, keep = [], closingLine }: Layout, row: string): boolean {
  const isIgnored = row === closingLine || ignore.some((each) => each.test(row));
  return isIgnored && !keep.some((each) => each.test(row));
}

/** Control characters appear in caret notation, as IOS shows the delimiter of a banner. */
export function printable(text: string): string {
  return text
    .replace(/^\uFEFF/u, "")
    .replace(/\r{0,2}\n|\r/gu, "\n")
    .replace(/[^\t\n -\u{10FFFF}]/gu, (control) => `^${String.fromCharCode(control.charCodeAt(0) + 64)}`)
    .replace(/[\p{Cs}\p{Noncharacter_Code_Point}]/gu, "\uFFFD");
}

type Content = Pick<Line, "text" | "body"> & { readonly last: number };

/** The rows of a private key are one line, so that all of them count as its secret. */
function plainAt(rows: readonly string[], at: number, { continuation }: Layout): Content {
  const row = rows[at] ?? "";
  if (continuation !== undefined && row.endsWith(continuation)) return continuedAt(rows, at, continuation);
  if (!PRIVATE_KEY.test(row)) return { text: row.trim(), last: at };
  const last = endOf(rows, at, at, (each) => each.includes("-----END"));
  return {
    text: rows
      .slice(at, last + 1)
      .join("\n")
      .trim(),
    last,
  };
}

function continuedAt(rows: readonly string[], at: number, mark: string): Content {
  const last = endOf(rows, at, at, (each) => each !== "" && !each.endsWith(mark));
  const parts = rows.slice(at, last).map((each) => each.slice(0, -mark.length));
  const text = [...parts, rows[last] ?? ""].map((each) => each.trimStart()).join("");
  return { text: text.trimEnd(), last };
}

/** The body is all that follows the first row's last word. */
function verbatimAt(rows: readonly string[], at: number, start: RegExp, until: string): Content {
  const row = rows[at]?.trimStart() ?? "";
  const text = row.trimEnd();
  const group = (start.exec(text)?.[1] ?? "").replace(/[$()*+./?[\\\]^{|}]/gu, "\\$&");
  const end = new RegExp(until.split("$1").join(group), "u");
  const last = endOf(rows, at, at + 1, (each) => end.test(each));
  return { text, body: [row.slice(text.length), ...rows.slice(at + 1, last + 1)].join("\n").trimEnd(), last };
}

/** A body is readable. With a secret in any row, all rows are one line, whose end is encrypted. */
function joinedIfSecret(content: Content, { secrets }: Layout, above: readonly string[]): Content {
  const { text, body = "", last } = content;
  const hasSecret = (row: string): boolean => hiddenStart(secrets, row.trim(), above) !== undefined;
  const isSecret = hasSecret(text) || body.split("\n").some(PUBLIC_TEXT.test(text) ? hasSecretWord : hasSecret);
  return isSecret ? { text: text + body, last } : content;
}

function blockAt(rows: readonly string[], at: number, { start, end, until }: TextBlock): Content {
  if (until !== undefined) return verbatimAt(rows, at, start, until);
  const row = rows[at]?.trimStart() ?? "";
  if (end !== undefined) {
    const last = endOf(rows, at, at + 1, (each) => each.trim() === end);
    // A macro holds commands. With a secret among them, it is one line, whose end is encrypted.
    const all = rows.slice(at, last + 1);
    if (!row.startsWith("banner ") && all.some((each) => secretStart(each.trim()) !== undefined))
      return { text: all.join("\n").trim(), last };
    return {
      text: row.trim(),
      body: rows
        .slice(at + 1, last)
        .map((each) => `${each}\n`)
        .join(""),
      last,
    };
  }
  const text = start.exec(row)?.[0].trim() ?? "";
  const [, delimiter = "", first = ""] = /^\s*(\^C|.)(.*)$/su.exec(row.slice(text.length)) ?? [];
  const last = first.includes(delimiter) ? at : endOf(rows, at, at + 1, (each) => each.includes(delimiter));
  const whole = [first, ...rows.slice(at + 1, last + 1)].join("\n");
  return { text, body: whole.slice(0, whole.lastIndexOf(delimiter)), last };
}

function endOf(rows: readonly string[], start: number, from: number, isEnd: (row: string) => boolean): number {
  for (let at = from; at < rows.length; at += 1) if (isEnd(rows[at] ?? "")) return at;
  throw new CliTextError({ number: start + 1 }, "a text block starts here and does not end; the text may be truncated");
}
