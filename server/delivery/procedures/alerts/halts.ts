/** The procedures that make no progress without a person. */
import type { HaltReason } from "../../../../contract/halt-reasons.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import { byLastChange } from "../../../../graph/plans/plan-view.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { CacheContext } from "../../../base/caches.ts";
import type { Grouping } from "../../../base/stored/groups/grouped-plans.ts";
import { plansBy } from "../../../base/stored/groups/plans-by.ts";
import { awaitsConfirmation, uncoveredPlan } from "../procedure-status.ts";
import { type ProcedureRun, isRunning } from "../run/procedure-run.ts";
import { closedWindow } from "../run/step-window.ts";
import { reportOfHalt } from "./reports.ts";

const KEY = "procedure";
const UNFINISHED: Grouping = {
  states: [
    PlanState.applying,
    PlanState.partial,
    PlanState.aborted,
    PlanState.stale,
    PlanState.expired,
    PlanState.cancelled,
    PlanState.failed,
  ],
  keysOf: ({ plan }) => (plan.isProcedure ? [KEY] : []),
};

/** The running ones, then the stopped ones. Of each kind, the one that changed its state last is first. */
export async function unfinishedProcedures(context: CacheContext): Promise<readonly PlanView[]> {
  const rank = ({ state }: PlanView): number => Number(state !== PlanState.applying);
  const views = (await plansBy(context, UNFINISHED)).of([KEY]);
  return [...views].sort((a, b) => rank(a) - rank(b) || byLastChange(b, a));
}

/** Undefined while it runs, or waits for a confirmation within its window. */
export async function haltReason(store: GraphStore, run: ProcedureRun): Promise<HaltReason | undefined> {
  if (run.view.state !== PlanState.applying) return "stopped";
  if (!isRunning(run)) return undefined;
  if (awaitsConfirmation(run)) return (await isOverdue(store, run)) ? "confirmation" : undefined;
  return uncoveredPlan(run) === undefined ? undefined : "approval";
}

/** The next window does not end the halt. */
async function isOverdue(store: GraphStore, run: ProcedureRun): Promise<boolean> {
  if ((await reportOfHalt(store, run, "confirmation")) !== undefined) return true;
  return (await closedWindow(store, run.view)) !== undefined;
}
