/** Differences between texts, line by line. */
import { diffArrays } from "diff";

export interface MarkedLine {
  readonly mark: " " | "-" | "+";
  readonly line: string;
}

/** Bounds the time, which is quadratic in the edits. Beyond it, the whole text is shown as replaced. */
const MAX_EDITS = 2000;

export function markedLines(old: string[], next: string[]): readonly MarkedLine[] {
  const parts = diffArrays(old, next, { maxEditLength: MAX_EDITS }) ?? [
    { value: old, added: false, removed: true },
    { value: next, added: true, removed: false },
  ];
  return parts.flatMap(({ value, added, removed }) =>
    value.map((line): MarkedLine => ({ mark: added ? "+" : removed ? "-" : " ", line })),
  );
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
