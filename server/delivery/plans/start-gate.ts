/** The one gate that every start of a plan passes, before anything is recorded or sent. */
import type { PlanView } from "../../../graph/reads.ts";
import { type TimedApproval, commonWindow, conditionOf } from "../../../plan/approval/approval-window.ts";
import { areLasting, passesByItself } from "../../../plan/lifecycle/lasting-approvals.ts";
import type { Reason } from "../../../plan/review/reason.ts";
import { startStoppedBy } from "./guards.ts";
import { approvalsOf } from "./lifecycle/read-change.ts";
import type { PendingStart, Trigger } from "./pending-change.ts";
import type { GoalContext } from "./staleness/changed-goals.ts";

export type StartVerdict = { readonly kind: "start" } | { readonly kind: "wait" | "refuse"; readonly reason: Reason };

export interface StartRequest {
  readonly trigger: Trigger;
  /** An approval that is about to be recorded. `isLast`: the plan needs no other. */
  readonly approval?: TimedApproval & { readonly carry?: true | undefined; readonly isLast: boolean };
  /** The ids of the devices of a retry. */
  readonly only?: readonly string[];
}

/** Every approval waits for a calendar. Only a lasting one waits for the other obstacles that end by themselves. */
export async function mayStart(context: GoalContext, view: PlanView, request: StartRequest): Promise<StartVerdict> {
  const start = await pendingStart(context, view, request);
  const reasons = await startStoppedBy(context, start);
  const isAwaited = ({ code }: Reason): boolean =>
    code === "outside-window" || (start.isLasting && passesByItself(code));
  const awaited = reasons.find(isAwaited);
  // A plan that waits for its window meets the passing obstacles of that time, and not those of now.
  const refusal = reasons.find((each) => !isAwaited(each) && !(awaited !== undefined && passesByItself(each.code)));
  if (refusal !== undefined) return { kind: "refuse", reason: refusal };
  return awaited === undefined ? { kind: "start" } : { kind: "wait", reason: awaited };
}

/** It follows "waiting for". */
export function obstacleText({ code, message }: Reason): string {
  const awaited =
    code === "paused" ? "the end of a pause" : code === "reserved" ? "the end of a procedure" : "disk space";
  return `${awaited} (${message})`;
}

async function pendingStart(
  { store }: GoalContext,
  view: PlanView,
  { trigger, approval, only }: StartRequest,
): Promise<PendingStart> {
  const approvals = [...(await approvalsOf(store, view.plan.plan)), ...(approval === undefined ? [] : [approval])];
  const window = commonWindow(approvals);
  const startsAtOnce = approval?.isLast === true && approvals.every(({ hold }) => hold === "start");
  return {
    view,
    trigger,
    window,
    only,
    condition: approval && conditionOf(approval),
    isLasting: areLasting(approvals),
    isDue: approval === undefined || startsAtOnce,
  };
}
