/** An exception exempts one plan from a calendar for a few hours. It replaces no approval. */
import type { ExceptionAnswer } from "../../../contract/api/plans/views.ts";
import { FINAL_PLAN_STATES, PlanState } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { groupsOf } from "../../../plan/approval/approval-policy.ts";
import { utcText } from "../../../plan/approval/approval-window.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { forbidden } from "../../base/identity/caller.ts";
import { findPlan } from "../plans/find-plan.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { conflict } from "../../base/request-error.ts";
import { EXCEPTION, EXCEPTION_MS, exceptionSubject, restrictionsOf } from "./restrictions.ts";
import { writtenDevices } from "./schedule.ts";
import type { StoredCalendar } from "./stored-calendars.ts";
import { wakePlan } from "./wake-plans.ts";
import { automaticSuccessor, latePlansOf } from "../plans/lifecycle/plan-questions.ts";
import { isUndecided } from "../../../plan/lifecycle/change.ts";

const RETRYABLE: readonly PlanState[] = [PlanState.aborted, PlanState.partial];

/** Covers those calendars of the plan that name a group of the actor. A repeat renews it. */
export async function grantException(
  context: RequestContext,
  plan: string,
  { actor, reason }: { readonly actor: string; readonly reason: string },
): Promise<ExceptionAnswer> {
  const { store } = context;
  const view = await findPlan(store, plan);
  const remedy = await exceptionsInstead(store, view);
  if (FINAL_PLAN_STATES.has(view.state) && !RETRYABLE.includes(view.state))
    throw conflict("wrong-state", `plan ${plan} is ${view.state}`, remedy ?? `tenure plan show ${plan}`);
  const calendars = restrictionsOf(await writtenDevices(store, view.plan)).map(({ calendar }) => calendar);
  if (calendars.length === 0)
    throw conflict("wrong-state", `no calendar applies to plan ${plan}`, remedy ?? `tenure plan show ${plan}`);
  const groups = groupsOf(context.approvalPolicy, actor);
  const covered = calendars.filter(({ exceptionGroup }) => groups.some((group) => group === exceptionGroup));
  if (covered.length === 0)
    throw forbidden(`${actor} cannot grant an exception: ${calendars.map(groupText).join("; ")}`);

  const names = covered.map(({ name }) => name);
  const until = Date.now() + EXCEPTION_MS;
  // First, so that no exception exists without its entry.
  const detail = `calendar ${names.join(", ")} until ${utcText(until)}: ${reason}`;
  await store.audit.record({ action: "calendar.exception", result: "ok", actor, subject: plan, detail });
  for (const { name, exceptionGroup = "" } of covered)
    await store.recordCondition({
      subject: exceptionSubject(plan, name),
      type: EXCEPTION,
      status: "true",
      reason: exceptionGroup,
      message: `granted by ${actor} until ${utcText(until)}: ${JSON.stringify(reason)}`,
      path: undefined,
      revision: undefined,
      observation: undefined,
    });
  await wakePlan(context, plan);
  const others = calendars.filter((each) => !covered.includes(each));
  const notices = [
    ...(others.length === 0 ? [] : [`It is not exempt from calendar ${namesText(others.map(({ name }) => name))}`]),
    ...(remedy === undefined ? [] : [`Note: ${remedy}`]),
  ];
  return {
    plan,
    calendars: names,
    until: new Date(until).toISOString(),
    notice: notices.length === 0 ? undefined : notices.join(". "),
  };
}

/** Names the plans in which Tenure continues the change. An exception never passes to them. */
async function exceptionsInstead(store: GraphStore, view: PlanView): Promise<string | undefined> {
  const successor = await automaticSuccessor(store, view);
  if (successor !== undefined)
    return `its change continues as plan ${successor}: tenure plan except ${successor} --reason TEXT`;
  const late = (await latePlansOf(store, view)).filter(isUndecided).map(({ id }) => id);
  return late.length === 0 ? undefined : `the plan of each late device needs its own exception: ${namesText(late)}`;
}

/** For the review of a plan that Tenure made in place of an exempt one. */
export async function lapsedExceptionWarnings(store: GraphStore, view: PlanView): Promise<readonly string[]> {
  const { plan, isAutomatic, follows = "" } = view.plan;
  if (isAutomatic !== true || !isUndecided(view)) return [];
  const warnings: string[] = [];
  for (const { calendar, exemptUntil } of restrictionsOf(await writtenDevices(store, view.plan))) {
    const earlier = await store.condition(exceptionSubject(follows, calendar.name), EXCEPTION);
    if (earlier === undefined || exemptUntil !== undefined) continue;
    warnings.push(
      `the exception of plan ${follows} from calendar ${calendar.name} does not cover this plan. ` +
        `To grant another, run: tenure plan except ${plan} --reason TEXT`,
    );
  }
  return warnings;
}

function groupText({ name, exceptionGroup }: StoredCalendar): string {
  if (exceptionGroup === undefined) return `calendar ${name} allows none`;
  return `calendar ${name} needs a member of the approval policy's group ${exceptionGroup}`;
}
