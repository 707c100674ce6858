/** The hunks of a unified diff. A header names the blocks of the first changed line of its hunk. */
import { type MarkedLine, markedLines } from "./line-diff.ts";

export interface UnifiedDiff {
  readonly added: number;
  readonly removed: number;
  readonly patch: string;
}

interface Hunk {
  /** The numbers of its first line in both texts. */
  readonly oldStart: number;
  readonly newStart: number;
  /** The lines that its first changed one is indented below, outermost first. */
  blocks?: readonly string[];
  readonly lines: MarkedLine[];
}

const CONTEXT = 3;

export function unifiedDiff(before: string, after: string): UnifiedDiff {
  const marked = markedLines(linesOf(before), linesOf(after));
  return { added: count(marked, "+"), removed: count(marked, "-"), patch: hunksOf(marked).map(hunkText).join("") };
}

function hunksOf(marked: readonly MarkedLine[]): readonly Hunk[] {
  const isShown = (at: number): boolean =>
    marked.slice(Math.max(0, at - CONTEXT), at + CONTEXT + 1).some(({ mark }) => mark !== " ");
  const hunks: Hunk[] = [];
  let open: Hunk | undefined;
  let blocks: readonly string[] = [];
  let oldStart = 1;
  let newStart = 1;
  for (const [at, each] of marked.entries()) {
    const { mark, line } = each;
    blocks = blocks.filter((block) => indentOf(block) < indentOf(line));
    open = isShown(at) ? (open ?? { oldStart, newStart, lines: [] }) : undefined;
    if (open?.lines.length === 0) hunks.push(open);
    open?.lines.push(each);
    if (open !== undefined && mark !== " ") open.blocks ??= blocks;
    blocks = [...blocks, line];
    if (mark !== "+") oldStart += 1;
    if (mark !== "-") newStart += 1;
  }
  return hunks;
}

function hunkText({ oldStart, newStart, blocks = [], lines }: Hunk): string {
  const old = range(oldStart, lines.length - count(lines, "+"));
  const next = range(newStart, lines.length - count(lines, "-"));
  const header = `@@ -${old} +${next} @@ ${blocks.map((block) => block.trim()).join(" > ")}`;
  return [header.trimEnd(), ...lines.map(({ mark, line }) => mark + line), ""].join("\n");
}

/** An empty range is named by the line before it. */
function range(first: number, length: number): string {
  return `${String(length === 0 ? first - 1 : first)},${String(length)}`;
}

function count(lines: readonly MarkedLine[], mark: MarkedLine["mark"]): number {
  return lines.filter((each) => each.mark === mark).length;
}

export function linesOf(text: string): string[] {
  return text === "" ? [] : text.replace(/\n$/u, "").split("\n");
}

export function indentOf(line: string): number {
  return line.search(/[^ ]|$/u);
}
