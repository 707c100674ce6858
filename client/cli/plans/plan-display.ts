/** A whole plan for its reader: state, changes, warnings, totals, outcomes and the next command. */
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { markdownCode } from "../../../plan/review/markdown.ts";
import { defaultTitle } from "../../../plan/review/plan-title.ts";
import { bullets, reviewMarkdown } from "../../../plan/review/review-markdown.ts";
import { reviewPlan } from "../../../plan/review/review-plan.ts";
import { type TextLine, paragraphs, reviewText } from "../../../plan/review/review-text.ts";
import type { PlanReview } from "../../../plan/review/review.ts";
import type { Abridged } from "../../../plan/review/services/definition-lines.ts";
import { needsApproval } from "../../../plan/documents/plan-document.ts";
import type { PlanDocuments, SavedPlan } from "./plan-file.ts";
import { approveLines, canApprove, createdText, nextLines, outcomeLines, stateLines } from "./plan-text.ts";

export type DisplayForm = "text" | "markdown";

interface PlanDisplay {
  readonly title: string;
  readonly review: PlanReview;
  readonly outcomes: readonly string[];
  readonly next: readonly string[];
}

interface Extent {
  readonly full?: true | undefined;
}

function abridged(plan: string, { full }: Extent): Abridged | undefined {
  return full ? undefined : { showAll: `see: tenure plan show ${plan} --full` };
}

export function planDisplay(plan: PlanDetail, { header, sections }: PlanDocuments, extent: Extent = {}): PlanDisplay {
  const review = reviewPlan(header, sections, abridged(plan.plan, extent));
  const title = `Plan ${plan.plan}: ${plan.title}`;
  if (plan.state === PlanState.applied && !needsApproval(header, sections))
    return { title, review: { ...review, terms: [] }, outcomes: [], next: [] };
  const terms = [...stateLines(plan), ...review.terms, ...(canApprove(plan) ? [] : [`Digest: ${plan.digest}`])];
  const warnings = [...review.warnings, ...(plan.cautions ?? []), ...staleWarnings(plan)];
  return {
    title,
    review: { ...review, terms, warnings },
    outcomes: outcomeLines(plan.outcomes),
    next: nextLines(plan),
  };
}

function staleWarnings(plan: PlanDetail): readonly string[] {
  if (plan.state === PlanState.stale) return plan.remarks;
  const where = plan.policy === "per-device" ? " for the affected devices" : "";
  return plan.staleBecause?.map((reason) => `the plan is stale and will be refused${where}: ${reason}`) ?? [];
}

/** A plan file holds no state or outcomes. */
export function savedPlanDisplay(saved: SavedPlan, extent: Extent = {}): PlanDisplay {
  const review = reviewPlan(saved.header, saved.sections, abridged("FILE", extent));
  return {
    title: `Plan ${saved.plan}: ${defaultTitle(saved.header)}`,
    review: { ...review, terms: [`${createdText(saved)} Saved copy.`, ...review.terms] },
    outcomes: [],
    next: approveLines(saved),
  };
}

export function displayLines({ title, review, outcomes, next }: PlanDisplay, form: DisplayForm): readonly TextLine[] {
  if (form === "markdown")
    return paragraphs([reviewMarkdown(title, review), bullets(outcomes), markdownCode("text", next)]);
  return [{ text: title, style: "heading" }, ...paragraphs([reviewText(review), outcomes, next])];
}
