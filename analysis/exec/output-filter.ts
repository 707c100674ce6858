/**
 * `| include` and its relatives. Tenure applies them itself, after it has hidden the secrets. On a device, a filter could
 * find a secret letter by letter, and would remove the lines that show which word is one.
 */
import { ownMatcher } from "../../model/patterns/xsd-pattern.ts";

export const FILTER_NAMES = ["include", "exclude", "begin", "section"] as const;

export interface OutputFilter {
  readonly name: (typeof FILTER_NAMES)[number];
  readonly matches: (row: string) => boolean;
}

/** XSD patterns match in linear time, but have no anchors. So a row gets these two characters at its ends. */
const START = "\u0001";
const END = "\u0002";

/** As on IOS, `_` is the boundary of a word, and braces are plain characters. */
const TRANSLATED: Readonly<Record<string, string>> = {
  "^": START,
  $: END,
  ".": `[^${START}${END}]`,
  _: `[_ ,{}()${START}${END}]`,
  "{": String.raw`\{`,
  "}": String.raw`\}`,
};

/** Undefined if the text is no regular expression. */
export function rowMatcher(expression: string): OutputFilter["matches"] | undefined {
  const pattern = expression.replace(/\\.|\[\^?(?:\\.|[^\]\\])*\]|./gu, translated);
  if (typeof ownMatcher(pattern) !== "function") return undefined;
  const matches = ownMatcher(String.raw`[\s\S]*(${pattern})[\s\S]*`);
  return typeof matches === "function" ? (row) => matches(START + row + END) : undefined;
}

function translated(part: string): string {
  if (/^\\[$/:_ ]$/u.test(part)) return part.slice(1);
  if (/^\\[SDW]$/u.test(part)) return `[${part}-[${START}${END}]]`;
  return part.startsWith("[^") ? `${part.slice(0, -1)}-[${START}${END}]]` : (TRANSLATED[part] ?? part);
}

export function filteredRows(rows: readonly string[], { name, matches }: OutputFilter): readonly string[] {
  switch (name) {
    case "include":
      return rows.filter(matches);
    case "exclude":
      return rows.filter((row) => !matches(row));
    case "begin": {
      const first = rows.findIndex(matches);
      return first < 0 ? [] : rows.slice(first);
    }
    case "section":
      return sections(rows, matches);
  }
}

/** Each matching row, with the rows that are indented below it. */
function sections(rows: readonly string[], matches: OutputFilter["matches"]): readonly string[] {
  let open = Infinity;
  return rows.filter((row) => {
    const indent = row.search(/\S/u);
    if (indent <= open) open = matches(row) ? indent : Infinity;
    return open !== Infinity;
  });
}
