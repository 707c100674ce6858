/** A review as one outline, so that it can be searched and cut into pages. */
import type { DiffLine, ReviewBlock } from "./review.ts";

export interface ReviewRow extends Omit<DiffLine, "kind"> {
  readonly kind: DiffLine["kind"] | "heading" | "note";
}

/** Above the top level of a diff. */
export const HEADING_DEPTH = -1;

export function reviewRows(blocks: readonly ReviewBlock[]): readonly ReviewRow[] {
  return blocks.flatMap(({ title, cause, lines, notes }): readonly ReviewRow[] => [
    { kind: "heading", depth: HEADING_DEPTH, text: title, remark: cause },
    ...lines,
    ...notes.map((text): ReviewRow => ({ kind: "note", depth: 0, text })),
  ]);
}

/** The block of the device with this name; otherwise the matching rows. */
export function findRows(blocks: readonly ReviewBlock[], text: string): readonly ReviewRow[] {
  const named = blocks.filter(({ devices }) => devices.includes(text));
  if (named.length > 0) return reviewRows(named);
  return matchingRows(reviewRows(blocks), text);
}

/** The rows that contain the text, with their parents and children. */
export function matchingRows<Row extends Omit<ReviewRow, "kind">>(rows: readonly Row[], text: string): readonly Row[] {
  const wanted = text.toLowerCase();
  const found: Row[] = [];
  let parents: Row[] = [];
  let matchDepth = Infinity;
  for (const row of rows) {
    parents = parents.filter(({ depth }) => depth < row.depth);
    parents.push(row);
    if (row.depth <= matchDepth) {
      const isMatch = [row.text, row.remark, row.risk].some((each) => each?.toLowerCase().includes(wanted));
      matchDepth = isMatch ? row.depth : Infinity;
    }
    if (row.depth >= matchDepth) found.push(...parents.splice(0));
  }
  return found;
}

/** The texts of a row's heading and parents, outermost first. */
export function parentsOf(rows: readonly ReviewRow[], index: number): readonly string[] {
  const parents: string[] = [];
  for (let at = index, depth = rows[index]?.depth ?? HEADING_DEPTH; at >= 0 && depth > HEADING_DEPTH; at -= 1) {
    const row = rows[at];
    if (row === undefined || row.depth >= depth) continue;
    parents.unshift(row.text);
    depth = row.depth;
  }
  return parents;
}
