/** What every command does with the plan that it created: show it and, with `--apply`, ask for approval. */
import type { ApprovePlanRequest } from "../../../contract/api/plans/requests.ts";
import type { DecisionAnswer, PlanDetail } from "../../../contract/api/plans/views.ts";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { ExitCode } from "../exit-code.ts";
import { followPlan } from "./follow-plan.ts";
import { canApprove, decisionText, exitCodeOfState } from "./plan-text.ts";
import type { Session } from "../session.ts";
import type { DisplayForm } from "./plan-display.ts";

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
  { apply, full, as = "text" }: NewPlanFlags,
): Promise<ExitCode> {
  // Loaded here, so that commands which show no plan start faster.
  const { fetchHeader, fetchPlan, withListOrders } = await import("./plan-file.ts");
  const { displayLines, planDisplay } = await import("./plan-display.ts");
  const documents =
    session.form === "text"
      ? await withListOrders(session, await fetchPlan(session, plan.plan, plan.digest))
      : undefined;
  const hasProposal = session.form === "json" && plan.proposal !== undefined;
  const value = hasProposal ? { ...plan, header: await fetchHeader(session, plan.digest) } : plan;
  session.result(value, () =>
    documents === undefined ? [] : displayLines(planDisplay(plan, documents, { full }), as),
  );
  if (apply !== true || plan.state !== PlanState.waiting) return exitCodeOfState(plan.state);
  if (!canApprove(plan)) return ExitCode.stale;
  const typed = await session.terminal.ask?.("\nApprove and apply this plan? [y/N] ");
  if (!/^y(es)?$/iu.test(typed?.trim() ?? "")) {
    session.remark(`Not approved. The plan stays open; to discard it: tenure plan withdraw ${plan.plan}`);
    return ExitCode.failed;
  }
  return approvePlan(session, plan.plan, { request: { digest: plan.digest }, wait: true });
}

/** Waits only if this approval starts the plan: other approvers may take days. */
export async function approvePlan(
  session: Session,
  plan: string,
  { request, wait }: { readonly request: ApprovePlanRequest; readonly wait: boolean },
): Promise<ExitCode> {
  const reply = await session.api.call("POST /v1/plans/:plan/approve", { params: { plan }, body: request });
  if (reply.notice !== undefined) session.remark(reply.notice);
  return wait && reply.state === PlanState.applying ? followPlan(session, plan) : printDecision(session, reply);
}

export function printDecision(session: Session, reply: DecisionAnswer): ExitCode {
  session.result(reply, () => [decisionText(reply)]);
  return ExitCode.ok;
}
