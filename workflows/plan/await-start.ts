/** The wait between planning and applying: for approvals, `plan apply` and the maintenance window. */
import { condition } from "@temporalio/workflow";
import { PlanState } from "../../contract/plan-state.ts";
import { hasExpired, utcText, windowText } from "../../plan/approval/approval-window.ts";
import { workflowNow } from "../clock.ts";
import { type PlanRun, enter, isOver } from "./plan-run.ts";
import { named } from "../display/ui-text.ts";
import { awaitOpening } from "./await-opening.ts";

/**
 * Returns when the plan may start, is to be cancelled, or has ended. Approvals without times set no timer, so histories
 * from before maintenance windows replay unchanged.
 */
export async function awaitStart(run: PlanRun): Promise<void> {
  for (;;) {
    const { window } = run;
    const deadline = scheduledStart(run) ?? window.until;
    const hasNews = (): boolean => !run.busy && (isOver(run) || run.start === "yes" || run.window !== window);
    if (deadline === undefined) await condition(hasNews);
    else await condition(hasNews, Math.max(1, deadline - workflowNow()), named(waitText(run, deadline)));
    // A decision that is being journalled comes before the timer.
    while (run.busy) await condition(() => !run.busy);
    if (isOver(run)) return;
    // First: a start timer that fired while no worker ran must not apply the plan after its window.
    if (isExpired(run)) {
      run.reason = `${expiryText(run)}; nothing was sent`;
      await enter(run, PlanState.expired);
      return;
    }
    const isDue = (scheduledStart(run) ?? Infinity) <= workflowNow();
    if (isDue && run.hasCalendars) return awaitOpening(run);
    if (isDue) run.start = "yes";
    if (run.start === "yes") return;
  }
}

function waitText(run: PlanRun, deadline: number): string {
  if (scheduledStart(run) !== undefined) return `wait for the maintenance window at ${utcText(deadline)}`;
  const awaited = run.state === PlanState.held ? "tenure plan apply" : "further approvals";
  return `wait for ${awaited}; the approval expires at ${utcText(deadline)}`;
}

export function isExpired(run: PlanRun): boolean {
  return hasExpired(run.window, workflowNow());
}

export function expiryText(run: PlanRun): string {
  return `the approval was valid only ${windowText(run.window, run.input.timing.zone)}`;
}

function scheduledStart({ state, window, isDeferred }: PlanRun): number | undefined {
  if (state !== PlanState.held || window.start !== "automatic") return undefined;
  return isDeferred ? 0 : window.at;
}
