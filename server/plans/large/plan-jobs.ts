/** The work on a plan's documents that takes seconds if the plan is large. Inputs and results are plain data. */
import { type Result, ok } from "../../../model/diagnostic.ts";
import type { PlanHeader, PlanSection } from "../../../plan/documents/plan-document.ts";
import { type PlanListOrders, listsToOrder } from "../../../plan/review/list-orders.ts";
import type { PlanReview } from "../../../plan/review/review.ts";
import { parseSectionDocument } from "../../../plan/documents/read-document.ts";
import { reviewPlan } from "../../../plan/review/review-plan.ts";

/** The document store has verified the digest. */
export interface StoredSection {
  readonly digest: string;
  readonly bytes: Uint8Array;
}

interface ReviewInput {
  readonly header: PlanHeader;
  /** They have passed `checkSection`. */
  readonly sections: readonly Uint8Array[];
  readonly orders: PlanListOrders;
}

export interface CheckedSection {
  readonly section: PlanSection;
  readonly lists: readonly string[];
}

export function checkSection({ digest, bytes }: StoredSection): Result<CheckedSection> {
  const parsed = parseSectionDocument(new TextDecoder().decode(bytes), { expected: digest, actual: digest });
  return parsed.kind === "error" ? parsed : ok({ section: parsed.value, lists: [...listsToOrder(parsed.value)] });
}

export function reviewSections({ header, sections, orders }: ReviewInput): PlanReview {
  const parsed = sections.map((bytes) => JSON.parse(new TextDecoder().decode(bytes)) as PlanSection);
  return reviewPlan(header, parsed, undefined, orders);
}
