/** Whether a decision about a plan would be accepted now. It writes nothing. */
import { FINAL_PLAN_STATES, PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { windowText } from "../../../../plan/approval/approval-window.ts";
import { currentPlan, isUndecided, planIn } from "../../../../plan/lifecycle/change.ts";
import { awaitsReplacement } from "../../../../plan/lifecycle/lasting-approvals.ts";
import { lateDevices } from "../../../../plan/lifecycle/late-devices.ts";
import { statusOf } from "../../../../plan/lifecycle/status.ts";
import { isEndedByLoss } from "../../losses/lost-plans.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { readChange } from "../lifecycle/read-change.ts";
import { mayStart } from "../start-gate.ts";
import { planWindow } from "../../../base/stored/stored-plan.ts";
import { type Refusal, refusal } from "./refusal.ts";

export type DecisionName = "approve" | "reject" | "withdraw" | "apply" | "cancel";

/** `send`: the plan's workflow takes it. `give-up`: the plan has ended, and the decision ends its change too. */
export type DecisionJudgement = { readonly kind: "send" | "give-up" } | Refusal;

/** An approval is judged further when its workflow records it. */
export async function judgeDecision(
  context: ServerContext,
  view: PlanView,
  name: DecisionName,
): Promise<DecisionJudgement> {
  const { state } = view;
  if (await mayGiveUp(context.store, view, name)) return { kind: "give-up" };
  if (FINAL_PLAN_STATES.has(state))
    return refusal(state === PlanState.stale ? "stale" : "wrong-state", stateText(view));
  if (name === "apply") return judgeApply(context, view);
  const isPossible = name === "approve" || name === "cancel" || isUndecided(view);
  return isPossible ? { kind: "send" } : refusal("wrong-state", stateText(view));
}

function stateText({ plan, state }: PlanView): string {
  return `plan ${plan.plan} is ${state}`;
}

async function judgeApply(context: ServerContext, view: PlanView): Promise<DecisionJudgement> {
  const { plan } = view.plan;
  if (view.state !== PlanState.held) return refusal("wrong-state", stateText(view));
  const start = await mayStart(context, view, { trigger: "apply" });
  if (start.kind !== "start") return refusal(start.reason.code, start.reason.message, start.reason.remedy);
  const window = await planWindow(context.store, plan);
  if ((window.at ?? 0) <= Date.now()) return { kind: "send" };
  return refusal("bad-window", `plan ${plan} is approved only ${windowText(window, context.timeZone)}`);
}

/** A cancel stops a change that Tenure would continue, and dismisses one that needs attention. */
async function mayGiveUp(store: GraphStore, view: PlanView, name: DecisionName): Promise<boolean> {
  if (name !== "cancel") return false;
  // Scripts end the open plans after a restore, which the server does itself.
  if (await isEndedByLoss(store, view.plan.plan)) return true;
  if (!FINAL_PLAN_STATES.has(view.state) || view.state === PlanState.applied || view.plan.step !== undefined)
    return false;
  const change = await readChange(store, view);
  const plan = planIn(change, view.plan.plan);
  if (plan === undefined) return false;
  const now = Date.now();
  if (awaitsReplacement(change, plan) || lateDevices(change, plan, { now }).length > 0) return true;
  return currentPlan(change) === plan && statusOf(change, { now }).status === "needs-attention";
}
