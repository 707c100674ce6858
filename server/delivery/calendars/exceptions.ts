/** An exception exempts a change from a calendar for a few hours, while it is the same change. It replaces no approval. */
import { grantorsText, rightOf } from "../../../analysis/calendars/grantors.ts";
import { hasEnded } from "../../../analysis/calendars/open-times.ts";
import type { ExceptionAnswer } from "../../../contract/api/plans/views.ts";
import { FINAL_PLAN_STATES, PlanState } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { groupsOf } from "../../../plan/approval/approval-policy.ts";
import { appointmentText } from "../../../plan/text/time-text.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import type { Calendar } from "../../../services/documents/calendars/calendar-types.ts";
import { type Caller, forbidden } from "../../base/identity/caller.ts";
import { findPlan } from "../plans/find-plan.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { RequestError, conflict } from "../../base/request-error.ts";
import { emergencyAdvice, exceptionStep } from "./emergency-advice.ts";
import { closedAt, exceptionHint } from "./exception-hints.ts";
import { EXCEPTION_MS, exceptionOf, restrictionsOf } from "./restrictions.ts";
import { writtenDevices } from "./schedule.ts";
import { wakePlan } from "./wake-plans.ts";
import { automaticSuccessor, latePlansOf } from "../plans/lifecycle/plan-questions.ts";
import { isOpen, isUndecided } from "../../../plan/lifecycle/change.ts";

const RETRYABLE: readonly PlanState[] = [PlanState.aborted, PlanState.partial];

interface Requester {
  readonly actor: string;
  readonly caller: Caller;
}

interface Coverage {
  /** By the name of a calendar, the right by which the requester grants it. */
  readonly rights: ReadonlyMap<string, string>;
  /** The calendars that stay closed for the plan. */
  readonly closed: readonly Calendar[];
}

/** What an exception by this person would cover, or its refusal. The request and a plan's actions both ask here. */
export async function judgeException(
  context: RequestContext,
  view: PlanView,
  { actor, caller }: Requester,
): Promise<Coverage | RequestError> {
  const { store, approvalPolicy } = context;
  const { plan } = view.plan;
  const wrongState = async (message: string): Promise<RequestError> =>
    conflict("wrong-state", message, (await exceptionsInstead(store, view)) ?? `tenure plan show ${plan}`);
  if (FINAL_PLAN_STATES.has(view.state) && !RETRYABLE.includes(view.state))
    return wrongState(`plan ${plan} is ${view.state}`);
  const now = Date.now();
  const restrictions = restrictionsOf(await writtenDevices(store, view.plan));
  const calendars = restrictions.map(({ calendar }) => calendar).filter((each) => !hasEnded(each, now));
  if (calendars.length === 0) return wrongState(`no calendar applies to plan ${plan}`);

  const grantor = { isAdmin: caller.roles.includes("admin"), groups: groupsOf(approvalPolicy, actor) };
  const rights = new Map<string, string>();
  for (const calendar of calendars) {
    const right = rightOf(calendar, grantor);
    if (right !== undefined) rights.set(calendar.name, right);
  }
  const closed = closedAt(restrictions, now).filter(({ name }) => !rights.has(name));
  if (rights.size > 0) return { rights, closed };
  const message = `${actor} cannot grant an exception: ${calendars.map(needText).join("; ")}`;
  const advice = await emergencyAdvice(context, view, actor);
  return forbidden(message, advice ?? exceptionStep(context, plan, calendars, actor));
}

/** Covers those calendars of the plan that name the actor's role or group. A repeat renews it. */
export async function grantException(
  context: RequestContext,
  plan: string,
  request: Requester & { readonly reason: string },
): Promise<ExceptionAnswer> {
  const { store, timeZone } = context;
  const { actor, reason } = request;
  const view = await findPlan(store, plan);
  const coverage = await judgeException(context, view, request);
  if (coverage instanceof RequestError) throw coverage;

  const names = [...coverage.rights.keys()];
  const until = Date.now() + EXCEPTION_MS;
  const end = appointmentText(until, timeZone);
  // First, so that no exception exists without its entry.
  const detail = `calendar ${names.join(", ")} until ${end}: ${reason}`;
  await store.audit.record({ action: "calendar.exception", result: "ok", actor, subject: plan, detail });
  for (const [name, right] of coverage.rights)
    await store.recordChange({
      event: "fact",
      plan,
      about: name,
      type: "CalendarException",
      holds: true,
      code: right,
      message: `granted by ${actor} until ${end}: ${JSON.stringify(reason)}`,
    });
  const late = (await latePlansOf(store, view)).filter(isOpen).map(({ id }) => id);
  for (const each of [plan, ...late]) await wakePlan(context, each);
  const hint = exceptionHint(plan, coverage.closed);
  const notice =
    hint && `It is not exempt from calendar ${namesText(coverage.closed.map(({ name }) => name))}; ${hint}`;
  return { plan, calendars: names, until: new Date(until).toISOString(), notice };
}

/** Names the plan in which Tenure continues the change. */
async function exceptionsInstead(store: GraphStore, view: PlanView): Promise<string | undefined> {
  const successor = await automaticSuccessor(store, view);
  return successor && `its change continues as plan ${successor}: tenure plan except ${successor} --reason TEXT`;
}

/** For the review of a plan that Tenure made in place of an exempt one, and that is another change. */
export async function lapsedExceptionWarnings(store: GraphStore, view: PlanView): Promise<readonly string[]> {
  const { plan, isAutomatic, follows = "" } = view.plan;
  if (isAutomatic !== true || !isUndecided(view)) return [];
  const warnings: string[] = [];
  for (const { calendar, exemptUntil } of restrictionsOf(await writtenDevices(store, view.plan))) {
    const earlier = await exceptionOf(store, follows, calendar.name);
    if (earlier === undefined || exemptUntil !== undefined) continue;
    warnings.push(
      `the exception of plan ${follows} from calendar ${calendar.name} does not cover this plan. ` +
        `To grant another, run: tenure plan except ${plan} --reason TEXT`,
    );
  }
  return warnings;
}

function needText(calendar: Calendar): string {
  const people = grantorsText(calendar);
  return `calendar ${calendar.name} ${people === undefined ? "allows none" : `needs ${people}`}`;
}
