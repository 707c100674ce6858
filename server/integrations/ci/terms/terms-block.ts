/** Finds the fenced block `tenure` in the Markdown of a description. */
import { type Result, failure, ok, sourceError } from "../../../../model/diagnostic.ts";

export const SOURCE = "description";

const FENCE = /^\s*(`{3,}(?=[^`]*$)|~{3,})(.*)$/u;
const LABEL = /^\s*(?:ya?ml\s+)?tenure\s*$/iu;
/** A block in a quotation, on the line of a list marker or with more text. To ignore it would drop its window. */
const MISPLACED = /^[\s>*+\d.)-]*(?:```|~~~)[`~]*\s*(?:ya?ml\s+)?tenure(?:\s*$|\s+\w+:|\s*[:{])/iu;

interface Fence {
  readonly marker: string;
  readonly line: number;
  readonly isTerms: boolean;
}

/**
 * The block's text, after as many empty lines as precede it, so that positions are those of the description.
 * Undefined without a block. One inside an HTML comment or another code block is an example, and does not count.
 */
export function termsBlock(description: string): Result<string | undefined> {
  const lines = description.replace(/^\uFEFF/u, "").split(/\r\n?|\n/u);
  let block: string | undefined;
  let fence: Fence | undefined;
  let isComment = false;
  for (const [index, text] of lines.entries()) {
    const [, marker = "", label = ""] = FENCE.exec(text) ?? [];
    if (fence !== undefined) {
      if (!marker.startsWith(fence.marker) || label.trim() !== "") continue;
      if (fence.isTerms) block = "\n".repeat(fence.line) + lines.slice(fence.line, index).join("\n");
      fence = undefined;
    } else if (isComment || text.trimStart().startsWith("<!--")) isComment = !text.includes("-->");
    else if (LABEL.test(label) && block !== undefined) return refuse(index + 1, "only one tenure block is allowed");
    else if (MISPLACED.test(text) && !LABEL.test(label))
      return refuse(index + 1, "```tenure must be alone on its line, outside a quotation");
    else if (marker !== "") fence = { marker, line: index + 1, isTerms: LABEL.test(label) };
  }
  return fence?.isTerms === true ? refuse(fence.line, `the block is not closed with ${fence.marker}`) : ok(block);
}

function refuse(line: number, message: string): Result<never> {
  return failure([sourceError("terms-block", message, { source: SOURCE, line, column: 1 })]);
}
