/** The work on a plan's documents that takes seconds if the plan is large. Inputs and results are plain data. */
import { type Result, ok } from "../../../../model/diagnostic.ts";
import type { PutDirectories } from "../../../../plan/documents/difference.ts";
import type { PlanHeader, PlanSection } from "../../../../plan/documents/plan-document.ts";
import { type PlanListOrders, listsToOrder } from "../../../../plan/review/list-orders.ts";
import type { PlanReview } from "../../../../plan/review/review.ts";
import { parseSectionDocument } from "../../../../plan/documents/read-document.ts";
import { reviewPlan } from "../../../../plan/review/review-plan.ts";
import { reviewProcedure } from "../../../../plan/review/review-procedure.ts";

/** The document store has verified the digest. */
export interface StoredSection {
  readonly digest: string;
  readonly bytes: Uint8Array;
}

interface ReviewInput {
  readonly header: PlanHeader & PutDirectories;
  /** Of a procedure: the headers of its steps, by digest. */
  readonly previews: ReadonlyMap<string, PlanHeader>;
  /** By digest. They have passed `checkSection`. */
  readonly sections: ReadonlyMap<string, Uint8Array>;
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

export function reviewSections({ header, previews: headers, sections, orders }: ReviewInput): PlanReview {
  const sectionsOf = (own: PlanHeader): readonly PlanSection[] =>
    Object.values(own.sections).map(
      (digest) => JSON.parse(new TextDecoder().decode(sections.get(digest))) as PlanSection,
    );
  if (header.procedure === undefined) return reviewPlan(header, sectionsOf(header), undefined, orders);
  const previews = new Map([...headers].map(([digest, own]) => [digest, { header: own, sections: sectionsOf(own) }]));
  return reviewProcedure(header, header.procedure, { previews, cut: undefined, orders });
}
