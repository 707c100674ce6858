/** What happened to a change, through all its plans and runs. */
import type { PlanRunView } from "../../../../contract/api/plans/plan-run.ts";
import type { ChangeEvent } from "../../../../contract/api/plans/timeline.ts";
import { sourceOf } from "../../../../contract/decision-source.ts";
import { FINAL_PLAN_STATES } from "../../../../contract/plan-state.ts";
import { storedFact } from "../../../../graph/plans/plan-facts.ts";
import type { ApprovalView, PlanView } from "../../../../graph/plans/plan-view.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { compareText } from "../../../../model/compare-text.ts";
import { planSubject } from "../../../base/stored/plan-subject.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { storedCalendars } from "../../calendars/stored-calendars.ts";
import { planRuns } from "../plan-runs.ts";
import { viewsOfChange } from "./read-change.ts";
import { replacingPlan } from "./replacement.ts";

type PlanEvent = Omit<ChangeEvent, "plan" | "device">;

/** Oldest first. The step of a procedure has events of its own. */
export async function changeTimeline(context: RequestContext, view: PlanView): Promise<readonly ChangeEvent[]> {
  const { store } = context;
  const events: ChangeEvent[] = [];
  for (const [position, each] of viewsOfChange(await store.planIndex(), view).entries()) {
    const { plan, lateDevice } = each.plan;
    const device = lateDevice && ((await store.device(lateDevice))?.name ?? lateDevice);
    const own = await planEvents(context, each, position === 0);
    events.push(...own.map((event) => ({ ...event, plan, device })));
  }
  return events.sort((a, b) => compareText(a.time, b.time));
}

async function planEvents(context: RequestContext, view: PlanView, isFirst: boolean): Promise<readonly PlanEvent[]> {
  const { store } = context;
  const decisions = await store.approvals(view.plan.plan);
  const runs = await planRuns(context, view);
  return [
    isFirst ? await requestEvent(context, view) : planningEvent(view, decisions),
    ...decisions.filter((each) => !isCarried(each)).map(decisionEvent),
    ...(await exceptionEvents(store, view)),
    ...runs.flatMap(runEvents),
    ...endEvents(view, runs),
    ...(await cancelEvents(store, view)),
  ];
}

async function requestEvent(context: RequestContext, { plan, opened }: PlanView): Promise<PlanEvent> {
  const { requestedBy = plan.author } = await planSubject(context, plan);
  return { kind: "requested", time: opened, actor: requestedBy };
}

function planningEvent({ plan, opened }: PlanView, decisions: readonly ApprovalView[]): PlanEvent {
  const actor = plan.isAutomatic ? undefined : plan.author;
  return { kind: "planned", time: opened, actor, keepsApprovals: decisions.some(isCarried) };
}

function isCarried(decision: ApprovalView): boolean {
  return decision.kind === "approval" && decision.carriedFrom !== undefined;
}

function decisionEvent(decision: ApprovalView): PlanEvent {
  const common = { time: decision.time, ...sourceOf(decision) };
  if (decision.kind === "refusal")
    return { ...common, kind: "refused", actor: decision.actor, decision: decision.what, message: decision.message };
  const teamsOnly = decision.teamsOnly && decision.groups;
  return { ...common, kind: "approved", actor: decision.approver, message: decision.comment, teamsOnly };
}

async function exceptionEvents(store: GraphStore, { plan }: PlanView): Promise<readonly PlanEvent[]> {
  const events: PlanEvent[] = [];
  for (const { name } of await storedCalendars(store)) {
    const granted = await storedFact(store, { plan: plan.plan, about: name }, "CalendarException");
    if (granted !== undefined)
      events.push({ kind: "exception", time: granted.time, message: `calendar ${name}, ${granted.message}` });
  }
  return events;
}

function runEvents({ isRetry, started, ended, actor, state, reason, workflowUrl }: PlanRunView): readonly PlanEvent[] {
  const start: PlanEvent = { kind: isRetry ? "retried" : "started", time: started, actor, workflowUrl };
  return ended === undefined ? [start] : [start, { kind: "ended", time: ended, state, message: reason }];
}

/** An end outside a run. The plan that replaces another has the event for both. */
function endEvents(view: PlanView, runs: readonly PlanRunView[]): readonly PlanEvent[] {
  const { state, latest } = view;
  if (!FINAL_PLAN_STATES.has(state) || runs.at(-1)?.state === state || replacingPlan(view) !== undefined) return [];
  return [
    { kind: "ended", time: latest.time, state, actor: latest.actor, message: latest.reason, ...sourceOf(latest) },
  ];
}

async function cancelEvents(store: GraphStore, { plan }: PlanView): Promise<readonly PlanEvent[]> {
  const fact = await storedFact(store, plan.plan, "Cancelled");
  return fact?.holds === true ? [{ kind: "cancelled", time: fact.time, message: fact.message }] : [];
}
