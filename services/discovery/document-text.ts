/** Writes service documents as YAML that reads back as the same data. */
import type { Draft } from "./findings.ts";

const WIDTH = 110;

/** A number or boolean in a given spelling, such as `0x8100`. */
export class Verbatim {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

/** A string with a row for each of its lines. In flow style it is one quoted line. */
class TextBlock extends Verbatim {
  readonly header: string;
  readonly rows: readonly string[];
  constructor(text: string, header: string, rows: readonly string[]) {
    super(scalarText(text));
    this.header = header;
    this.rows = rows;
  }
}

/** Marks a string with line breaks for writing as a block, so that a change of one line changes one row. */
export function asBlock(text: string): string | Verbatim {
  if (!text.includes("\n")) return text;
  return fitsLiteralBlock(text) ? literalBlock(text) : quotedBlock(text);
}

/** For a review: a block only if that shows all white space, and otherwise one quoted line. */
export function asPlainBlock(text: string): string | Verbatim {
  if (!text.includes("\n")) return text;
  return fitsLiteralBlock(text) && !/^\s/u.test(text) ? literalBlock(text) : new Verbatim(scalarText(text));
}

function fitsLiteralBlock(text: string): boolean {
  const hidesSpace = /[^\S\n](?:\n|$)|(?:^|\n)\n$/u.test(text);
  const needsEscape = text.split("\n").some((row) => escapedText(row) !== row);
  return !hidesSpace && !needsEscape;
}

function literalBlock(text: string): TextBlock {
  // Otherwise the first row would set the indentation.
  const indentation = /^\n* /u.test(text) ? "2" : "";
  const chomping = text.endsWith("\n") ? "" : "-";
  return new TextBlock(text, `|${indentation}${chomping}`, text.trimEnd().split("\n"));
}

/**
 * For a text whose white space a literal block would hide, or that needs an escape. `a \n  b` is
 *
 *     banner: "\
 *       a \n\
 *       \  b"
 */
function quotedBlock(text: string): string | TextBlock {
  const lines = text.split(/(?<=\n)/u);
  if (lines.length === 1) return text;
  const rows = lines.map((line, at) => {
    const escaped = quotedText(line).slice(1, -1).replace(/^ /u, "\\ ");
    return escaped + (at === lines.length - 1 ? '"' : "\\");
  });
  return new TextBlock(text, '"\\', rows);
}

function blockOf(value: unknown): TextBlock | undefined {
  const marked = typeof value === "string" ? asBlock(value) : value;
  return marked instanceof TextBlock ? marked : undefined;
}

function hasBlock(value: unknown): boolean {
  return blockOf(value) !== undefined || membersOf(value).some(hasBlock);
}

function rowsAfter(label: string, { header, rows }: TextBlock): string[] {
  return [`${label} ${header}`, ...rows.map(indented)];
}

function indented(line: string): string {
  return line === "" ? line : `  ${line}`;
}

/** `offered` is a selector to suggest in the place of the targets. */
export function documentText(
  { head, body }: Draft,
  name: string,
  targets: readonly string[],
  offered?: string,
): string {
  const offer =
    offered === undefined ? "" : `# The same devices, and any that match later: targets: ${flowText([offered])}\n`;
  return `${head}name: ${scalarText(name)}\n${offer}${fieldText("targets", targets)}${body}`;
}

/** One top-level field, with a final newline. A string that is its whole value is a block only if it is marked. */
export function fieldText(key: string, value: unknown): string {
  return `${memberLines(key, value, 0).join("\n")}\n`;
}

export function memberLines(key: string, value: unknown, depth: number): string[] {
  const label = `${scalarText(key)}:`;
  const block = depth > 0 || value instanceof TextBlock ? blockOf(value) : undefined;
  if (block !== undefined) return rowsAfter(label, block);
  const line = `${label} ${flowText(value)}`;
  const members = membersOf(value);
  const isFlat = Array.isArray(value) ? !members.some(isCollection) : depth > 0;
  if (members.length === 0 || (isFlat && 2 * depth + line.length <= WIDTH && !hasBlock(value))) return [line];
  return [label, ...blockLines(value, depth + 1).map(indented)];
}

export function blockLines(value: unknown, depth: number): string[] {
  if (!Array.isArray(value)) return entriesOf(value).flatMap(([key, each]) => memberLines(key, each, depth));
  return value.flatMap((item: unknown) => {
    const block = blockOf(item);
    if (block !== undefined) return rowsAfter("-", block);
    const line = flowText(item);
    if (membersOf(item).length === 0 || (2 * depth + line.length <= WIDTH && !hasBlock(item))) return [`- ${line}`];
    return blockLines(item, depth + 1).map((each, index) => (index === 0 ? `- ${each}` : indented(each)));
  });
}

export function flowText(value: unknown): string {
  if (value instanceof Verbatim) return value.text;
  if (Array.isArray(value)) return `[${value.map(flowText).join(", ")}]`;
  if (!isCollection(value)) return typeof value === "string" ? scalarText(value) : String(value);
  const members = entriesOf(value).map(([key, each]) => `${scalarText(key)}: ${flowText(each)}`);
  return members.length === 0 ? "{}" : `{ ${members.join(", ")} }`;
}

/** Words, IPv4 addresses and prefixes, and ranges. */
const PLAIN = /^(?:[A-Za-z][\w./-]*(?: [\w./-]+)*|\d+(?:\.\d+){3}(?:\/\d+)?|\d+-\d+)$/u;
/** With those of YAML 1.1, for other tools. */
const KEYWORD = /^(?:true|false|null|yes|no|on|off|y|n)$/iu;

function scalarText(text: string): string {
  return PLAIN.test(text) && !KEYWORD.test(text) ? text : quotedText(text);
}

function quotedText(text: string): string {
  return escapedText(JSON.stringify(text));
}

/** Without characters that could end a line, control a terminal or be invalid in YAML. */
export function escapedText(text: string): string {
  return text.replace(/[\p{C}\p{Zl}\p{Zp}]/gu, (character) => {
    const code = (character.codePointAt(0) ?? 0).toString(16);
    return code.length > 4 ? `\\U${code.padStart(8, "0")}` : `\\u${code.padStart(4, "0")}`;
  });
}

export function isCollection(value: unknown): value is object {
  return typeof value === "object" && value !== null && !(value instanceof Verbatim);
}

export function entriesOf(value: unknown): [string, unknown][] {
  return isCollection(value) ? Object.entries(value).filter(([, each]) => each !== undefined) : [];
}

function membersOf(value: unknown): unknown[] {
  return entriesOf(value).map(([, each]) => each);
}
