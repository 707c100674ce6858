/** What every command does with the plan that it created: show it and, with `--apply`, ask for approval. */
import type { DecisionAnswer, PlanDetail } from "../../../contract/api/plans/views.ts";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { ExitCode } from "../exit-code.ts";
import { decisionText, exitCodeOfState } from "./plan-text.ts";
import { approveChange } from "./send-approval.ts";
import type { Session } from "../session.ts";
import type { DisplayForm } from "./plan-display.ts";
import { canApprove, nextLines, readerOf } from "./next-steps.ts";

export interface NewPlanFlags {
  readonly apply?: true;
  readonly full?: true;
  readonly as?: DisplayForm;
}

export function printStarted(session: Session, started: StartedSubmission): ExitCode {
  session.result(started, () => [`Creating plan ${started.plan}. To follow it: tenure plan watch ${started.plan}`]);
  return ExitCode.ok;
}

export async function presentPlan(
  session: Session,
  plan: PlanDetail & { readonly submission: string },
  { apply, full, as }: NewPlanFlags,
): Promise<ExitCode> {
  await showPlan(session, plan, { full, as });
  if (apply !== true || plan.state !== PlanState.waiting) return exitCodeOfState(plan.state);
  if (!canApprove(plan)) return ExitCode.stale;
  if (!(await isConfirmed(session, "Approve and apply this plan?"))) {
    session.remark(`Not approved. The plan stays open; to discard it: tenure plan cancel ${plan.plan}`);
    return ExitCode.failed;
  }
  return approveChange(session, plan.plan, { digest: plan.digest }, { wait: true });
}

interface Showing {
  readonly full?: true | undefined;
  readonly as?: DisplayForm | undefined;
  /** A question follows, so the reader needs no command. */
  readonly isAsking?: boolean;
}

export async function showPlan(
  session: Session,
  plan: PlanDetail,
  { full, as = "text", isAsking }: Showing,
): Promise<void> {
  // Loaded here, so that commands which show no plan start faster.
  const { fetchHeader, fetchPlan, withListOrders } = await import("./plan-file.ts");
  const { displayLines, planDisplay } = await import("./plan-display.ts");
  const { redactedLines, redactedReview, unlessWithheld } = await import("./redacted-review.ts");
  if (session.form === "json") {
    const header = plan.proposal === undefined ? undefined : await unlessWithheld(fetchHeader(session, plan.digest));
    const request = { params: { plan: plan.plan }, query: { limit: 1 } };
    const { warnings } = await session.api.call("GET /v1/plans/:plan/review", request);
    for (const warning of warnings) session.warn(`Warning: ${warning}`);
    session.result({ ...plan, header }, () => []);
    return;
  }
  const documents = await unlessWithheld(fetchPlan(session, plan.plan, plan.digest));
  const reader = as === "text" && !isAsking ? await readerOf(session, plan) : undefined;
  if (documents === undefined) {
    const review = await redactedReview(session, plan);
    session.result(plan, () => redactedLines(plan, review, isAsking ? [] : nextLines(plan, reader), as));
    return;
  }
  const display = planDisplay(plan, await withListOrders(session, documents), { full, reader });
  session.result(plan, () => displayLines(isAsking ? { ...display, next: [] } : display, as));
}

export async function isConfirmed(session: Session, question: string): Promise<boolean> {
  const typed = await session.terminal.ask?.(`\n${question} [y/N] `);
  return /^y(es)?$/iu.test(typed?.trim() ?? "");
}

export function printDecision(session: Session, reply: DecisionAnswer): ExitCode {
  session.result(reply, () => [decisionText(reply)]);
  return ExitCode.ok;
}
