import { expect } from "vitest";
import { linesText } from "../../client/cli/output/terminal-text.ts";
import type { PlanHeader, PlanSection } from "../../plan/documents/plan-document.ts";
import { reviewPlan } from "../../plan/review/review-plan.ts";
import { reviewText } from "../../plan/review/review-text.ts";

/** The part of `tenure plan show` that the digest covers. */
export function planText(header: PlanHeader, sections: readonly PlanSection[]): string {
  return linesText(reviewText(reviewPlan(header, sections)));
}

/** A printed plan from its title to its summary. */
export function reviewPart(text: string): string {
  return /^[^]*?^\d+ changes? on .*/mu.exec(text)?.[0] ?? text;
}

/** `text` is all that the command has printed. */
export function expectQuiet(text: string, change: string): void {
  expect(text).toContain(change);
  expect(text).not.toMatch(/warning/iu);
  expect(text).toMatch(/^To approve/mu);
  expect(text.trimEnd().split("\n").length, text).toBeLessThanOrEqual(10);
}
