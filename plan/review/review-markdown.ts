/** A review as Markdown, for a pull request. */
import { markdownCode, markdownText } from "./markdown.ts";
import { diffLineText, paragraphs } from "./review-text.ts";
import { CHANGE_MARKS, type PlanReview } from "./review.ts";

/** Diff highlighters colour `!`, but not `~`. */
const MARKS = { ...CHANGE_MARKS, update: "!" };

export function reviewMarkdown(title: string, { terms, blocks, warnings, summary }: PlanReview): readonly string[] {
  return paragraphs([
    [`## ${markdownText(title)}`],
    bullets(terms),
    ...blocks.flatMap((block) => [
      [`### ${markdownText(block.cause === undefined ? block.title : `${block.title}: ${block.cause}`)}`],
      markdownCode(
        "diff",
        block.lines.map((line) => diffLineText(line, MARKS[line.kind])),
      ),
      bullets(block.notes),
    ]),
    warnings.length === 0 ? [] : ["### Warnings", "", ...bullets(warnings)],
    [`**${markdownText(summary)}**`],
  ]);
}

export function bullets(lines: readonly string[]): readonly string[] {
  return lines.map((line) => `- ${markdownText(line.trim())}`);
}
