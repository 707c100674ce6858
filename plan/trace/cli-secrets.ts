/** Replaces the secrets of CLI text. A line's pattern says where its secret is; without one, the broadest guess comes first. */
import type { Dialect } from "../../codec/cli/dialect.ts";
import { matchLine, wordsOf } from "../../codec/cli/match-line.ts";
import { type Pattern, UNMATCHED } from "../../codec/cli/pattern.ts";
import { hiddenStart } from "../../codec/cli/secret-rules.ts";
import { type Line, PUBLIC_TEXT, isIgnoredRow, located, splitLines } from "../../codec/cli/split-lines.ts";
import { abbreviationEnd } from "../../codec/cli/typed/typed-secrets.ts";
import { Pseudonyms } from "./pseudonyms.ts";
import { UnknownWords } from "./unknown-words.ts";

const PRIVATE_KEY = /-----BEGIN [A-Z ]*PRIVATE KEY-----[^]*?(?:-----END [A-Z ]*-----|$)/gu;
/** Its password may have any character. */
const URL_LOGIN = /(?<!\S)\S{0,200}?:\/\/\S*@/u;

export function withoutPrivateKeys(text: string, names: Pseudonyms): string {
  return text.replace(PRIVATE_KEY, (key) => names.of(key));
}

/** Cuts a row at the place where a secret may start. `above` has the lines of its blocks. */
export function withoutGuessedSecret(
  row: string,
  names: Pseudonyms,
  rules?: Dialect["secrets"],
  above: readonly string[] = [],
): string {
  const text = row.trim();
  const broad = { lines: [], opaque: [], ...rules, isBroad: true };
  const start = Math.min(
    hiddenStart(broad, text, above) ?? Infinity,
    abbreviationEnd(text) + 1,
    URL_LOGIN.exec(text)?.index ?? Infinity,
  );
  if (start >= text.length) return row;
  return row.slice(0, row.indexOf(text) + start) + names.of(text.slice(start));
}

/** Gets a row of output that has lost its guessed secret. */
type RowMask = (row: string) => string;

export class CliRedaction {
  readonly names: Pseudonyms;
  /** It learns the words of the known lines, so it is applied after all of them are seen. */
  readonly unknown: UnknownWords;
  readonly #knownLines = new Set<string>();
  readonly #dialect: Dialect;

  constructor(dialect: Dialect) {
    this.#dialect = dialect;
    this.names = new Pseudonyms(keywordsBelow(dialect.root));
    this.unknown = new UnknownWords(dialect, this.names);
  }

  /** Whether `lines` has seen this line, with a pattern and without a secret. */
  isKnown(text: string): boolean {
    return this.#knownLines.has(text);
  }

  /** For a configuration. */
  lines(lines: readonly Line[], parent: Pattern = this.#dialect.root, above: readonly string[] = []): readonly Line[] {
    return lines.map((line) => {
      const { text, body, children } = line;
      const options = { above, hasChildren: children.length > 0, hasBody: body !== undefined };
      const step = matchLine(parent, wordsOf(text), { absence: "declared", ...options })?.step;
      const secret = step?.pattern.value?.type === "secret" ? step.value : undefined;
      const known = secret === undefined ? text : withLastReplaced(text, secret, this.names.of(secret));
      // In a key chain, this is the number of a key.
      const isExplained =
        (step?.pattern.name ?? UNMATCHED) !== UNMATCHED || (options.hasChildren && /^key \d+$/u.test(text));
      const guessed =
        isExplained && !URL_LOGIN.test(known)
          ? known
          : withoutGuessedSecret(known, this.names, this.#dialect.secrets, above);
      if (isExplained) this.unknown.allow(guessed);
      if (isExplained && guessed === text) this.#knownLines.add(text);
      // It ends the text block.
      this.unknown.allow(/\n\s*(\S+)$/u.exec(body ?? "")?.[1] ?? "");
      return {
        ...line,
        text: this.names.conceal(guessed),
        body: body && this.names.conceal(withoutPrivateKeys(body, this.names)),
        children: this.lines(children, step?.pattern ?? parent, [...above, text]),
      };
    });
  }

  /** For a command or a message, whose block is not known. */
  message(text: string): string {
    const rows = withoutPrivateKeys(text, this.names).split("\n");
    return rows.map((row) => this.#row(row)).join("\n");
  }

  /** For the output of any command. It may be a configuration, or a part of one. */
  output(text: string, mask: RowMask = (row) => row): string {
    const plain = withoutPrivateKeys(text.replace(/\r{0,2}\n|\r/gu, "\n"), this.names);
    const split = located("output", () => splitLines(plain, this.#dialect));
    if (split.kind === "error") return this.#unfinished(plain, mask);
    const rows = plain.split("\n");
    const redacted = new Map<number, string | undefined>();
    const place = (line: Line, shown: Line | undefined): void => {
      const masksRows = line.body !== undefined && !PUBLIC_TEXT.test(line.text);
      const head = shown?.text ?? "";
      for (const [at, row] of this.#rowsOf(rows, line, line.body === undefined ? mask(head) : head).entries())
        redacted.set(line.number - 1 + at, row !== undefined && masksRows ? mask(row) : row);
      for (const [at, child] of line.children.entries()) place(child, shown?.children[at]);
    };
    const shown = this.lines(split.value);
    for (const [at, line] of split.value.entries()) place(line, shown[at]);
    return rows.flatMap((row, at) => (redacted.has(at) ? (redacted.get(at) ?? []) : this.#row(row))).join("\n");
  }

  /** The output ends inside a text block, so the rows before that block are read as lines. */
  #unfinished(text: string, mask: RowMask): string {
    const rows = text.split("\n");
    const opens = (row: string): boolean => this.#dialect.blocks.some(({ start }) => start.test(row.trimStart()));
    const at = rows.findLastIndex(opens);
    const before = at <= 0 ? [] : [this.output(rows.slice(0, at).join("\n"), mask)];
    const rest = rows.slice(Math.max(at, 0)).map((row) => this.#row(row));
    return [...before, ...rest.map((row) => (isIgnoredRow(this.#dialect, row) ? row : mask(row)))].join("\n");
  }

  /** What replaces each row of a line. A line of several rows that has a secret becomes one row. */
  #rowsOf(rows: readonly string[], { text, body, number }: Line, shown: string): readonly (string | undefined)[] {
    const { continuation } = this.#dialect;
    const first = number - 1;
    let end = first + (text + (body ?? "")).split("\n").length;
    while (continuation !== undefined && rows[end - 1]?.trimEnd().endsWith(continuation) === true) end += 1;
    const own = rows.slice(first, end);
    if (shown === text) return own.map((row) => this.names.conceal(row));
    const indent = /^\s*/u.exec(own[0] ?? "")?.[0] ?? "";
    return own.map((_, at) => (at === 0 ? indent + shown : undefined));
  }

  #row(row: string): string {
    return this.names.conceal(withoutGuessedSecret(row, this.names, this.#dialect.secrets));
  }
}

export function withLastReplaced(text: string, secret: string, name: string): string {
  const at = ` ${text} `.lastIndexOf(` ${secret} `);
  return at < 0
    ? text.replace(new RegExp(String.raw`(?<![\w-])${RegExp.escape(secret)}(?![\w-])`, "gu"), name)
    : text.slice(0, at) + name + text.slice(at + secret.length);
}

function keywordsBelow(root: Pattern): ReadonlySet<string> {
  const patterns = new Set([root]);
  for (const { children } of patterns) for (const child of children.values()) patterns.add(child);
  const words = [...patterns].flatMap(({ tokens }) => tokens);
  return new Set(words.flatMap((token) => (typeof token === "string" ? token : token.type.split("|"))));
}
