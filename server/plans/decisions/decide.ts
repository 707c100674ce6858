/** A decision about a plan is an update of its workflow. A refusal is recorded and fails with 409. */
import type { approveRequest } from "../../../contract/api/plans/requests.ts";
import type { DecisionAnswer } from "../../../contract/api/plans/views.ts";
import type { Output } from "../../../contract/api/schema.ts";
import { type ApplyArgs, type ApproveArgs, Message } from "../../../contract/messages.ts";
import { FINAL_PLAN_STATES, PlanState } from "../../../contract/plan-state.ts";
import { workflowId } from "../../../contract/workflows.ts";
import { canonicalJson, digestOf } from "../../../graph/canonical-json.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { DURATION_FORM, MAX_DURATION_MS, parseDuration } from "../../../model/duration.ts";
import { LATEST_TIME, OLDEST_START_DAYS, isOldStart, utcText } from "../../../plan/approval/approval-window.ts";
import { readInstant } from "../../history/revision-query.ts";
import type { RequestContext } from "../../request-context.ts";
import { RequestError, badRequest, conflict } from "../../request-error.ts";
import { findPlan } from "../find-plan.ts";
import { moveWarnings } from "../moved-services.ts";
import { isUndecided, waitsFor } from "../plan-views.ts";
import { isEndedByLoss } from "../../losses/lost-plans.ts";
import { endOrphan, orphanText } from "./orphans.ts";
import { type DecisionSource, sourceOf } from "../../../contract/decision-source.ts";
import { mergeInsteadOfRefresh } from "../../commits/diverged.ts";
import { automaticSuccessor, requireCarriable, stopCarrying, stopCarryingAfterRun } from "../carry/carry-decisions.ts";
import { latePlans } from "../carry/owed-changes.ts";
import { startVerdict } from "../../calendars/calendar-guard.ts";

type Decision =
  | { readonly name: "approve"; readonly args: ApproveArgs }
  | { readonly name: "reject" | "withdraw" | "apply" | "cancel"; readonly args: ApplyArgs };

export async function approvePlan(
  context: RequestContext,
  plan: string,
  { digest, comment, hold, at, until, carry, waitForDevices }: Output<typeof approveRequest>,
  by: DecisionSource & { readonly approver: string },
): Promise<DecisionAnswer> {
  const window = { at: windowStart(at), until: windowTime(until) };
  const { plan: record } = await findPlan(context.store, plan);
  if (carry === true) await requireCarriable(context.store, record);
  const args = {
    // The workflow refuses and records any other digest.
    digest: record.digest.startsWith(digest) ? record.digest : digest,
    approver: by.approver,
    comment,
    hold,
    ...window,
    ...(carry === true && { carry }),
    waitForDevicesMs: waitForDevices,
    ...sourceOf(by),
  };
  const { removing } = await moveWarnings(context.store, record.body);
  const reply = await decide(context, plan, { name: Message.approve, args });
  // A repeated approval gets the first reply, so the current state comes from the journal.
  const view = await findPlan(context.store, plan);
  const { approval } = view.plan;
  const state = reply.state === PlanState.waiting ? view.state : reply.state;
  const notices = [
    ...(approval?.author === "may-approve" ? [`policy ${approval.policy} lets authors approve their own plans`] : []),
    ...removing.map((each) => `Warning: ${each}`),
  ];
  return {
    plan,
    state,
    waitsFor: await waitsFor(context.store, { ...view, state }),
    notice: notices.length === 0 ? undefined : notices.join(". "),
  };
}

export async function decide(context: RequestContext, plan: string, decision: Decision): Promise<DecisionAnswer> {
  const { store, temporal } = context;
  const { name, args } = decision;
  const actor = decision.name === Message.approve ? decision.args.approver : decision.args.actor;
  const { state, plan: record } = await findPlan(store, plan);
  // Scripts end the open plans after a restore, which the server now does itself.
  const isEnding = name === Message.withdraw || name === Message.cancel;
  if (isEnding && (await isEndedByLoss(store, plan))) return { plan, state };
  if (isEnding && (await stopCarrying(store, plan, actor))) {
    for (const late of (await latePlans(store, plan)).filter(isUndecided))
      await decide(context, late.plan.plan, decision);
    return { plan, state, notice: "Tenure will not plan its change again" };
  }
  if (name === Message.cancel && state === PlanState.applying) await stopCarryingAfterRun(store, plan, actor);
  const updateId = await updateIdOf(store, plan, decision);
  const refuse = async (code: string, message: string, remedy?: string): Promise<never> => {
    await store.recordRefusal({
      plan,
      what: name,
      actor,
      code,
      message,
      ...sourceOf(args),
      key: `${plan}/${updateId}`,
    });
    throw conflict(code, message, remedy ?? (await remedyOf(store, code, plan)));
  };
  if (FINAL_PLAN_STATES.has(state))
    return refuse(state === PlanState.stale ? "stale" : "wrong-state", `plan ${plan} is ${state}`);
  const start = name === Message.apply && state === PlanState.held ? await startVerdict(store, record) : undefined;
  if (start !== undefined && start.kind !== "open")
    return refuse(start.reason.code, start.reason.message, start.reason.remedy);
  const update = await temporal.update({ id: workflowId.planAndApply(plan), name, updateId, args });
  switch (update.kind) {
    case "answered": {
      const { answer: reply } = update;
      if (reply.kind === "accepted") return { plan, state: reply.state };
      // The workflow records refused approvals itself.
      if (name === Message.approve) throw conflict(reply.code, reply.message, await remedyOf(store, reply.code, plan));
      return refuse(reply.code, reply.message);
    }
    case "rejected":
      return refuse(update.code, update.message);
    case "closed": {
      const view = await findPlan(store, plan);
      const ended = await endOrphan(store, view, name, { actor, comment: args.comment, ...sourceOf(args) });
      return ended === undefined ? refuse("wrong-state", orphanText(store, view)) : { plan, state: ended };
    }
    case "unanswered":
      throw new RequestError(503, {
        code: "unanswered",
        message: `the decision on plan ${plan} timed out waiting for a worker; it may still be recorded`,
        remedy: "check that a worker is running (tenure status), then repeat the command; it counts only once",
      });
  }
}

/**
 * A repeat after a lost reply must be the same update, so the id derives from the content, whatever address it comes
 * from. It also counts the refusals, because Temporal gives the same reply to an update id for ever.
 */
async function updateIdOf(store: GraphStore, plan: string, { name, args }: Decision): Promise<string> {
  const earlier = (await store.approvals(plan)).filter(
    (entry) => entry.kind === "refusal" && entry.what === name,
  ).length;
  const digest = digestOf(canonicalJson({ plan, name, args: { ...args, credential: undefined, address: undefined } }));
  return `${name}-${digest.slice(0, 32)}-${earlier}`;
}

async function remedyOf(store: GraphStore, code: string, plan: string): Promise<string | undefined> {
  if (code === "wrong-digest") return `review the plan and its digest: tenure plan show ${plan}`;
  const successor = await automaticSuccessor(store, plan);
  if (successor !== undefined) return `its change continues as plan ${successor}: tenure plan show ${successor}`;
  if (code !== "stale") return (await store.plan(plan))?.plan.isProcedure ? `tenure plan show ${plan}` : undefined;
  const merge = await mergeInsteadOfRefresh(store, await findPlan(store, plan));
  return merge === undefined ? `tenure plan refresh ${plan}` : `to ${merge.purpose}: ${merge.command}`;
}

function windowStart(text: string | undefined): number | undefined {
  const at = windowTime(text);
  if (at === undefined || !isOldStart(at, Date.now())) return at;
  const age = `more than ${String(OLDEST_START_DAYS)} days`;
  throw badRequest(`--at ${utcText(at)} is in the past by ${age}; correct it, or omit it to start now`);
}

/** Epoch milliseconds of a time with an offset, or of `+DURATION` from now. */
function windowTime(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const now = Date.now();
  const ahead = text.startsWith("+") ? parseDuration(text.slice(1)) : readInstant(text).getTime() - now;
  if (ahead === undefined) throw badRequest(`${text}: expected + and ${DURATION_FORM}`);
  if (ahead < -MAX_DURATION_MS) throw badRequest(`${text} is in the past`);
  if (now + ahead >= LATEST_TIME) throw badRequest(`${text} is too far in the future`);
  return now + ahead;
}
