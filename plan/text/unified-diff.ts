/** The hunks of a unified diff. As in Git, a header names the unindented line above the first change. */
import { type MarkedLine, markedLines } from "./line-diff.ts";

export interface UnifiedDiff {
  readonly added: number;
  readonly removed: number;
  readonly patch: string;
}

const CONTEXT = 3;

export function unifiedDiff(before: string, after: string): UnifiedDiff {
  const marked = markedLines(linesOf(before), linesOf(after));
  const next = { old: 1, new: 1, at: 0 };
  const advance = (end: number): readonly [number, number] => {
    const lines = marked.slice(next.at, end);
    const counts = [lines.length - count(lines, "+"), lines.length - count(lines, "-")] as const;
    Object.assign(next, { old: next.old + counts[0], new: next.new + counts[1], at: end });
    return counts;
  };
  const hunks = hunkRanges(marked).map(({ start, end }) => {
    advance(start);
    const first = { ...next };
    const [old, added] = advance(end);
    const header = `@@ -${range(first.old, old)} +${range(first.new, added)} @@ ${blockAbove(marked, start)}`;
    return [header.trimEnd(), ...marked.slice(start, end).map(({ mark, line }) => mark + line), ""].join("\n");
  });
  return { added: count(marked, "+"), removed: count(marked, "-"), patch: hunks.join("") };
}

function hunkRanges(marked: readonly MarkedLine[]): readonly { readonly start: number; readonly end: number }[] {
  const ranges: { readonly start: number; end: number }[] = [];
  for (const [at, { mark }] of marked.entries()) {
    if (mark === " ") continue;
    const [start, end] = [Math.max(0, at - CONTEXT), Math.min(marked.length, at + CONTEXT + 1)];
    const last = ranges.at(-1);
    if (last !== undefined && start <= last.end) last.end = end;
    else ranges.push({ start, end });
  }
  return ranges;
}

/** Empty if the hunk starts with an unindented line itself. */
function blockAbove(marked: readonly MarkedLine[], start: number): string {
  let at = start;
  while (at > 0 && /^\s/u.test(marked[at]?.line ?? "")) at -= 1;
  return at === start ? "" : (marked[at]?.line ?? "");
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
