/** Names the usual causes of YAML errors, which the parser reports only by their consequences. */
import { type Document, type YAMLError, isMap, isScalar, parseDocument, visit } from "yaml";

export interface SyntaxMistake {
  readonly offset: number;
  readonly message: string;
  readonly expected: string;
}

/** An invisible character in the indentation, or in place of the space after `:` or `-`. */
const ODD_SPACE = /^[ -]*(?:[\w.-]+:)?[\u00a0\u2000-\u200b\u202f\u205f\u2060\u3000]/u;
const AFTER_INDENT = /(?<=(?:^|\n)[ -]*)/uy;
const QUOTED = /(?<=^|[\s,[{])(?:"[^"]*"|'[^']*')/gu;

const SUSPECTS = /\$\{(?:[^{}]|\{[^{}]*\})*\}?|\{[{%][^}]*\}{0,2}|\[[\w.:-]+=[^\]]*\]?/gu;

/** For errors that the parser words in the terms of the YAML specification. */
export const EXPECTED_INSTEAD: Partial<Record<YAMLError["code"], string>> = {
  BAD_DQ_ESCAPE: "single quotes around a value with backslashes",
  BAD_INDENT: "equal indentation for the entries of one map or list, and every bracket closed",
  BAD_SCALAR_START: "the value in quotes",
  BLOCK_AS_IMPLICIT_KEY: 'quotes around a value that contains ": ", and equal indentation for the keys of one map',
  MULTILINE_IMPLICIT_KEY: "a colon and a space after each key",
};

const CAUSES: readonly (readonly [RegExp, string, string])[] = [
  [
    /\$\{/u,
    "YAML reads part of this unquoted expression as its own syntax",
    'the whole value in quotes, such as "${params.x}"',
  ],
  [/\{[{%]/u, "Jinja syntax is not evaluated", '${..} in quotes, such as "${params.x}"'],
  [/\w\[[\w.:-]+=/u, "YAML reads the brackets of this unquoted path as a list", "the whole path in quotes"],
];

/** In a `foreign` file, of another tool, Jinja is allowed and Tenure's expressions and paths do not occur. */
export function syntaxMistake(text: string, document: Document.Parsed, foreign = false): SyntaxMistake | undefined {
  const [error] = document.errors;
  const at = error?.pos[0] ?? oddKey(document) ?? (foreign ? oddMapEntry(text, document) : undefined);
  if (at === undefined) return undefined;
  const fence = text.search(/^```/mu);
  if (fence >= 0)
    return { offset: fence, message: "a Markdown code fence is not YAML", expected: "the file without the ``` lines" };
  const start = text.slice(0, at).lastIndexOf("\n") + 1;
  const [line = "", next = ""] = text.slice(start).split("\n", 2);
  const space = oddSpace(line, start) ?? oddSpace(next, start + line.length + 1);
  if (space !== undefined) return space;
  const tab = error && indentingTab(text, document, start);
  if (tab !== undefined)
    return { offset: tab, message: "a tab is not allowed as indentation in YAML", expected: "spaces" };
  // An error at the start of a line is about its indentation.
  if (foreign || text.slice(start, at).trim() === "") return undefined;
  const cause = CAUSES.find(([pattern]) => pattern.test(line.replace(QUOTED, "")));
  if (cause === undefined || (error !== undefined && remains(error, text, document, { start, line }))) return undefined;
  return { offset: at, message: cause[1], expected: cause[2] };
}

/** A tab can also cause errors in the line before it, or errors of other kinds in its own. */
function indentingTab(text: string, { errors }: Document.Parsed, start: number): number | undefined {
  const reported = errors.find(({ code }) => code === "TAB_AS_INDENT")?.pos[0];
  if (reported !== undefined) return reported;
  const indent = /^ *\t/u.exec(text.slice(start))?.[0];
  // Tabs may indent the inside of braces, as in JSON.
  return indent === undefined || /^\s*[[{]/u.test(text) ? undefined : start + indent.length - 1;
}

/** Whether the error is still there without the line's expressions and keys, which then did not cause it. */
function remains(
  error: YAMLError,
  text: string,
  { range: [from, , to] }: Document.Parsed,
  { start, line }: { readonly start: number; readonly line: string },
): boolean {
  const harmless = line.replace(SUSPECTS, (found) => "x".repeat(found.length));
  const begin = Math.min(from, start);
  const { errors } = parseDocument(text.slice(begin, start) + harmless + text.slice(start + line.length, to), {
    uniqueKeys: false,
    prettyErrors: false,
  });
  return errors.some(({ code, pos }) => code === error.code && begin + pos[0] === error.pos[0]);
}

/** Valid YAML that nobody means: `{{ x }}` is a map with a map as key, and an invisible indent becomes part of a key. */
function oddKey(document: Document.Parsed): number | undefined {
  let offset: number | undefined;
  visit(document, {
    Pair(_, { key }) {
      if (isMap(key) || (isScalar(key) && key.type === "PLAIN" && ODD_SPACE.test(String(key.value))))
        offset ??= key.range?.[0];
    },
  });
  return offset;
}

/** A map whose only entry has an invisible character after the colon is read as a string on a line of its own. */
function oddMapEntry(text: string, document: Document.Parsed): number | undefined {
  let offset: number | undefined;
  visit(document, {
    Scalar(_, { type, range, value }) {
      if (type !== "PLAIN" || !range || !/^[\w.-]+:/u.test(String(value)) || !ODD_SPACE.test(String(value))) return;
      AFTER_INDENT.lastIndex = range[0];
      if (AFTER_INDENT.test(text)) offset ??= range[0];
    },
  });
  return offset;
}

function oddSpace(line: string, start: number): SyntaxMistake | undefined {
  const found = ODD_SPACE.exec(line)?.[0];
  if (found === undefined) return undefined;
  const code = found
    .charCodeAt(found.length - 1)
    .toString(16)
    .toUpperCase()
    .padStart(4, "0");
  const name = code === "00A0" ? "no-break space" : "invisible character";
  return {
    offset: start + found.length - 1,
    message: `U+${code} (${name}) is not white space in YAML`,
    expected: "an ordinary space",
  };
}
