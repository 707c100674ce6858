/** Stored documents as a line diff of readable YAML. */
import { asPlainBlock, entriesOf, fieldText, isCollection } from "../discovery/document-text.ts";
import { markedLines } from "../../plan/text/line-diff.ts";

/** Canonical JSON sorts members by name. These come first, in the order in which people write them. */
const LEADING = [
  ...["kind", "name", "definition", "check", "path", "version", "description", "family", "type", "required"],
  ...["for", "when", "range", "from", "to", "prefix", "length", "parameters", "definitions", "resources", "rules"],
];
const CONTEXT = 2;
const GAP = " ...";

/**
 * Each line starts with `+`, `-` or a space. An absent side has no lines. Of the unchanged lines, the neighbours and
 * the parents of a change remain.
 */
export function documentDiff(before: unknown, after: unknown): readonly string[] {
  const lines = markedLines(yamlLines(before), yamlLines(after)).map(({ mark, line }) => mark + line);
  const kept = keptLines(lines);
  return lines.flatMap((line, at) => (kept.has(at) ? [line] : at === 0 || kept.has(at - 1) ? [GAP] : []));
}

function yamlLines(document: unknown): string[] {
  return entriesOf(readable(document)).flatMap(([key, value]) => fieldText(key, value).trimEnd().split("\n"));
}

function readable(value: unknown): unknown {
  if (typeof value === "string") return asPlainBlock(value);
  if (Array.isArray(value)) return value.map(readable);
  if (!isCollection(value)) return value;
  const rank = (key: string): number => (LEADING.includes(key) ? LEADING.indexOf(key) : LEADING.length);
  const members = entriesOf(value).sort(([a], [b]) => rank(a) - rank(b));
  return Object.fromEntries(members.map(([key, each]) => [key, readable(each)]));
}

function keptLines(lines: readonly string[]): ReadonlySet<number> {
  const kept = new Set<number>();
  let parents: { readonly at: number; readonly indent: number }[] = [];
  for (const [at, line] of lines.entries()) {
    const indent = line.slice(1).search(/\S|$/u);
    parents = [...parents.filter((each) => each.indent < indent), { at, indent }];
    if (line.startsWith(" ")) continue;
    for (const parent of parents) kept.add(parent.at);
    for (let near = at - CONTEXT; near <= at + CONTEXT; near += 1) kept.add(near);
  }
  return kept;
}
