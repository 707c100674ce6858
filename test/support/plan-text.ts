import { linesText } from "../../client/cli/output/terminal-text.ts";
import type { PlanHeader, PlanSection } from "../../plan/documents/plan-document.ts";
import { reviewPlan } from "../../plan/review/review-plan.ts";
import { reviewText } from "../../plan/review/review-text.ts";

/** The part of `tenure plan show` that the digest covers. */
export function planText(header: PlanHeader, sections: readonly PlanSection[]): string {
  return linesText(reviewText(reviewPlan(header, sections)));
}
