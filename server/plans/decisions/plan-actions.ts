/** What a caller can do with a plan now, and why not. Each request is still checked when it comes. */
import { planRoutes } from "../../../contract/api/plans/routes.ts";
import { planScopeRefusal } from "../../identity/scopes/scope-refusal.ts";
import type { PlanAction, PlanActions, PlanSummary } from "../../../contract/api/plans/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import { windowText } from "../../../plan/approval/approval-window.ts";
import { type Caller, hasScopedRole, isUser } from "../../identity/caller.ts";
import { supersededText } from "../../commits/superseded.ts";
import type { RequestContext } from "../../request-context.ts";
import { retryScope } from "../follow-ups/retry-scope.ts";
import { revertRefusal } from "../follow-ups/revert-plan.ts";
import { planLine } from "../plan-detail.ts";
import { isUndecided } from "../plan-views.ts";
import { planContents, planWindow, unlessPruned } from "../stored-plan.ts";
import { checkApproval } from "./approval-rules.ts";
import type { DecisionSource } from "../../../contract/decision-source.ts";
import { heldChangesOf } from "../holds/held-changes.ts";
import { switchesCredentials } from "../planning/next-credentials.ts";
import { startVerdict } from "../../calendars/calendar-guard.ts";
import { stepRefusal, whyNotContinue } from "../../procedures/continue-procedure.ts";

const ALLOWED: PlanAction = { allowed: true };

function refused({ code, message }: { readonly code: string; readonly message: string }): PlanAction {
  return { allowed: false, code, reason: message };
}

export async function planActions(
  context: RequestContext,
  view: PlanView,
  { caller, actor, credential }: DecisionSource & { readonly caller: Caller; readonly actor: string },
): Promise<PlanActions> {
  const { store } = context;
  const { state } = view;
  const line = await planLine(context, view);
  const wrongState = refused({ code: "wrong-state", message: `plan ${line.plan} is ${state}` });
  const when = (isPossible: boolean): PlanAction => (isPossible ? ALLOWED : wrongState);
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
  const continuing = (back?: true): Promise<PlanAction> =>
    withRole("continue", async () => {
      const refusal = await whyNotContinue(store, view, { actor, back });
      return refusal === undefined ? ALLOWED : refused(refusal);
    });
  return {
    ...(view.plan.isProcedure && { continue: await continuing(), back: await continuing(true) }),
    plan: line.plan,
    state,
    approve: await withRole("approve", async () => {
      const verdict = await checkApproval(context, view, { approver: actor, isUser: isUser(caller), credential });
      if (verdict.kind === "refused") return refused(verdict);
      const [held] = await heldChangesOf(context, view, "start");
      if (held !== undefined) return refused(held);
      const start = await startVerdict(store, view.plan);
      if (start.kind === "never") return refused(start.reason);
      const isDeferred = start.kind === "closed" && verdict.leadsTo === PlanState.applying;
      return staleRefusal(line) ?? { allowed: true, leadsTo: isDeferred ? PlanState.held : verdict.leadsTo };
    }),
    reject: await withRole("reject", () => when(isUndecided(view))),
    withdraw: await withRole("withdraw", () => when(isUndecided(view))),
    apply: await withRole("apply", async () => {
      if (state !== PlanState.held) return wrongState;
      const start = await startVerdict(store, view.plan);
      if (start.kind !== "open") return refused(start.reason);
      const window = await planWindow(store, line.plan);
      if ((window.at ?? 0) <= Date.now()) return staleRefusal(line) ?? ALLOWED;
      return refused({ code: "bad-window", message: `plan ${line.plan} is approved only ${windowText(window)}` });
    }),
    cancel: await withRole("cancel", () => when(state === PlanState.applying)),
    retry: await withRole("retry", async () => {
      const scope = await retryScope(store, view, []);
      return scope.kind === "refused" ? refused(scope) : ALLOWED;
    }),
    refresh: await withRole("refresh", async () => {
      const message = supersededText(store, view);
      if (message !== undefined) return refused({ code: "superseded", message });
      if (state === PlanState.applying || state === PlanState.applied) return wrongState;
      if (view.plan.step !== undefined) return refused(stepRefusal(view));
      return withCredentialsRight("refresh");
    }),
    revert: await withRole("revert", async () => {
      const refusal = await revertRefusal(store, view);
      return refusal === undefined ? withCredentialsRight("revert") : refused(refusal.body);
    }),
  };
}

type ActionName = Exclude<keyof PlanActions, "plan" | "state" | "back">;

async function hasNextCredentials({ store }: RequestContext, { plan }: PlanView): Promise<boolean> {
  if (plan.direction === "export") return false;
  const contents = await unlessPruned(planContents(store, plan));
  return contents !== undefined && switchesCredentials(contents.options);
}

/** A stale per-device plan can still apply to its other devices. */
function staleRefusal({ plan, staleBecause, policy, deviceCount }: PlanSummary): PlanAction | undefined {
  if (staleBecause === undefined || (policy === "per-device" && deviceCount > 1)) return undefined;
  return refused({ code: "stale", message: `plan ${plan} is stale: ${staleBecause.join("; ")}` });
}
