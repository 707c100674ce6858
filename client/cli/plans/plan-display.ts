/** A whole plan for its reader: outcome, totals, changes, warnings and the next command. */
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { withWarnings } from "../../../plan/review/fold-warnings.ts";
import { type PlanDisplay, planMarkdown } from "../../../plan/review/plan-markdown.ts";
import { defaultTitle } from "../../../plan/review/plan-title.ts";
import { reviewPlan } from "../../../plan/review/review-plan.ts";
import { reviewProcedure } from "../../../plan/review/review-procedure.ts";
import { type TextLine, paragraphs, reviewText } from "../../../plan/review/review-text.ts";
import type { Abridged } from "../../../plan/review/services/definition-lines.ts";
import { needsApproval } from "../../../plan/documents/plan-document.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { packageVersion } from "../../../runtime/package-version.ts";
import type { PlanDocuments, SavedPlan } from "./plan-file.ts";
import { type Reader, approveCommand, canApprove, nextLines } from "./next-steps.ts";
import { createdText, stateLines, verdictLines } from "./plan-text.ts";
import { runLines } from "./run-lines.ts";
import { shownTitle } from "../../../contract/attribution.ts";
import { briefReview } from "../../../plan/review/brief/brief-review.ts";
import { splitCautions } from "../../../plan/text/device-limits.ts";

export type DisplayForm = "text" | "markdown";

interface Display extends PlanDisplay {
  readonly cut: Abridged | undefined;
}

interface Extent {
  readonly full?: true | undefined;
  readonly reader?: Reader | undefined;
}

function abridged(plan: string, { full }: Extent): Abridged | undefined {
  return full ? undefined : { showAll: `see: tenure plan show ${plan} --full` };
}

const MAX_UNKNOWN_FIELDS = 5;

export function reviewDocuments(documents: PlanDocuments, cut?: Abridged): PlanDisplay["review"] {
  const { header, sections, orders, unknownFields, previews = new Map() } = documents;
  const review =
    header.procedure === undefined
      ? reviewPlan(header, sections, cut, orders)
      : reviewProcedure(header, header.procedure, { previews, cut, orders });
  if (unknownFields === undefined) return review;
  const text =
    `this plan has fields that Tenure ${packageVersion()} cannot show: ${namesText(unknownFields, MAX_UNKNOWN_FIELDS)}. ` +
    "An approval covers them. Upgrade the CLI, or review the plan in the console.";
  // First, because a long list of warnings is cut.
  return {
    ...review,
    warnings: [text, ...review.warnings],
    foldedWarnings: [{ text, details: [] }, ...review.foldedWarnings],
  };
}

function reviewAt(documents: PlanDocuments, plan: string, extent: Extent): PlanDisplay["review"] {
  const review = reviewDocuments(documents, abridged(plan, extent));
  return extent.full ? review : briefReview(review, `tenure plan show ${plan} --full`);
}

export function planDisplay(plan: PlanDetail, documents: PlanDocuments, extent: Extent = {}): Display {
  const cut = abridged(plan.plan, extent);
  const review = reviewAt(documents, plan.plan, extent);
  const head = { plan: plan.plan, digest: plan.digest, title: `Plan ${plan.plan}: ${shownTitle(plan)}`, cut };
  if (plan.state === PlanState.applied && !needsApproval(documents.header, documents.sections))
    return { ...head, review: { ...review, terms: [] }, outcomes: [], next: [] };
  const cautions = splitCautions(plan);
  const digest = canApprove(plan) ? [] : [`Plan digest: ${plan.digest}`];
  const terms = [...stateLines(plan), ...review.terms, ...cautions.terms, ...digest];
  return {
    ...head,
    review: withWarnings({ ...review, terms }, cautions.warnings),
    outcomes: [...verdictLines(extent.full ? { ...plan, staleSummary: undefined } : plan), ...runLines(plan, extent)],
    next: nextLines(plan, extent.reader),
  };
}

/** A plan file holds no state or outcomes. */
export function savedPlanDisplay(saved: SavedPlan, extent: Extent = {}): Display {
  const cut = abridged("FILE", extent);
  const review = reviewAt(saved, "FILE", extent);
  return {
    plan: saved.plan,
    digest: saved.digest,
    cut,
    title: `Plan ${saved.plan}: ${defaultTitle(saved.header)}`,
    review: { ...review, terms: [`${createdText(saved)} Saved copy.`, ...review.terms] },
    outcomes: [],
    next: [`To approve: ${approveCommand(saved)}`],
  };
}

export function displayLines(display: Display, form: DisplayForm, maxLength?: number): readonly TextLine[] {
  if (form === "markdown") return planMarkdown(display, maxLength);
  const { title, review, cut, outcomes, next } = display;
  return [{ text: title, style: "heading" }, ...paragraphs([outcomes, reviewText(review, cut), next])];
}
