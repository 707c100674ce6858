/** The server's review of a plan whose documents hold a secret in clear text, for a user who may not fetch them. */
import type { PlanDetail, PlanReviewPage } from "../../../contract/api/plans/views.ts";
import { CHANGE_MARKS } from "../../../plan/review/review.ts";
import { CliError } from "../../cli-error.ts";
import type { Session } from "../session.ts";
import { type DisplayForm, titleLine } from "./plan-display.ts";
import { stateLines, verdictLines } from "./plan-text.ts";

/** Undefined if the server withholds a document. */
export function unlessWithheld<T>(fetching: Promise<T>): Promise<T | undefined> {
  return fetching.catch((error: unknown) => {
    if (error instanceof CliError && error.body.code === "forbidden") return undefined;
    throw error;
  });
}

/** With the rows of all pages. */
export async function redactedReview({ api }: Session, { plan }: PlanDetail): Promise<PlanReviewPage> {
  const pageAt = (offset: number): Promise<PlanReviewPage> =>
    api.call("GET /v1/plans/:plan/review", { params: { plan }, query: { offset } });
  const first = await pageAt(0);
  const rows = [...first.rows];
  while (rows.length < first.total) rows.push(...(await pageAt(rows.length)).rows);
  return { ...first, rows };
}

export function redactedLines(
  plan: PlanDetail,
  review: PlanReviewPage,
  next: readonly string[],
  form: DisplayForm,
): readonly string[] {
  const lines = [
    titleLine(plan),
    ...verdictLines(plan),
    "",
    ...review.rows.map(rowText),
    "",
    ...review.warnings.map((warning) => `Warning: ${warning}`),
    review.summary,
    ...review.terms,
    "This plan holds a secret in clear text. This is the server's redacted review, which the CLI cannot verify.",
    ...stateLines(plan),
    ...next,
  ];
  return form === "markdown" ? lines.map((line) => line.replace(/^/gmu, "    ")) : lines;
}

function rowText({ kind, depth, text, remark, risk }: PlanReviewPage["rows"][number]): string {
  const start = kind === "heading" ? "" : `  ${kind === "note" ? " " : CHANGE_MARKS[kind]} ${"  ".repeat(depth)}`;
  return [start + text, remark, risk].filter(Boolean).join("  ");
}
