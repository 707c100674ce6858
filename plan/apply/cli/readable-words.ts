/**
 * A line of a separate read is stored as one secret, but the read shows all of it except its passwords. If those words
 * contradict a command, it has failed. Other algorithms prove that the device does not hold its passwords either.
 *
 *   The read shows               Sent                            Contradicted?
 *   auth sha ? priv aes 128 ?    auth md5 P priv des Q           yes: other algorithms
 *   auth sha ?                   auth sha-2 256 P                yes: SHA-1 is not SHA-2
 *   auth sha ?                   auth sha P access 7             yes: it lacks a clause
 *   auth sha ?                   encrypted auth sha P            no: only the password may differ
 *   auth sha ? access 7          auth sha P                      no: a device may keep what a command omits
 *
 * A clause starts at a keyword of the read's template. A doubtful word counts as equal.
 */
import type { Dialect } from "../../../codec/cli/dialect.ts";
import { type ExtraLine, type ExtraRead, NOT_SHOWN, extraLines } from "../../../codec/cli/extra-reads.ts";
import { hasSecret, valueText } from "../../../codec/cli/statements.ts";
import type { DataTree } from "../../../model/tree.ts";

export interface ClearTrees {
  /** The configuration with the planned lines. Only the secrets that were written are in clear text. */
  readonly sent: DataTree;
  /** A read, with its secrets as the device showed them. */
  readonly shown: DataTree;
  /** Only the clauses that have a password count. A device may take the passwords, and show an access list in other words. */
  readonly isProof?: boolean;
}

/** The masked texts of those `written` lines that the read shows with other words. */
export function contradictedLines(
  dialect: Dialect,
  written: ReadonlySet<string>,
  { sent, shown, isProof = false }: ClearTrees,
): readonly string[] {
  const shownLines = extraLines(dialect, shown);
  return [...extraLines(dialect, sent)].flatMap(([key, line]) => {
    const found = shownLines.get(key);
    return found !== undefined && written.has(line.text) && hasSecret(line) && contradicts(found, line, isProof)
      ? line.text
      : [];
  });
}

function contradicts(shown: ExtraLine, sent: ExtraLine, isProof: boolean): boolean {
  const keywords = keywordsOf(sent.read);
  const compared = isProof ? passwordKeywordsOf(sent.read) : keywords;
  const shownWords = wordsIn(shown);
  const sentWords = wordsIn(sent);
  return sentWords.some((word, at) => {
    const isPassword = shownWords[at] === NOT_SHOWN;
    if (!compared.has(word) || isPassword) return false;
    const clause = clauseOf(shownWords, word, keywords);
    return clause === undefined || differs(clause, sentWords.slice(at + 1));
  });
}

function wordsIn(line: ExtraLine): readonly string[] {
  return (valueText(line) ?? "").toLowerCase().split(" ");
}

/** The literal words in the optional parts of the read's lines. */
function keywordsOf({ commands }: ExtraRead): ReadonlySet<string> {
  return keywordsIn(commands.flatMap(({ lines }) => lines));
}

/** Those in front of the last password of a line. */
function passwordKeywordsOf({ commands }: ExtraRead): ReadonlySet<string> {
  const lines = commands.flatMap((command) => command.lines);
  return keywordsIn(lines.map((line) => `${line.slice(0, line.lastIndexOf(NOT_SHOWN) + 1)}]`));
}

function keywordsIn(lines: readonly string[]): ReadonlySet<string> {
  const parts = lines.flatMap((line) => line.match(/\[[^\]]*\]/gu) ?? []);
  const literals = parts.join(" ").replace(/\{\w+\}/gu, " ");
  return new Set(literals.match(/[a-z][\w-]*/gu));
}

/** The words from the keyword up to the next one. Undefined if there is no such clause. */
function clauseOf(
  words: readonly string[],
  keyword: string,
  keywords: ReadonlySet<string>,
): readonly string[] | undefined {
  if (!words.includes(keyword)) return undefined;
  const rest = words.slice(words.indexOf(keyword) + 1);
  const end = rest.findIndex((word) => keywords.has(word));
  return end < 0 ? rest : rest.slice(0, end);
}

/** The words in front of a password name algorithms. Other words are names. */
function differs(clause: readonly string[], sent: readonly string[]): boolean {
  const password = clause.indexOf(NOT_SHOWN);
  if (password < 0) return clause.some((name, at) => name !== (sent[at] ?? name));
  const algorithm = clause.slice(0, password);
  if (isOtherSha(algorithm.join(" "), sent.join(" "))) return true;
  return algorithm.some((word, at) => !familyOf(word).startsWith(familyOf(sent[at] ?? "")));
}

/** A bare `sha` is SHA-1. `sha-2` without its size may be any SHA-2. */
function isOtherSha(shown: string, sent: string): boolean {
  const shownSizes = shaSizesOf(shown);
  const sentSizes = shaSizesOf(sent);
  return shownSizes.length > 0 && sentSizes.length > 0 && !shownSizes.some((size) => sentSizes.includes(size));
}

/** The digest sizes that the first words may stand for. None for another algorithm or an unknown spelling. */
function shaSizesOf(words: string): readonly string[] {
  if (/^sha(?:-?1)?(?: |$)/u.test(words)) return ["160"];
  const size = /^sha(?:-?2[- ]|-)?(224|256|384|512)(?: |$)/u.exec(words)?.[1];
  if (size !== undefined) return [size];
  return /^sha-?2(?: |$)/u.test(words) ? ["224", "256", "384", "512"] : [];
}

/** `sha-2` and `sha256` may be two spellings of one algorithm. */
function familyOf(algorithm: string): string {
  return algorithm.replace(/(?<=[a-z])[-\d].*/u, "");
}
