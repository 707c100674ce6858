/** Differences between texts, line by line. */
import { diffArrays } from "diff";
import { longestIncreasing } from "../../model/longest-increasing.ts";

export interface MarkedLine {
  readonly mark: " " | "-" | "+";
  readonly line: string;
}

/** Bounds the time of a shortest difference, which is quadratic in the edits. */
const MAX_EDITS = 2000;

export function markedLines(old: string[], next: string[]): readonly MarkedLine[] {
  return shortestDiff(old, next) ?? anchoredDiff(old, next);
}

function shortestDiff(old: string[], next: string[]): readonly MarkedLine[] | undefined {
  const parts = diffArrays(old, next, { maxEditLength: MAX_EDITS });
  return parts?.flatMap(({ value, added, removed }) => withMark(added ? "+" : removed ? "-" : " ", value));
}

/**
 * A patience diff. Lines that occur once in each text, and in the same order, are anchors. The parts between them are
 * compared alone, and shown as replaced if even they have too many edits. With the anchors `port 1` and `port 2`:
 *
 *     port 1 | mtu 1500, up | port 2 | mtu 1500, up
 *     port 1 | mtu 9000, up | port 2 | mtu 9000, up
 */
function anchoredDiff(old: string[], next: string[]): readonly MarkedLine[] {
  const inOld = uniqueLines(old);
  const inNext = uniqueLines(next);
  const anchors = longestIncreasing([...inOld.keys()].flatMap((line) => inNext.get(line) ?? []));
  const parts: (readonly MarkedLine[])[] = [];
  let oldStart = 0;
  let nextStart = 0;
  for (const nextEnd of [...anchors, next.length]) {
    const anchor = next[nextEnd];
    const oldEnd = (anchor === undefined ? undefined : inOld.get(anchor)) ?? old.length;
    const removed = old.slice(oldStart, oldEnd);
    const added = next.slice(nextStart, nextEnd);
    parts.push(shortestDiff(removed, added) ?? [...withMark("-", removed), ...withMark("+", added)]);
    if (anchor !== undefined) parts.push(withMark(" ", [anchor]));
    oldStart = oldEnd + 1;
    nextStart = nextEnd + 1;
  }
  return parts.flat();
}

/** The lines that occur once, with their positions, in order. */
function uniqueLines(lines: readonly string[]): ReadonlyMap<string, number> {
  const last = new Map(lines.map((line, at) => [line, at]));
  for (const [at, line] of lines.entries()) if (last.get(line) !== at) last.delete(line);
  return last;
}

function withMark(mark: MarkedLine["mark"], lines: readonly string[]): readonly MarkedLine[] {
  return lines.map((line) => ({ mark, line }));
}

/** Lines around a change that are shown as they are. */
const CONTEXT = 1;

/**
 * How one text becomes another, line by line: `-` goes, `+` comes, and of what stays a line on either side. CR and blanks at
 * the end of a line are shown, and which of two texts has no newline at its end, where the other has one.
 */
export function lineDiff(before: string, after: string): readonly string[] {
  const ending = before !== "" && after !== "" && before.endsWith("\n") !== after.endsWith("\n") ? "told" : "alike";
  const marked = markedLines(linesOf(before, ending), linesOf(after, ending));
  const isNearChange = (at: number): boolean =>
    marked.slice(Math.max(0, at - CONTEXT), at + CONTEXT + 1).some(({ mark }) => mark !== " ");
  const lines: string[] = [];
  let skipped = 0;
  for (const [at, { mark, line }] of marked.entries()) {
    if (!isNearChange(at)) {
      skipped += 1;
      continue;
    }
    if (skipped > 0) lines.push(`  (${String(skipped)} more as before)`);
    skipped = 0;
    lines.push(`${mark} ${line}`);
  }
  return skipped > 0 ? [...lines, `  (${String(skipped)} more as before)`] : lines;
}

function linesOf(text: string, ending: "told" | "alike"): string[] {
  if (text === "") return [];
  const lines = text.split("\n").map((line) => line.replace(/ $/u, "\\u{20}"));
  const last = lines.pop() ?? "";
  return last === "" ? lines : [...lines, ending === "told" ? `${last} (no newline at the end)` : last];
}
