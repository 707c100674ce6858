/** Names the usual causes of YAML errors, which the parser reports only by their consequences. */
import { type Document, isMap, isScalar, visit } from "yaml";

export interface SyntaxMistake {
  readonly offset: number;
  readonly message: string;
  readonly expected: string;
}

/** An invisible character in the indentation, or in place of the space after `:` or `-`. */
const ODD_SPACE = /^[ -]*(?:[\w.-]+:)?[\u00a0\u2000-\u200b\u202f\u205f\u2060\u3000]/u;
const QUOTED = /(?<=^|[\s,[{])(?:"[^"]*"|'[^']*')/gu;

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
  const error = document.errors.find(({ code }) => code !== "TAB_AS_INDENT");
  const at = error?.pos[0] ?? oddKey(document) ?? (foreign ? oddMapEntry(text, document) : undefined);
  if (at === undefined) return undefined;
  const fence = text.search(/^```/mu);
  if (fence >= 0)
    return { offset: fence, message: "a Markdown code fence is not YAML", expected: "the file without the ``` lines" };
  const start = text.slice(0, at).lastIndexOf("\n") + 1;
  const [line = "", next = ""] = text.slice(start).split("\n", 2);
  const space = oddSpace(line, start) ?? oddSpace(next, start + line.length + 1);
  if (space !== undefined) return space;
  // An error at the start of a line is about its indentation.
  if (foreign || text.slice(start, at).trim() === "") return undefined;
  const cause = CAUSES.find(([pattern]) => pattern.test(line.replace(QUOTED, "")));
  return cause && { offset: at, message: cause[1], expected: cause[2] };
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
      if (/^[ -]*$/u.test(text.slice(text.lastIndexOf("\n", range[0]) + 1, range[0]))) offset ??= range[0];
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
