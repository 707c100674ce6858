/** When the steps of a procedure may write. All its devices share one window. */
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { LATEST_TIME, hasExpired } from "../../../../plan/approval/approval-window.ts";
import type { ProcedureTerms } from "../../../../plan/documents/procedure-terms.ts";
import { isUndo } from "../../../../plan/procedure/steps.ts";
import type { Task } from "../../../../plan/procedure/tasks.ts";
import type { Reason } from "../../../../plan/review/reason.ts";
import { closedCalendar } from "../../calendars/calendar-guard.ts";
import { allowedSpan, earliest, planSchedule } from "../../calendars/schedule.ts";
import { planWindow } from "../../../base/stored/stored-plan.ts";
import { type ProcedureRun, stepOfTask } from "./procedure-run.ts";
import { timestampText } from "../../../../plan/text/time-text.ts";

/** A window counts for at most this long from now, so that one without an end gives a deadline too. */
const LONGEST_WINDOW_MS = 86_400_000;

/** The end of the present window, and `revertWithin` after it. 0 if no window is open. */
export async function undoDeadline(store: GraphStore, view: PlanView, terms: ProcedureTerms): Promise<number> {
  if ((await closedWindow(store, view)) !== undefined) return 0;
  const within = allowedSpan(await planWindow(store, view.plan.plan), Date.now());
  const end = earliest((await planSchedule(store, view.plan, within))[0])?.span.until ?? within.until;
  return Math.min(Math.min(end, Date.now() + LONGEST_WINDOW_MS) + terms.revertSeconds * 1000, LATEST_TIME);
}

export function isUndoTask(run: ProcedureRun, task: Task): boolean {
  const step = stepOfTask(run, task);
  return task.kind === "back" || (step?.kind === "change" && isUndo(step));
}

/** Whether it writes to a device, or leads up to a write. */
export function needsWindow(run: ProcedureRun, task: Task): boolean {
  return task.kind === "precheck" || stepOfTask(run, task)?.kind === "change";
}

/** Why the task may not start now. The guards ask again before each write. */
export async function closedFor(
  store: GraphStore,
  run: ProcedureRun,
  task: Task,
  zone?: string,
): Promise<Reason | undefined> {
  if (!needsWindow(run, task) || (isUndoTask(run, task) && Date.now() < run.progress.undoUntil)) return undefined;
  return closedWindow(store, run.view, zone);
}

export async function closedWindow(store: GraphStore, { plan }: PlanView, zone?: string): Promise<Reason | undefined> {
  const window = await planWindow(store, plan.plan);
  if (hasExpired(window, Date.now()))
    return { code: "expired", message: `the approval expired at ${timestampText(window.until ?? 0, zone)}` };
  return closedCalendar(store, plan, window);
}
