/** Facts about the steps of a round. */
import type { ChangeStep, ProcedureTerms, Step } from "../documents/procedure-terms.ts";

/** Where a step stands in its procedure. Both count from 0. */
export interface StepPlace {
  readonly round: number;
  readonly index: number;
}

/** Ties a plan to the step of a running procedure. */
export interface StepLink extends StepPlace {
  /** The id of the procedure's plan. */
  readonly procedure: string;
  /** It is the way back of the step. */
  readonly isBack?: true | undefined;
  /** Of a revert or a way back. Until this time, in epoch milliseconds, no window or expiry stops it. */
  readonly undoUntil?: number | undefined;
}

/** An undo only takes back what was sent under the same approvals, so it may use them even if they have lapsed. */
export function isUndoDue(link: StepLink | undefined, now: number): boolean {
  return now < (link?.undoUntil ?? 0);
}

/** Whether it ends a temporary change. Such a step may still run after the window has closed. */
export function isUndo({ reverts, revertsPlan }: Pick<ChangeStep, "reverts" | "revertsPlan">): boolean {
  return (reverts ?? revertsPlan) !== undefined;
}

/** The index of the step that reverts this one. */
export function revertOf(steps: readonly Step[], index: number): number | undefined {
  const found = steps.findIndex((step) => step.kind === "change" && step.reverts === index);
  return found === -1 ? undefined : found;
}

/** A drain and its revert leave nothing behind. */
export function isTemporary(steps: readonly Step[], index: number): boolean {
  const step = steps[index];
  return step?.kind === "change" && (isUndo(step) || revertOf(steps, index) !== undefined);
}

export function changeSteps({ rounds }: ProcedureTerms): readonly ChangeStep[] {
  return rounds.flatMap(({ steps }) => steps.filter((step) => step.kind === "change"));
}

/** The headers of all previews, those of the ways back too. */
export function previewDigests(terms: ProcedureTerms): readonly string[] {
  return [...new Set(changeSteps(terms).flatMap(({ plan, back }) => (back === undefined ? [plan] : [plan, back])))];
}

/** Such as `step 3 (mtu) on spine1`. */
export function stepText(index: number, { label }: Pick<Step, "label">, device?: string): string {
  return `step ${String(index + 1)} (${label})${device === undefined ? "" : ` on ${device}`}`;
}
