/** A review as lines for a terminal. The caller escapes and colours them. */
import {
  CHANGE_MARKS,
  type ChangeKind,
  type DiffLine,
  type FoldedWarning,
  type PlanReview,
  type ReviewBlock,
} from "./review.ts";
import type { Abridged } from "./services/definition-lines.ts";

export type LineStyle = ChangeKind | "heading" | "warning";
export type TextLine = string | { readonly text: string; readonly style: LineStyle };

const REMARK_COLUMN = 52;

const SHOWN_DETAILS = 3;

/** With `cut`, only the first details of a folded warning are shown. A preview or a diff has only some of the parts. */
export function reviewText(
  { terms = [], blocks = [], foldedWarnings = [], summary }: Partial<PlanReview>,
  cut?: Abridged,
): readonly TextLine[] {
  return paragraphs<TextLine>([
    terms,
    ...blocks.map(blockText),
    foldedWarnings.flatMap((warning) => warningLines(warning, cut)),
    summary === undefined ? [] : [{ text: summary, style: "heading" }],
  ]);
}

function warningLines({ text, findings = [], details }: FoldedWarning, cut: Abridged | undefined): readonly TextLine[] {
  const all = [...findings, ...details];
  const more = all.length - SHOWN_DETAILS;
  const shown =
    cut === undefined || more <= 1 ? all : [...all.slice(0, SHOWN_DETAILS), `... ${String(more)} more; ${cut.showAll}`];
  return [{ text: `Warning: ${text}`, style: "warning" }, ...shown.map((line) => `  ${line}`)];
}

/** Joins the parts that are not empty with a blank line. */
export function paragraphs<Line>(parts: readonly (readonly Line[])[]): readonly (Line | "")[] {
  return parts.flatMap((part) => (part.length === 0 ? [] : ["" as const, ...part])).slice(1);
}

export function blockText({ title, cause, lines, notes }: ReviewBlock): readonly TextLine[] {
  return [
    { text: withRemark(title, cause), style: "heading" },
    ...paragraphs([diffText(lines), notes.map((note) => `  ${note}`)]),
  ];
}

export function diffText(lines: readonly DiffLine[]): readonly TextLine[] {
  return lines.map((line) => {
    const text = diffLineText(line, `  ${CHANGE_MARKS[line.kind]}`);
    return line.kind === "context" ? text : { text, style: line.kind };
  });
}

export function diffLineText({ depth, text, remark, risk }: DiffLine, mark: string): string {
  const remarks = [...(remark === undefined ? [] : [`(${remark})`]), ...(risk === undefined ? [] : [`! ${risk}`])];
  return withRemark(`${mark} ${"  ".repeat(depth)}${text}`, remarks.join(" "));
}

function withRemark(text: string, remark = ""): string {
  return remark === "" ? text : `${text.padEnd(REMARK_COLUMN)}  ${remark}`;
}
