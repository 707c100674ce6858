/** What a caller can do with a plan now, and why not. It asks the functions that judge each request. */
import { planRoutes } from "../../../../contract/api/plans/routes.ts";
import { planScopeRefusal } from "../../scopes/scope-refusal.ts";
import type { PlanAction, PlanActions, PlanSummary } from "../../../../contract/api/plans/views.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { type Caller, hasScopedRole, isUser } from "../../../base/identity/caller.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { revertRefusal } from "../follow-ups/revert-plan.ts";
import { planLine } from "../plan-detail.ts";
import { planContents, unlessPruned } from "../../../base/stored/stored-plan.ts";
import type { DecisionSource } from "../../../../contract/decision-source.ts";
import { switchesCredentials } from "../planning/next-credentials.ts";
import { whyNotContinue } from "../../procedures/continue-procedure.ts";
import { type DecisionJudgement, judgeDecision } from "./judge-decision.ts";
import { mayLast } from "./change-approval.ts";
import { judgeApproval } from "./judge-approval.ts";
import { type RetryScope, continuesProcedure, judgeRetry } from "../follow-ups/retry-scope.ts";
import { refreshRefusal } from "../follow-ups/refresh-plan.ts";
import { RequestError } from "../../../base/request-error.ts";
import { judgeException } from "../../calendars/exceptions.ts";
import { isPersonalRefusal } from "../../../../plan/approval/personal-refusals.ts";
import { approvalAdvice } from "./approval-advice.ts";
import { dueDeviceIds } from "../lifecycle/plan-questions.ts";
import { judgeRenewal } from "./renewal.ts";

const ALLOWED: PlanAction = { allowed: true };

function refused({ code, message }: { readonly code: string; readonly message: string }): PlanAction {
  return { allowed: false, code, reason: message };
}

function actionOf(judgement: DecisionJudgement | RetryScope | { readonly kind: "counts" }): PlanAction {
  return judgement.kind === "refused" ? refused(judgement) : ALLOWED;
}

export async function planActions(
  context: RequestContext,
  view: PlanView,
  { caller, actor, credential }: DecisionSource & { readonly caller: Caller; readonly actor: string },
): Promise<PlanActions> {
  const { store } = context;
  const { state } = view;
  const line = await planLine(context, view);
  const withRole = async (name: ActionName, check: () => PlanAction | Promise<PlanAction>): Promise<PlanAction> => {
    const roles = [planRoutes[`POST /v1/plans/:plan/${name}`].role].flat();
    if (roles.some((role) => caller.roles.includes(role))) return check();
    if (hasScopedRole(caller, roles)) {
      const message = await planScopeRefusal(store, view.plan, { actor, holder: caller, needed: roles });
      return message === undefined ? check() : refused({ code: "forbidden", message });
    }
    return refused({ code: "forbidden", message: `${actor} needs the role ${roles.join(" or ")} to ${name} a plan` });
  };
  const withCredentialsRight = async (name: ActionName): Promise<PlanAction> => {
    if (caller.roles.includes("admin") || !(await hasNextCredentials(context, view))) return ALLOWED;
    const message = `${actor} needs the role admin to ${name} a plan that switches credentials`;
    return refused({ code: "forbidden", message });
  };
  const decision = (name: "reject" | "cancel"): Promise<PlanAction> =>
    withRole(name, async () => actionOf(await judgeDecision(context, view, name)));
  const continuing = (back?: true): Promise<PlanAction> =>
    withRole("continue", async () => {
      const refusal = await whyNotContinue(store, view, { actor, back, zone: context.timeZone });
      return refusal === undefined ? ALLOWED : refused(refusal);
    });
  const approval = (): Promise<PlanAction> =>
    withRole("approve", async () => {
      const request = { approver: actor, isUser: isUser(caller), credential, hold: "start" } as const;
      const due = await dueDeviceIds(store, view);
      if (due.length > 0) return actionOf(await judgeRenewal(context, view, due, request));
      const asked = await judgeDecision(context, view, "approve");
      if (asked.kind === "refused") return refused(asked);
      const judgement = await judgeApproval(context, view, request);
      if (judgement.kind === "repeat") return refused({ code: "already-approved", message: judgement.message });
      if (judgement.kind === "refused") return refused(judgement);
      const isPlannedAgain =
        judgement.terms.carry === true && line.isSuperseded !== true && (await mayLast(context, view.plan));
      return (isPlannedAgain ? undefined : endingStale(line)) ?? { allowed: true, leadsTo: judgement.leadsTo };
    });
  const approve = await approval();
  const needsAdvice = isPersonalRefusal(approve.code);
  return {
    ...(view.plan.isProcedure && { continue: await continuing(), back: await continuing(true) }),
    plan: line.plan,
    state,
    approve,
    approvalAdvice: needsAdvice ? await unlessPruned(approvalAdvice(context, view, actor)) : undefined,
    reject: await decision("reject"),
    apply: await withRole("apply", async () => {
      const action = actionOf(await judgeDecision(context, view, "apply"));
      return (action.allowed ? endingStale(line) : undefined) ?? action;
    }),
    cancel: await decision("cancel"),
    retry: await withRole("retry", async () => {
      if (continuesProcedure(view)) return continuing();
      return actionOf(await judgeRetry(context, view, []));
    }),
    refresh: await withRole("refresh", async () => {
      const refusal = refreshRefusal(store, view);
      return refusal === undefined ? withCredentialsRight("refresh") : refused(refusal);
    }),
    revert: await withRole("revert", async () => {
      const refusal = await revertRefusal(store, view);
      return refusal === undefined ? withCredentialsRight("revert") : refused(refusal.body);
    }),
    except: await withRole("except", async () => {
      const coverage = await unlessPruned(judgeException(context, view, { actor, caller }));
      return coverage instanceof RequestError ? refused(coverage.body) : { allowed: coverage !== undefined };
    }),
  };
}

type ActionName = Exclude<keyof PlanActions, "plan" | "state" | "back" | "approvalAdvice" | "needsWindow">;

async function hasNextCredentials({ store }: RequestContext, { plan }: PlanView): Promise<boolean> {
  if (plan.direction === "export") return false;
  const contents = await unlessPruned(planContents(store, plan));
  return contents !== undefined && switchesCredentials(contents.options);
}

/** The request is accepted, but the plan will end stale. A stale per-device plan can still apply to its other devices. */
function endingStale({ plan, staleBecause, policy, deviceCount }: PlanSummary): PlanAction | undefined {
  if (staleBecause === undefined || (policy === "per-device" && deviceCount > 1)) return undefined;
  return { allowed: true, leadsTo: PlanState.stale, reason: `plan ${plan} is stale: ${staleBecause.join("; ")}` };
}
