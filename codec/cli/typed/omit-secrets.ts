/**
 * Takes the secrets out of typed configuration, without a schema or a dialect. The text may be unfinished, and in any
 * syntax: CLI lines, set text, braces, XML, JSON or YAML. In doubt, more is omitted.
 *
 * A line is read as words without its punctuation. It is cut at its secret, and what that opens is omitted too:
 *
 *     snmp-server community abc RO 10       snmp-server community __SECRET_OMITTED__
 *     <password>abc</password>              <password>__SECRET_OMITTED__</password>
 *     pre-shared-key {                      pre-shared-key {
 *       zero abc;                             __SECRET_OMITTED__
 *     }                                     }
 */
import { broadSecretStart, isSecretKeyword } from "../broad-secrets.ts";
import { isHarmless, secretStart } from "../secret-words.ts";
import { abbreviationEnd } from "./typed-secrets.ts";

/** One word, so that a double click selects it. */
export const PLACEHOLDER = "__SECRET_OMITTED__";
const PART_OF_PLACEHOLDER = /__SECRET|SECRET_OMIT|OMITTED__/u;

/** Names in vendors' models that are no usual keywords, and a misspelt `password`. */
const MODEL_NAME =
  /^pas(?!si)[a-z]*$|pwd|commsec|commname|(?:^|[:-])(?:cak|certificate|encryption-aes|md5|sha|3?des|ak-\d|word|text|string|headers|http-body)$/iu;
/** Unlike `line`, a leaf of IOS XE. */
const UPPER_CASE_NAME = "LINE";
const SNMP = /snmp|rmon/iu;
const SNMP_NAME = /communit|trap-?group|security-?name/iu;

const NAMESPACES = String.raw`(?:\s+xmlns[\w:.-]*="[^"]*")*`;
const TAG = String.raw`<\/?[\w:.-]+${NAMESPACES}\s*\/?>`;
const PUNCTUATION = /<\/[\w:.-]+>|<[\w:.-]+ ?\/>|xmlns[\w:.-]*="[^"]*"|[<>{}[\]"';,]|(?<=["'] ?):|:(?=\s|$)/gu;
const MARKUP = /[<{;]|:\s/u;
const SEPARATOR = new RegExp(String.raw`^(?:${NAMESPACES}>|["'] ?:\s*|:(?:\s+|$)|\s*)`, "u");
const STRUCTURE = new RegExp(String.raw`^(?:${TAG}|[\s{}[\],;])*$|^\s*(?:!|exit|end|next)\s*$`, "u");
const ELEMENT = /^(\s*<[\w:.-]+>)[^<]*(<\/[\w:.-]+>)\s*$/u;
const BRACKET = /"(?:[^"\\]|\\.)*"|<[^<>]*>|[{}[\]]/gu;
/** After these, lines belong to a block without showing it. */
const ENTERS_BLOCK = /^\s*(?:\[?edit |config |enter |\/)/u;
/** It is harmless by itself, but IOS XR can have a key in the same line. */
const KEY_CHAIN = /^\s*key chain \S+(?= +\S)/u;
const REMOVAL = /^\s*(?:no|default|delete|undo) /u;

/** How far a secret may reach into the following lines. */
interface Reach {
  /** Deeper lines are part of it. */
  readonly indent: number;
  /** Open brackets and elements. */
  readonly depth: number;
  readonly isQuoted: boolean;
  readonly isPem: boolean;
  /** The number of lines that it takes in any case. */
  readonly lines: number;
}

const NOWHERE: Reach = { indent: Infinity, depth: 0, isQuoted: false, isPem: false, lines: 0 };

interface TextFacts {
  /** A `community` is a secret only in SNMP. */
  readonly hasSnmp: boolean;
  /** Otherwise a final `;` or `,` may be part of the secret. */
  readonly hasBraces: boolean;
}

type Step = readonly [line: string, reach: Reach];

/** The numbers of the lines that still have a placeholder, or a part of one. */
export function placeholderLines(text: string): readonly number[] {
  return text.split("\n").flatMap((line, index) => (PART_OF_PLACEHOLDER.test(line) ? index + 1 : []));
}

/** Every line keeps its number. */
export function omitSecrets(text: string): string {
  const facts = { hasSnmp: SNMP.test(text), hasBraces: /\{\s*$/mu.test(text) };
  const lines = text.split("\n");
  const filled = [...lines.entries()].filter(([, line]) => line.trim() !== "");
  let reach = NOWHERE;
  for (const [at, [index, line]] of filled.entries()) {
    const next = filled[at + 1]?.[1] ?? "";
    [lines[index], reach] = isWithin(reach, line) ? innerLine(line, reach) : outerLine(line, next, facts);
  }
  return lines.join("\n");
}

function isWithin({ indent, depth, isQuoted, isPem, lines }: Reach, line: string): boolean {
  return depth > 0 || isQuoted || isPem || lines > 0 || indentOf(line) > indent;
}

function innerLine(line: string, reach: Reach): Step {
  const after = { ...passed(reach, line, line), lines: Math.max(0, reach.lines - 1) };
  if (STRUCTURE.test(line)) return [line, after];
  const [, open = /^\s*/u.exec(line)?.[0] ?? "", close = ""] = ELEMENT.exec(line) ?? [];
  return [open + PLACEHOLDER + close, after];
}

function outerLine(line: string, next: string, facts: TextFacts): Step {
  const words = line.replaceAll(PLACEHOLDER, "x".repeat(PLACEHOLDER.length)).replace(PUNCTUATION, blanked);
  const end = keywordEnd(line.replace(KEY_CHAIN, blanked), words.replace(KEY_CHAIN, blanked), facts);
  if (end === undefined) return [line, NOWHERE];
  const separator = SEPARATOR.exec(line.slice(end))?.[0] ?? "";
  const head = line.slice(0, end) + separator;
  const rest = line.slice(head.length).trimEnd();
  const isElement = separator.endsWith(">");
  const closer = closerOf(rest, isElement, facts);
  const isLastWord = words.slice(end).trim() === "";
  const hasValue = rest !== closer && !(isLastWord && separator === "");
  const lines = isLastWord && indentOf(next) <= indentOf(line) ? awaitedLines(line, rest) : 0;
  const reach = passed({ ...NOWHERE, indent: indentOf(line), depth: Number(isElement), lines }, line, rest);
  return [hasValue ? head + PLACEHOLDER + closer : line, reach];
}

/** The end of the last word before the secret. */
function keywordEnd(line: string, words: string, facts: TextFacts): number | undefined {
  const isProse = isHarmless(line.trim()) && !MARKUP.test(line);
  const name = isProse ? undefined : [...words.matchAll(/\S+/gu)].find(([word]) => isSecretName(word, facts));
  // With markup, further statements may follow a description in its line.
  const searched = !isProse && isHarmless(words.trim()) ? words.replace(/\S+/u, blanked) : words;
  const start = Math.min(name === undefined ? Infinity : name.index + name[0].length, guessedStart(searched, facts));
  return start === Infinity ? undefined : words.slice(0, start).trimEnd().length;
}

function isSecretName(word: string, { hasSnmp }: TextFacts): boolean {
  return (
    isSecretKeyword(word) || MODEL_NAME.test(word) || word === UPPER_CASE_NAME || (hasSnmp && SNMP_NAME.test(word))
  );
}

/** The rules for CLI lines expect single spaces, so their offset is carried over as a number of words. */
function guessedStart(words: string, { hasSnmp }: TextFacts): number {
  const found = [...words.matchAll(/\S+/gu)];
  const text = found.map(([word]) => word).join(" ");
  const start = Math.min(
    secretStart(text) ?? Infinity,
    broadSecretStart(text, hasSnmp ? ["snmp"] : []) ?? Infinity,
    abbreviationEnd(text) + 1,
  );
  if (start === Infinity) return start;
  return found[text.slice(0, start).split(" ").length - 1]?.index ?? Infinity;
}

/** The end of the line that is syntax, and stays. */
function closerOf(rest: string, isElement: boolean, { hasBraces }: TextFacts): string {
  if (isElement) return /<\/[\w:.-]+>$/u.exec(rest)?.[0] ?? "";
  return (hasBraces ? /(?:(?:^| )[{[]|[;,])$/u : /^[|>][+-]?$/u).exec(rest)?.[0] ?? "";
}

/** For a keyword that ends its line and has no deeper line after it. */
function awaitedLines(line: string, rest: string): number {
  if (ENTERS_BLOCK.test(line)) return Infinity;
  return rest === "" && !REMOVAL.test(line) ? 1 : 0;
}

/** The reach after a line. `rest` is its part from the secret on. */
function passed(reach: Reach, line: string, rest: string): Reach {
  const quotes = line.replace(/\\./gu, "").split('"').length - 1;
  const depth = [...rest.matchAll(BRACKET)].reduce((open, [each]) => Math.max(0, open + nesting(each)), reach.depth);
  return {
    ...reach,
    depth,
    isQuoted: reach.isQuoted !== (quotes % 2 === 1),
    isPem: (reach.isPem || line.includes("-----BEGIN")) && !line.includes("-----END"),
  };
}

function nesting(bracket: string): number {
  if (/^(?:"|<[!?])|\/>$/u.test(bracket)) return 0;
  return /^(?:<\/|[}\]])/u.test(bracket) ? -1 : 1;
}

/** The dash of a YAML list counts as indentation. */
function indentOf(line: string): number {
  return /^(?:\s|- )*/u.exec(line)?.[0].length ?? 0;
}

function blanked(text: string): string {
  return " ".repeat(text.length);
}
