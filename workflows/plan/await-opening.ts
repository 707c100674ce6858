/** The wait of a held plan at the gate, for a calendar or an obstacle that passes: a timer, without locks or device reads. */
import { condition } from "@temporalio/workflow";
import { PlanState } from "../../contract/plan-state.ts";
import { graph } from "../activity-proxies.ts";
import { named } from "../display/ui-text.ts";
import { type PlanRun, enter, isOver, showPlan } from "./plan-run.ts";

/** Returns when the plan may start, is to be cancelled, or has ended. */
export async function awaitOpening(run: PlanRun): Promise<void> {
  const isDecided = (): boolean => isOver(run) || run.start === "yes";
  let closesAt: number | undefined;
  while (!isDecided()) {
    const { calendarChanges } = run;
    const opening = await graph.planOpening({ plan: run.input.plan, closesAt });
    if (opening.kind === "closed") {
      closesAt = opening.closesAt;
      run.opening = opening.waitsFor;
      showPlan(run);
      const hasNews = (): boolean => isDecided() || run.calendarChanges !== calendarChanges;
      await condition(hasNews, opening.waitMs, named(`wait for ${opening.waitsFor}`));
    }
    // A decision that is being journalled comes first.
    while (run.busy) await condition(() => !run.busy);
    if (isDecided()) return;
    if (opening.kind === "open") run.start = "yes";
    if (opening.kind === "ended") {
      run.reason = `${opening.reason.message}; nothing was sent`;
      run.causes = [{ ...opening.reason, message: run.reason }];
      await enter(run, PlanState.expired);
    }
  }
}
