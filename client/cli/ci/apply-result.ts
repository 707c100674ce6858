/** The last lines and the exit code of `ci apply`. */
import type { CiJobView } from "../../../contract/api/ci/views.ts";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { FINAL_PLAN_STATES, PlanState } from "../../../contract/plan-state.ts";
import { ExitCode } from "../exit-code.ts";
import { atRiskLines, exitCodeOfPlan } from "../plans/plan-text.ts";

export function applyExitCode(plan: PlanDetail, view: CiJobView): ExitCode {
  if (view.blockers !== undefined || view.incomplete !== undefined) return ExitCode.failed;
  if (view.unsent === true || view.pendingReason !== undefined) return ExitCode.waiting;
  if (view.late !== undefined || view.sentBy !== undefined) return ExitCode.ok;
  // Before the merge, a waiting resource leaves the change pending, and the status a success.
  if (view.reported === PlanState.applied && plan.change?.status === "pending") return ExitCode.ok;
  return FINAL_PLAN_STATES.has(plan.state) ? exitCodeOfPlan(plan) : ExitCode.waiting;
}

export function applyLines(plan: PlanDetail, view: CiJobView): readonly string[] {
  const { late, unsent, pendingReason, sentBy, incomplete, blockers = [] } = view;
  const lines = [stateText(plan, view)];
  if (sentBy !== undefined) lines.push(`Its change was applied later, by ${sentBy.join(", ")}.`);
  if (late !== undefined) {
    const reach = unsent ? "No device has the change yet." : "Not every device has the change yet.";
    lines.push(`${reach} It is pending on ${late.join(", ")}.`);
  }
  if (incomplete !== undefined) lines.push(`Not complete: ${incomplete}`);
  else if (pendingReason !== undefined) lines.push(`The change is pending: ${pendingReason}`);
  else if (blockers.length === 0) lines.push(...atRiskLines(plan));
  return [...lines, ...blockers.map((each) => `Do not merge: ${each}`)];
}

function stateText({ plan, state, waitsFor }: PlanDetail, { awaitedWindow, awaitedStep }: CiJobView): string {
  if (state === PlanState.applying && awaitedStep !== undefined) return `Plan ${plan} waits at ${awaitedStep}`;
  if (state === PlanState.held && waitsFor !== undefined)
    return `Plan ${plan} is approved, and scheduled for ${waitsFor}.`;
  if (state === PlanState.applying && awaitedWindow !== undefined)
    return `Plan ${plan} is applying, and continues in ${awaitedWindow}.`;
  return `Plan ${plan} is ${state}.`;
}
