/** Splits the text of Junos or SR Linux into statements and words. Knows no schema. */
import type { Vendor } from "./syntax.ts";
import { closedLength } from "./junos-spellings.ts";
import { unescaped } from "./values.ts";
import { INPUT_LIMITS, sizeText } from "../../model/input-limits.ts";

export const MAX_CHARACTERS = INPUT_LIMITS.setText.bytes;
/** Of a statement, with the heads of the blocks around it. So it also limits their nesting. */
export const MAX_WORDS = 128;

export interface Word {
  readonly text: string;
  readonly offset: number;
  /**
   * A `quoted` word is never a keyword. A `parameter` is one only where no value can stand. A `reference` stands for a secret,
   * and a `pattern` for all values that its `*` matches.
   */
  readonly form: "bare" | "quoted" | "parameter" | "reference" | "pattern";
  /** The values of a list in brackets. */
  readonly items?: readonly Word[];
}

export interface Statement {
  readonly words: readonly Word[];
  /** What ends it. `}` has no words. The words of a `banner` are the position that a CLI shows above its prompt. */
  readonly end: ";" | "{" | "}" | "line" | "banner";
  readonly offset: number;
  readonly isPrompted: boolean;
}

/** The text cannot be read any further. The message quotes no value. */
export class SetTextError extends Error {
  readonly offset: number;
  readonly remedy: string | undefined;

  constructor(offset: number, message: string, remedy?: string) {
    super(message);
    this.offset = offset;
    this.remedy = remedy;
  }
}

/** Junos prints these comments instead of a block or a secret that the user may not read. */
const WITHHELD = ["/* ACCESS-DENIED */", "/* SECRET-DATA */"];

export function isWithheld(word: Word | undefined): boolean {
  return word?.form === "bare" && WITHHELD.includes(word.text);
}

const PROMPT = /[*!]*(?:[AB]:[\w.@-]{1,100}#|[\w.-]{1,100}@[\w.:-]{1,100}[#>])/uy;
const BANNER = /(?:\{\w+(?::\w+)?\} ?)?\[edit(?=[ \]])|--\{[^{}\n]{0,200}\}--\[/uy;
const MESSAGE = new RegExp(
  [
    String.raw`\{(?:master|backup|primary|secondary|linecard)[\w:-]*\}`,
    "(?:Entering|Exiting) configuration mode",
    "(?:commit|load) complete",
    "configuration check succeeds",
    String.raw`\[Type \^D at a new line to end input\]`,
    String.raw`All changes have been committed\.[ \w.]*`,
    "```\\w*",
  ]
    .map((line) => `${line}(?=[^\\S\\n]*(?:\\n|$))`)
    .join("|"),
  "uy",
);
const BLANKS = /[^\S\n]*/uy;
const WORD: Readonly<Record<Vendor | "item", RegExp>> = {
  junos: /[^\s{};"]+/uy,
  srlinux: /(?:[^\s{}"[]{1,1000}|\{[\w/-]{1,100}(?:\.\.|,)[\w/.,-]{1,1000}\}){1,100}/uy,
  item: /[^\s{};"\]]+/uy,
};

/** A policy expression of Junos is one value: `export ( a && ! b )`. */
const EXPRESSION = /\([\w.:!&|() \t-]{1,1000}\)(?=[\s;\]]|$)/uy;

export function statementsOf(vendor: Vendor, text: string): Iterable<Statement> {
  if (text.length > MAX_CHARACTERS)
    throw new SetTextError(0, `the text is longer than ${sizeText(MAX_CHARACTERS)}`, INPUT_LIMITS.setText.remedy);
  return new Scanner(vendor, text).statements();
}

/** Lines that end with a carriage return alone become ordinary lines. Offsets stay. */
export function withLineFeeds(text: string): string {
  return text.includes("\n") ? text : text.replaceAll("\r", "\n");
}

export function isBare(word: Word | undefined, text: string): boolean {
  return word?.form === "bare" && word.items === undefined && word.text === text;
}

class Scanner {
  readonly #vendor: Vendor;
  readonly #text: string;
  /** Then a carriage return inside quotes is a line end too, and not part of the value. */
  readonly #isCrlf: boolean;
  #at = 0;
  #lineStart = 0;

  constructor(vendor: Vendor, text: string) {
    this.#vendor = vendor;
    this.#text = text;
    this.#isCrlf = text[text.lastIndexOf("\n") - 1] === "\r";
  }

  *statements(): Iterable<Statement> {
    while (this.#at < this.#text.length) {
      this.#take(BLANKS);
      const offset = this.#at;
      this.#lineStart = offset;
      this.#take(MESSAGE);
      if (this.#take(BANNER) === undefined) yield* this.#line(this.#take(PROMPT) !== undefined);
      else yield { words: this.#banner(offset), end: "banner", offset, isPrompted: false };
      this.#at += 1;
    }
  }

  *#line(isPrompted: boolean): Iterable<Statement> {
    let words: Word[] = [];
    const ended = (end: Statement["end"]): Statement => {
      const statement = { words, end, offset: words[0]?.offset ?? this.#at, isPrompted };
      words = [];
      return statement;
    };
    for (let char = this.#next(); char !== "\n" && char !== undefined; char = this.#next()) {
      const word = this.#word();
      if (word !== undefined) {
        if (words.push(word) > MAX_WORDS) throw tooManyWords(word.offset);
        continue;
      }
      if (char === "}" && words.length > 0) yield ended("line");
      if (char === "{" || char === "}") yield ended(char);
      else if (char === ";" && words.length > 0) yield ended(char);
      else if (char !== ";") throw new SetTextError(this.#at, "unexpected character");
      this.#at += 1;
    }
    if (words.length > 0 || isPrompted) yield ended("line");
  }

  #banner(offset: number): readonly Word[] {
    const lineEnd = this.#lineEnd();
    const inner = /^(.*)\](?:--)?$/su.exec(this.#text.slice(this.#at, lineEnd).trimEnd())?.[1];
    if (inner === undefined) throw new SetTextError(offset, "expected ] at the end of the line");
    const start = this.#at;
    this.#at = lineEnd;
    const [first] = new Scanner(this.#vendor, inner).#line(false);
    return first?.words.map((word) => ({ ...word, offset: start + word.offset })) ?? [];
  }

  /** Skips blanks and comments. */
  #next(): string | undefined {
    for (;;) {
      this.#take(BLANKS);
      const text = this.#text;
      const at = this.#at;
      if (text[at] === "#" || text.startsWith("!!!", at) || (text[at] === "!" && at === this.#lineStart)) {
        this.#at = this.#lineEnd();
      } else if (text.startsWith("/*", at) && this.#withheld() === undefined) {
        const end = text.indexOf("*/", at + 2);
        if (end < 0) throw new SetTextError(at, "the comment is not closed");
        this.#at = end + 2;
      } else return text[at];
    }
  }

  #word(): Word | undefined {
    const offset = this.#at;
    if (this.#text[offset] === "[") return { text: "[", offset, form: "bare", items: this.#items() };
    const text = this.#withheld();
    if (text === undefined) return this.#value(WORD[this.#vendor]);
    this.#at += text.length;
    return { text, offset, form: "bare" };
  }

  #withheld(): string | undefined {
    return WITHHELD.find((each) => this.#text.startsWith(each, this.#at));
  }

  #items(): readonly Word[] {
    const start = this.#at;
    const items: Word[] = [];
    this.#at += 1;
    for (let char = this.#next(); char !== "]"; char = this.#next()) {
      if (char === "\n" || char === ",") {
        this.#at += 1;
        continue;
      }
      const item = char === "[" ? undefined : this.#value(WORD.item);
      if (item === undefined) throw new SetTextError(start, "the list has no closing ]");
      items.push(item.form === "bare" ? { ...item, text: item.text.replace(/,$/u, "") } : item);
    }
    this.#at += 1;
    return items;
  }

  #value(pattern: RegExp): Word | undefined {
    const offset = this.#at;
    const char = this.#text[offset] ?? "";
    if (char === '"' || (char === "'" && this.#vendor === "srlinux")) return this.#quoted(char);
    if (/[“”„‘’]/u.test(char)) throw new SetTextError(offset, "typographic quote", 'write "');
    const text = (char === "(" && this.#vendor === "junos" ? this.#expression() : undefined) ?? this.#take(pattern);
    if (text !== undefined && this.#text[this.#at] === '"')
      throw new SetTextError(this.#at, "quote inside a word", "check the quotes of this line and those before it");
    return text === undefined ? undefined : { text, offset, form: "bare" };
  }

  /** Up to the parenthesis that closes the first, since a list may hold several expressions. */
  #expression(): string | undefined {
    const start = this.#at;
    const text = this.#take(EXPRESSION) ?? "";
    const length = closedLength(text);
    const isWord = length > 0 && /^\s?$/u.test(text.charAt(length));
    this.#at = isWord ? start + length : start;
    return isWord ? text.slice(0, length) : undefined;
  }

  #quoted(quote: string): Word {
    const text = this.#text;
    const offset = this.#at;
    let end = offset + 1;
    while (end < text.length && text[end] !== quote) end += text[end] === "\\" ? 2 : 1;
    if (end >= text.length || /[^\s;{}\],]/u.test(text[end + 1] ?? " "))
      throw new SetTextError(offset, "the quote is not closed at the end of a word");
    this.#at = end + 1;
    const inner = text.slice(offset + 1, end);
    return {
      text: unescaped(this.#vendor, this.#isCrlf ? inner.replaceAll("\r\n", "\n") : inner),
      offset,
      form: "quoted",
    };
  }

  #lineEnd(): number {
    const end = this.#text.indexOf("\n", this.#at);
    return end < 0 ? this.#text.length : end;
  }

  #take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at;
    const text = pattern.exec(this.#text)?.[0];
    this.#at += text?.length ?? 0;
    return text;
  }
}

export function tooManyWords(offset: number): SetTextError {
  return new SetTextError(offset, `the statement has more than ${String(MAX_WORDS)} words, with the blocks around it`);
}
