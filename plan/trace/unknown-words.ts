/**
 * In a line without a pattern, any word may be a secret. A word stays only if there is a reason to take it for public: it
 * starts the line, is made of the dialect's keywords, is a small number or an address, or occurs in a known line.
 */
import type { Dialect } from "../../codec/cli/dialect.ts";
import type { Pattern } from "../../codec/cli/pattern.ts";
import { keywordsOf } from "../../codec/cli/predict/forms.ts";
import { isOpaque } from "../../codec/cli/secret-rules.ts";
import { PUBLIC_TEXT } from "../../codec/cli/split-lines.ts";
import { PSEUDONYM_STEM } from "../../model/trace.ts";
import { ORDINARY, type Pseudonyms } from "./pseudonyms.ts";

/** A walk's record has NUL between a line and its text block. */
const ROW = /[^\n\0]+/gu;
/** Quotes, semicolons and the name in `name=value` belong to the syntax. */
const WORD = /(?<name>[a-z][a-z-]*=(?=[^\s=]))?(?<word>[^\s"';]+)/gu;
const KEYWORD_FORM = /^\/?[a-z][a-z\d-]*$/u;
const NO_SECRET = new RegExp(String.raw`^(?:\W{1,2}|${PSEUDONYM_STEM}\d+)$`, "u");

export class UnknownWords {
  readonly #dialect: Dialect;
  readonly #names: Pseudonyms;
  readonly #public: Set<string>;
  /** The parts of the keywords, between their hyphens. */
  readonly #stems: ReadonlySet<string>;

  constructor(dialect: Dialect, names: Pseudonyms) {
    this.#dialect = dialect;
    this.#names = names;
    this.#public = new Set([dialect.negation, ...dialect.blocks.flatMap(({ end }) => end ?? [])]);
    this.#stems = new Set(keywordsInModes(dialect.root).flatMap((keyword) => keyword.split("-")));
  }

  /** For a row that is known to have no secret. */
  allow(row: string): void {
    for (const word of wordsIn(row)) this.#public.add(word);
  }

  /** For a command that the device took for another spelling of known lines. */
  allowKeywords(row: string): void {
    for (const word of wordsIn(row)) if (KEYWORD_FORM.test(word)) this.#public.add(word);
  }

  /** For a line or a command, with its text block. Equal words get equal names. */
  masked(text: string): string {
    if (PUBLIC_TEXT.test(text.trimStart())) return text;
    return text.replace(ROW, (row) => {
      const unknown = this.#unknownIn(row);
      if (unknown.length === 0) return row;
      return row.replace(WORD, (whole, name: string | undefined, word: string) =>
        unknown.includes(word) ? (name ?? "") + this.#names.ofWord(word) : whole,
      );
    });
  }

  /** For a message that may repeat words of these commands. */
  withoutEcho(message: string, commands: readonly string[]): string {
    const words = new Set(commands.flatMap((each) => each.split("\n")).flatMap((row) => this.#unknownIn(row)));
    if (words.size === 0) return message;
    const forms = [...words].toSorted((a, b) => b.length - a.length).map((word) => RegExp.escape(word));
    const search = new RegExp(String.raw`(?<!\w)(?:${forms.join("|")})(?!\w)`, "gu");
    return message.replace(search, (word) => this.#names.ofWord(word));
  }

  #unknownIn(row: string): readonly string[] {
    const { negation, reset, secrets } = this.#dialect;
    // The profile names its secret, and a replay must recognise the line.
    if (isOpaque(secrets, row.trim())) return [];
    const words = wordsIn(row);
    const start = words[0] === negation || words[0] === reset ? 1 : 0;
    return words.filter((word, at) => !(at <= start && KEYWORD_FORM.test(word)) && !this.#isPublic(word));
  }

  #isPublic(word: string): boolean {
    if (this.#public.has(word) || ORDINARY.test(word) || NO_SECRET.test(word)) return true;
    return word.split("-").every((stem) => this.#stems.has(stem));
  }
}

function wordsIn(row: string): readonly string[] {
  return Array.from(row.matchAll(WORD), ({ groups }) => groups?.["word"] ?? "");
}

function keywordsInModes(root: Pattern): readonly string[] {
  const blocks = new Set([root]);
  for (const { children } of blocks)
    for (const child of children.values()) if (child.children.size > 0) blocks.add(child);
  return [...blocks].flatMap((block) => [...keywordsOf(block)]);
}
