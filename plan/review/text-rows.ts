/** Configuration text and unified diffs as outlines, so that they can be searched and cut into pages like a review. */
import { indentOf, linesOf } from "../text/unified-diff.ts";
import { HEADING_DEPTH, type ReviewRow, matchingRows } from "./review-rows.ts";

const HUNK_HEADER = /^@@ -\S+ \+(\d+)\S* @@ ?(.*)$/su;
const KINDS: Readonly<Record<string, ReviewRow["kind"]>> = { "+": "create", "-": "delete" };

/** The lines that contain the text, with the blocks around them and the lines indented below them. */
export function matchingLines(lines: readonly string[], text: string): readonly string[] {
  const rows = lines.map((line) => ({ text: line, depth: indentOf(line) }));
  return matchingRows(rows, text).map((row) => row.text);
}

/** Each hunk starts with a heading that gives its line in the newer text, and the block of its first change. */
export function patchRows(patch: string): readonly ReviewRow[] {
  return linesOf(patch).map((line) => {
    const [, start, block = ""] = HUNK_HEADER.exec(line) ?? [];
    if (start !== undefined)
      return {
        kind: "heading",
        depth: HEADING_DEPTH,
        text: `From line ${start}${block === "" ? "" : `, in ${block}`}`,
      };
    const indent = indentOf(line.slice(1));
    // A level of a review is two columns wide.
    return { kind: KINDS[line.charAt(0)] ?? "context", depth: indent / 2, text: line.slice(1 + indent) };
  });
}
