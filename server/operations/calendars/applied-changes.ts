/** The applied changes that had a place on the calendar. They keep it. */
import { PlanState } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { LATEST_TIME } from "../../../plan/approval/approval-window.ts";
import { timesOf } from "../../../plan/approval/requested-window.ts";
import type { Span } from "../../../services/documents/calendars/calendar-types.ts";
import { inGroups } from "../../base/in-groups.ts";
import { planSubject } from "../../base/stored/plan-subject.ts";
import { appliedDevices, planWindow, unlessPruned } from "../../base/stored/stored-plan.ts";
import { closedAt } from "../../delivery/calendars/exception-hints.ts";
import { restrictedDevices, restrictionsOf } from "../../delivery/calendars/restrictions.ts";
import { storedCalendars } from "../../delivery/calendars/stored-calendars.ts";
import { type ChangeReader, changeSummary } from "../../delivery/plans/lifecycle/change-views.ts";
import { viewsOfChange } from "../../delivery/plans/lifecycle/read-change.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { overlaps } from "./entry-parts.ts";

export interface AppliedChange {
  /** Its current plan. */
  readonly view: PlanView;
  readonly span: Span;
}

export async function appliedChanges(
  context: RequestContext,
  period: Span,
  read: ChangeReader,
): Promise<readonly AppliedChange[]> {
  const written = await context.store.plans([PlanState.applied, PlanState.partial]);
  const candidates = written.filter((view) => mayHaveRunIn(view, period));
  const found = await inGroups(candidates, async (view): Promise<AppliedChange | undefined> => {
    const span = await unlessPruned(spanOf(context, view));
    if (span === undefined || !overlaps(span, period)) return undefined;
    const { status, plan } = changeSummary(await read(view));
    return status === "applied" && plan === view.plan.plan ? { view, span } : undefined;
  });
  return found.filter((each) => each !== undefined);
}

function mayHaveRunIn({ plan, opened, latest }: PlanView, period: Span): boolean {
  if (plan.step !== undefined || plan.lateDevice !== undefined || plan.operations === 0) return false;
  return Date.parse(opened) < period.until && Date.parse(latest.time) >= period.from;
}

/** Its stated window. If a calendar held it, the minute in which it was applied. Undefined if it waited for neither. */
async function spanOf(context: RequestContext, view: PlanView): Promise<Span | undefined> {
  const { store } = context;
  const approved = await planWindow(store, view.plan.plan);
  if (approved.start === "manual") return undefined;
  const { window } = await planSubject(context, view.plan);
  const stated = approved.at ?? (window && timesOf(window).at);
  const index = await store.planIndex();
  const approvals = viewsOfChange(index, view).flatMap(({ plan }) => index.approvals(plan.plan));
  const given = approvals.findLast((each) => each.kind === "approval" && each.carriedFrom === undefined);
  const due = stated ?? (given && Date.parse(given.time));
  if (due === undefined) return undefined;
  const ended = Date.parse(view.latest.time);
  if (await wasClosed(store, view.plan.plan, due)) return { from: ended, until: ended + 60_000 };
  return stated === undefined ? undefined : { from: stated, until: approved.until ?? LATEST_TIME };
}

/** By the present calendars and labels. */
async function wasClosed(store: GraphStore, plan: string, time: number): Promise<boolean> {
  if ((await storedCalendars(store)).length === 0) return false;
  const devices = await restrictedDevices(store, plan, [...(await appliedDevices(store, plan))]);
  return closedAt(restrictionsOf(devices), time).length > 0;
}
