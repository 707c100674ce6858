import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type { DecisionAnswer } from "../../contract/api/plans/views.ts";
import { type ApplyArgs, type ApproveArgs, type DecisionArgs, Message } from "../../contract/messages.ts";
import { FINAL_PLAN_STATES, PlanState } from "../../contract/plan-state.ts";
import { workflowId } from "../../contract/workflows.ts";
import { canonicalJson, digestOf } from "../../graph/canonical-json.ts";
import type { PlanView } from "../../graph/reads.ts";
import type { GraphStore } from "../../graph/store.ts";
import { RequestError, conflict } from "../../server/request-error.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { findPlan } from "../../server/plans/find-plan.ts";
import { legacyRoute } from "../http/route.ts";
import { waitsFor } from "../../server/plans/plan-views.ts";
import { durationField, windowTime } from "../../server/plans/plan-times.ts";
import { appliedDevices, committedRevision } from "../../server/plans/stored-plan.ts";

const comment = z.string().max(4000).optional();
const approveSchema = z.strictObject({
  digest: z
    .string()
    .toLowerCase()
    .regex(/^[0-9a-f]{64}$/, "all 64 hexadecimal digits of the plan's digest"),
  comment,
  hold: z.enum(["hold", "start"]).default("start"),
  at: z.string().optional(),
  until: z.string().optional(),
  waitForDevices: durationField.optional(),
});
const decideSchema = z.strictObject({ comment });
const applySchema = z.strictObject({ comment, waitForDevices: durationField.optional() });
const rejectSchema = z.strictObject({ comment: z.string().trim().min(1, "a rejection requires a comment").max(4000) });

const ENDINGS = [
  { name: Message.reject, role: "approver", summary: "Reject a plan", body: rejectSchema },
  { name: Message.withdraw, role: "operator", summary: "Withdraw a plan", body: decideSchema },
  { name: Message.cancel, role: ["operator", "approver"], summary: "Cancel a running plan", body: decideSchema },
] as const;

type DecisionName = "approve" | "reject" | "withdraw" | "apply" | "cancel";

/** What people decide about a plan. Each is an update of its workflow; a refusal is recorded and answered with 409. */
export function addDecisionRoutes(app: FastifyInstance, context: RequestContext): void {
  legacyRoute(app, "POST /v1/plans/:plan/approve", {
    role: "approver",
    summary: "Approve a plan by its digest",
    body: approveSchema,
    handle: async ({ params, body, actor }): Promise<DecisionAnswer> => {
      const { digest, comment: words, hold, at, until, waitForDevices } = body;
      const args: ApproveArgs = {
        digest,
        approver: actor,
        comment: words,
        hold,
        at: windowTime(at),
        until: windowTime(until),
        waitForDevicesMs: waitForDevices,
      };
      const plan = params.plan;
      const answer = await decide(context, plan, { name: Message.approve, actor: args.approver, args });
      // A repeat gets the first answer; what the plan waits for by now the journal knows.
      const view = await findPlan(context.store, plan);
      const { approval } = view.plan;
      const state = answer.state === PlanState.waiting ? view.state : answer.state;
      return {
        ...answer,
        state,
        waitsFor: await waitsFor(context.store, { ...view, state }),
        ...(approval?.author === "may-approve"
          ? { notice: `policy ${approval.policy} lets authors approve their own plans` }
          : {}),
      };
    },
  });

  legacyRoute(app, "POST /v1/plans/:plan/apply", {
    role: ["operator", "approver"],
    summary: "Start a held plan",
    body: applySchema,
    handle: async ({ params, body, actor }): Promise<DecisionAnswer> => {
      const args: ApplyArgs = { actor, comment: body.comment, waitForDevicesMs: body.waitForDevices };
      return decide(context, params.plan, { name: Message.apply, actor: args.actor, args });
    },
  });

  for (const { name, ...declaration } of ENDINGS) {
    legacyRoute(app, `POST /v1/plans/:plan/${name}`, {
      ...declaration,
      handle: ({ params, body: { comment }, actor }): Promise<DecisionAnswer> =>
        decide(context, params.plan, { name, actor, args: { actor, comment } }),
    });
  }
}

interface Decision {
  readonly name: DecisionName;
  readonly actor: string;
  readonly args: ApproveArgs | DecisionArgs;
}

async function decide({ store, temporal }: RequestContext, plan: string, decision: Decision): Promise<DecisionAnswer> {
  const { state } = await findPlan(store, plan);
  const updateId = await updateIdOf(store, plan, decision);
  const refuse = (code: string, message: string) => refused(store, { plan, decision, updateId, code, message });
  if (FINAL_PLAN_STATES.has(state))
    return refuse(state === PlanState.stale ? "stale" : "wrong-state", `plan ${plan} is ${state}`);
  const answer = await temporal.update({
    id: workflowId.planAndApply(plan),
    name: decision.name,
    updateId,
    args: decision.args,
  });
  switch (answer.kind) {
    case "answered":
      if (answer.answer.kind === "accepted") return { plan, state: answer.answer.state };
      // The workflow has journalled what it refused of an approval; of the others nobody has yet.
      if (decision.name === Message.approve)
        throw conflict(answer.answer.code, answer.answer.message, remedyOf(answer.answer.code, plan));
      return refuse(answer.answer.code, answer.answer.message);
    case "rejected":
      return refuse(answer.code, answer.message);
    case "closed":
      return (await endOrphan(store, plan, decision)) ?? refuse("wrong-state", await orphanText(store, plan));
    case "unanswered":
      throw new RequestError(503, {
        code: "unanswered",
        message: `the decision on plan ${plan} timed out waiting for a worker; it may still be recorded`,
        remedy: "check that a worker is running (tenure status), then repeat the command; it counts only once",
      });
  }
}

/**
 * A plan that nobody has begun to apply, or whose goal file was about to be exported, would stay open for ever where its
 * workflow is gone (the data folder was restored from a backup, or somebody terminated it): the journal alone ends it.
 * Whatever workflow comes back finds that it may not be approved any more. Undefined for every other decision and state.
 */
async function endOrphan(store: GraphStore, plan: string, decision: Decision): Promise<DecisionAnswer | undefined> {
  const view = await findPlan(store, plan);
  const isIdle = decision.name === Message.cancel && isBetweenTransactions(store, view);
  const end = isIdle ? await idleEnd(store, view) : endOf(view, decision);
  if (end === undefined) return undefined;
  const { actor, args } = decision;
  await store.recordPlanState({ plan, revision: undefined, ...end, actor, comment: args.comment });
  return { plan, state: end.state };
}

interface PlanEnd {
  readonly state: PlanState;
  readonly reason: string | undefined;
  readonly revision?: number | undefined;
}

/** While it waits for devices, for example. Recovery ends only plans that have an open transaction. */
function isBetweenTransactions(store: GraphStore, view: PlanView): boolean {
  if (view.state !== PlanState.applying || isCutExport(view)) return false;
  return !store.transactions.list().some(({ plan }) => plan === view.plan.plan);
}

async function idleEnd(store: GraphStore, view: PlanView): Promise<PlanEnd> {
  const revision = await committedRevision(store, view);
  const hasChanged = revision !== undefined || (await appliedDevices(store, view.plan.plan)).size > 0;
  const reason = "its workflow ended unexpectedly; check its devices with tenure drift";
  return { state: hasChanged ? PlanState.partial : PlanState.failed, reason, revision };
}

function endOf(view: PlanView, { name, args }: Decision): PlanEnd | undefined {
  const reason = args.comment;
  if (isUndecided(view.state) && name === Message.withdraw) return { state: PlanState.withdrawn, reason };
  if (isUndecided(view.state) && name === Message.reject) return { state: PlanState.rejected, reason };
  if (isCutExport(view) && name === Message.cancel)
    return { state: PlanState.failed, reason: "its workflow ended during the export: see tenure site list" };
  return undefined;
}

/** No device was touched, and no lock tells a later holder to settle it: nothing but a person ends such a plan. */
function isCutExport({ plan, state }: PlanView): boolean {
  return plan.direction === "export" && state === PlanState.applying;
}

async function orphanText(store: GraphStore, plan: string): Promise<string> {
  const view = await findPlan(store, plan);
  const { state } = view;
  const canCancel = isCutExport(view) || isBetweenTransactions(store, view);
  const verb = isUndecided(state) ? "withdraw" : canCancel ? "cancel" : undefined;
  const way = verb === undefined ? "" : `; ${verb} it (tenure plan ${verb} ${plan}) and make it again`;
  return `plan ${plan} is ${state}, and its workflow has ended${way}`;
}

function isUndecided(state: PlanState): boolean {
  return state === PlanState.waiting || state === PlanState.held;
}

/**
 * Made of the decision's content, so that a repeat after a lost answer is the same update and another decision is
 * another one; and of the refusals so far, since an update id that was answered "refused" answers that for ever.
 */
async function updateIdOf(store: GraphStore, plan: string, { name, args }: Decision): Promise<string> {
  const earlier = (await store.approvals(plan)).filter(
    (entry) => entry.kind === "refusal" && entry.what === name,
  ).length;
  const digest = digestOf(canonicalJson({ plan, name, args }));
  return `${name}-${digest.slice(0, 32)}-${earlier}`;
}

async function refused(
  store: GraphStore,
  refusal: {
    readonly plan: string;
    readonly decision: Decision;
    readonly updateId: string;
    readonly code: string;
    readonly message: string;
  },
): Promise<never> {
  const { plan, decision, updateId, code, message } = refusal;
  await store.recordRefusal({
    plan,
    what: decision.name,
    actor: decision.actor,
    code,
    message,
    key: `${plan}/${updateId}`,
  });
  throw conflict(code, message, remedyOf(code, plan));
}

function remedyOf(code: string, plan: string): string | undefined {
  if (code === "wrong-digest") return `review the plan and its digest: tenure plan show ${plan}`;
  return code === "stale" ? `tenure plan refresh ${plan}` : undefined;
}
