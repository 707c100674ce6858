/** Verifies approvals and journals them, or their refusal. */
import type { GraphActivities } from "../../../../contract/activities.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import { givenApprovals } from "../../../../graph/reads/plan-reads.ts";
import { type StoreErrorCode, isStoreError } from "../../../../graph/store-error.ts";
import { describeProgress } from "../../../../plan/approval/approvals.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { planWindow, isDeferred } from "../../../base/stored/stored-plan.ts";
import { conditionOf } from "../../../../plan/approval/approval-window.ts";
import { type ApproveArgs, Message } from "../../../../contract/messages.ts";
import { workflowId } from "../../../../contract/workflows.ts";
import { UNVERIFIED } from "../../../../contract/decision-source.ts";
import { unsignedRefusal } from "../../../base/identity/access-control.ts";
import type { StepRuntime } from "../../../base/step-runtime.ts";
import { statedSource } from "./stated-source.ts";
import { expectHold } from "../holds/holds.ts";
import type { CalendarTerms } from "../../../../contract/activities/calendar.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { storedCalendars } from "../../calendars/stored-calendars.ts";
import { type CountedApproval, judgeApproval } from "./judge-approval.ts";
import { type Refusal, refusal } from "./refusal.ts";
import { approvalsOf } from "../lifecycle/read-change.ts";
import { areLasting } from "../../../../plan/lifecycle/lasting-approvals.ts";

export function approvalSteps(
  context: ServerContext,
  runtime: StepRuntime,
): Pick<GraphActivities, "journalApproval" | "journalRefusal"> {
  // An activity that is delivered twice records one refusal.
  const refusalKey = (plan: string): string => `refuse/${plan}/${runtime.activityId()}`;
  return {
    async journalApproval({ plan, approve }) {
      const view = await context.store.plan(plan);
      if (view === undefined) return { kind: "refused", code: "unknown-plan", message: `there is no plan ${plan}` };
      const isTrusted = isAuthentic(context, plan, approve);
      const answer = isTrusted ? await takeApproval(context, view, approve) : unsignedRefusal("the approval");
      if (answer.kind !== "refused") return answer;
      const { code, message } = answer;
      const by = isTrusted ? { actor: approve.approver, ...statedSource(approve) } : { actor: UNVERIFIED };
      await context.store.recordRefusal({ plan, what: "approve", ...by, code, message, key: refusalKey(plan) });
      return { kind: "refused", code, message };
    },

    async journalRefusal({ plan, actor, what, code, message }) {
      await context.store.recordRefusal({
        plan,
        what,
        actor: context.access?.hasUsers() ? UNVERIFIED : actor,
        code,
        message,
        key: refusalKey(plan),
      });
    },
  };
}

type Answer = Awaited<ReturnType<GraphActivities["journalApproval"]>>;

async function takeApproval(context: ServerContext, view: PlanView, approve: ApproveArgs): Promise<Answer> {
  const { approver, hold, at, until, change, isCarried } = approve;
  const isUser = context.access?.hasUsers() === true;
  const request = { approver, isUser, hold, at, until, isCarried, isExact: change !== true, ...statedSource(approve) };
  const judgement = await judgeApproval(context, view, request);
  if (judgement.kind === "refused") return judgement;
  const refused = judgement.kind === "counts" ? await record(context.store, view, approve, judgement) : undefined;
  return refused ?? answerAfter(context.store, view);
}

/** The store counts the approvals again, atomically with its write, and so may still refuse. */
async function record(
  store: GraphStore,
  { plan: { plan } }: PlanView,
  approve: ApproveArgs,
  { as, terms, isDeferred: waits }: CountedApproval,
): Promise<Refusal | undefined> {
  const { digest, approver, comment } = approve;
  if (conditionOf(terms) !== undefined || waits) expectHold(store, plan);
  const given = { plan, digest, approver, comment, ...terms, groups: as.groups, teamsOnly: as.teamsOnly };
  try {
    await store.recordApproval({
      ...given,
      outlastsPause: terms.carry,
      isDeferred: waits,
      ...statedSource(approve),
      key: `approve/${plan}/${approver}`,
    });
    return undefined;
  } catch (error) {
    if (isStoreError(error) && REFUSED_APPROVALS.has(error.code)) return refusal(error.code, error.message);
    throw error;
  }
}

async function answerAfter(store: GraphStore, { plan: { plan, approval } }: PlanView): Promise<Answer> {
  const view = await store.plan(plan);
  const state = view?.state;
  const window = await planWindow(store, plan);
  if (view !== undefined && (state === PlanState.held || state === PlanState.applying))
    return { kind: "approved", state, window, ...(await gateTerms(store, view)) };
  if (state !== PlanState.waiting) return refusal("wrong-state", `plan ${plan} is ${state ?? "gone"}, not waiting`);
  const given = givenApprovals(await store.approvals(plan));
  return { kind: "counted", progress: describeProgress(approval ?? { approvals: 1 }, given), window };
}

/** Empty if nothing can make the plan wait, so that its workflow need not ask the gate before a scheduled start. */
async function gateTerms(store: GraphStore, view: PlanView): Promise<CalendarTerms> {
  if (await isDeferred(store, view)) return { hasCalendars: true, isDeferred: true };
  const mayWait = areLasting(await approvalsOf(store, view.plan.plan)) || (await storedCalendars(store)).length > 0;
  return mayWait ? { hasCalendars: true } : {};
}

/** The signature covers the plan, the digest, the approver, the credential, the address and the window. */
function isAuthentic({ access }: ServerContext, plan: string, args: ApproveArgs): boolean {
  if (!access?.hasUsers()) return true;
  return access.signer.verify({ id: workflowId.planAndApply(plan), name: Message.approve, args }) !== undefined;
}

const REFUSED_APPROVALS: ReadonlySet<string> = new Set<StoreErrorCode>([
  "wrong-digest",
  "wrong-state",
  "wrong-approver",
]);
