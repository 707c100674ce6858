import { visibleText } from "../../../model/visible-text.ts";

/** A cell that exceeds the median of its column by more than this overflows in its own row only. */
const MOST_EXCESS = 50;

/** Escaped cells in columns two spaces apart. Without rows, the text `empty`. */
export function table(head: readonly string[], rows: readonly (readonly string[])[], empty: string): string {
  if (rows.length === 0) return `${empty}\n`;
  const all = [head.map((title) => title.toUpperCase()), ...rows.map((row) => row.map(visibleText))];
  const widths = head.map((_, column) => columnWidth(all.map((row) => row[column]?.length ?? 0)));
  return all
    .map(
      (row) =>
        `${row
          .map((cell, column) => cell.padEnd(widths[column] ?? 0))
          .join("  ")
          .trimEnd()}\n`,
    )
    .join("");
}

function columnWidth(lengths: number[]): number {
  const median = lengths.sort((a, b) => a - b)[lengths.length >> 1] ?? 0;
  return lengths.filter((length) => length <= median + MOST_EXCESS).at(-1) ?? 0;
}
