/** A whole plan for its reader: outcome, changes, warnings, totals and the next command. */
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { withWarnings } from "../../../plan/review/fold-warnings.ts";
import { type PlanDisplay, planMarkdown } from "../../../plan/review/plan-markdown.ts";
import { defaultTitle } from "../../../plan/review/plan-title.ts";
import { reviewPlan } from "../../../plan/review/review-plan.ts";
import { reviewProcedure } from "../../../plan/review/review-procedure.ts";
import { type TextLine, paragraphs, reviewText } from "../../../plan/review/review-text.ts";
import type { Abridged } from "../../../plan/review/services/definition-lines.ts";
import type { PutDirectories } from "../../../plan/documents/difference.ts";
import { needsApproval } from "../../../plan/documents/plan-document.ts";
import { behindLines } from "../../../plan/text/origin-text.ts";
import type { PlanDocuments, SavedPlan } from "./plan-file.ts";
import { type Reader, approveCommand, nextLines } from "./next-steps.ts";
import { createdText, isTicket, stateLines, verdictLines } from "./plan-text.ts";
import { runLines } from "./run-lines.ts";
import { shownTitle } from "../../../contract/attribution.ts";
import { briefReview, quietReview } from "../../../plan/review/brief/brief-review.ts";
import { pulledOverrides, withoutOverrides } from "../../../plan/review/brief/pulled-overrides.ts";
import { splitCautions } from "../../../plan/text/device-limits.ts";
import { asRevertOf } from "../../../plan/review/shown-cause.ts";

export type DisplayForm = "text" | "markdown";

interface Display extends PlanDisplay {
  readonly cut: Abridged | undefined;
  /** What a terminal shows in place of `review`. */
  readonly body: PlanDisplay["review"];
  /** In a terminal, they follow the summary. `review` has them among its terms. */
  readonly state: readonly string[];
}

interface Extent {
  readonly full?: true | undefined;
  readonly reader?: Reader | undefined;
}

function abridged(plan: string, { full }: Extent): Abridged | undefined {
  return full ? undefined : { showAll: `see: tenure plan show ${plan} --full` };
}

export function reviewDocuments(documents: PlanDocuments & PutDirectories, cut?: Abridged): PlanDisplay["review"] {
  const { header, sections, orders, directories, previews = new Map() } = documents;
  return header.procedure === undefined
    ? reviewPlan({ ...header, directories }, sections, cut, orders)
    : reviewProcedure(header, header.procedure, { previews, cut, orders });
}

export function planDisplay(plan: PlanDetail, documents: PlanDocuments, extent: Extent = {}): Display {
  const cut = abridged(plan.plan, extent);
  const overridden = extent.full ? [] : pulledOverrides(documents, plan.leavesBehind);
  const stored = reviewDocuments({ ...withoutOverrides(documents, overridden), directories: plan.directories }, cut);
  const cautions = splitCautions(plan);
  const whole = withWarnings({ ...stored, blocks: asRevertOf(plan.reverts, stored.blocks) }, cautions.warnings);
  const showAll = `tenure plan show ${plan.plan} --full`;
  const extended = extent.full ? whole : briefReview(whole, showAll);
  const head = { plan: plan.plan, digest: plan.digest, title: titleLine(plan), cut };
  if (plan.state === PlanState.applied && !needsApproval(documents.header, documents.sections)) {
    const review = { ...extended, terms: [] };
    return { ...head, review, body: review, state: [], outcomes: [], next: [] };
  }
  const terms = [...extended.terms, ...cautions.terms, `Plan digest: ${plan.digest}`];
  const state = [
    ...stateLines(extent.full ? plan : withoutSoleAuthor(plan)),
    ...behindLines(plan.leavesBehind, overridden),
  ];
  return {
    ...head,
    review: { ...extended, terms: [...state, ...terms] },
    body: extent.full ? { ...whole, terms } : quietReview(whole, showAll, cautions.terms),
    state,
    outcomes: [...verdictLines(extent.full ? { ...plan, staleSummary: undefined } : plan), ...runLines(plan, extent)],
    next: nextLines(plan, extent.reader),
  };
}

/** The line "Created by" already names that person. */
function withoutSoleAuthor(plan: PlanDetail): PlanDetail {
  const isSole = plan.commitAuthors?.every((name) => name === (plan.requestedBy ?? plan.author)) === true;
  return isSole ? { ...plan, commitAuthors: undefined } : plan;
}

/** A change has the id of its first plan. */
export function titleLine(plan: PlanDetail): string {
  const change = plan.change?.id ?? plan.plan;
  const ids = change === plan.plan ? change : `${change}, plan ${plan.plan}`;
  return `Change ${ids}: ${shownTitle(plan)}${isTicket(plan.comment) ? ` (${plan.comment})` : ""}`;
}

/** A plan file holds no state or outcomes. */
export function savedPlanDisplay(saved: SavedPlan, extent: Extent = {}): Display {
  const cut = abridged("FILE", extent);
  const whole = reviewDocuments(saved, cut);
  const body = extent.full ? whole : briefReview(whole, "tenure plan show FILE --full");
  const state = [`${createdText(saved, saved.header.window)} Saved copy.`];
  return {
    plan: saved.plan,
    digest: saved.digest,
    cut,
    title: `Plan ${saved.plan}: ${defaultTitle(saved.header)}`,
    review: { ...body, terms: [...state, ...body.terms] },
    body,
    state,
    outcomes: [],
    next: [`To approve: ${approveCommand(saved)}`],
  };
}

export function displayLines(display: Display, form: DisplayForm, maxLength?: number): readonly TextLine[] {
  if (form === "markdown") return planMarkdown(display, maxLength);
  const { title, body, cut, state, outcomes, next } = display;
  return paragraphs<TextLine>([
    [{ text: title, style: "heading" }],
    outcomes,
    [...reviewText(body, cut), ...state, ...next],
  ]);
}
