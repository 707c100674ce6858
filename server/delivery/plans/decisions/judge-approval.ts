/** Whether an approval would be accepted now, and what would be recorded. It writes nothing. */
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import {
  type TimedApproval,
  type WindowContext,
  type WindowRequest,
  commonWindow,
  timedApproval,
  windowRefusal,
} from "../../../../plan/approval/approval-window.ts";
import type { GivenApproval } from "../../../../plan/approval/approvals.ts";
import type { Reason } from "../../../../plan/review/reason.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { carriedApproval } from "../carry/carried-approval.ts";
import { approvalsOf } from "../lifecycle/read-change.ts";
import { mayStart } from "../start-gate.ts";
import { type Approver, checkApproval } from "./approval-rules.ts";
import { type Refusal, refusal } from "./refusal.ts";
import { insideWindow, timesOf } from "../../../../plan/approval/requested-window.ts";
import { readHeader } from "../../../base/stored/plan-document.ts";
import { defaultExpiry, whyNotLasting } from "./change-approval.ts";
import { approvedWindow } from "./approved-window.ts";

export interface ApprovalRequest extends Approver, WindowRequest {
  /** It does not last, whatever the policy allows. */
  readonly isExact?: boolean;
  /** Tenure passes it on from the plan that this one follows. */
  readonly isCarried?: boolean | undefined;
}

interface Terms extends TimedApproval {
  readonly carry: true | undefined;
  readonly carriedFrom: string | undefined;
}

export interface CountedApproval {
  readonly kind: "counts";
  readonly as: GivenApproval;
  readonly terms: Terms;
  /** The gate makes the plan wait. */
  readonly isDeferred: boolean;
  /** The plan's state afterwards, unless an approver has asked for a hold. */
  readonly leadsTo: PlanState;
}

/** `repeat`: this person's approval is recorded already. */
export type ApprovalJudgement = CountedApproval | Refusal | { readonly kind: "repeat"; readonly message: string };

export async function judgeApproval(
  context: ServerContext,
  view: PlanView,
  request: ApprovalRequest,
): Promise<ApprovalJudgement> {
  const earlier = await approvalsOf(context.store, view.plan.plan);
  const { timeZone: zone, approvalPolicy } = context;
  const times = { now: Date.now(), zone, earlier, expiresAfterMs: approvalPolicy.expiresAfterMs };
  const verdict = await checkApproval(context, view, request);
  if (verdict.kind === "refused") {
    const own = earlier.find(({ approver }) => approver === request.approver);
    if (own === undefined) return refusal(verdict.code, verdict.message);
    return narrowing(view, request, own, times) ?? { kind: "repeat", message: verdict.message };
  }

  const terms = await termsOf(context, view, request, times);
  if ("kind" in terms) return terms;

  const isLast = verdict.leadsTo === PlanState.applying;
  const start = await mayStart(context, view, { trigger: "approval", approval: { ...terms, isLast } });
  if (start.kind === "refuse") return refusal(start.reason.code, refusalText(start.reason));
  const isDeferred = start.kind === "wait";
  const leadsTo = isDeferred && isLast ? PlanState.held : verdict.leadsTo;
  return { kind: "counts", as: verdict.as, terms, isDeferred, leadsTo };
}

async function termsOf(
  context: ServerContext,
  view: PlanView,
  request: ApprovalRequest,
  times: WindowContext,
): Promise<Terms | Refusal> {
  if (request.isCarried === true) {
    const carried = await carriedApproval(context, view, request.approver);
    if (carried.kind === "refused") return refusal("not-carried", carried.message);
    return { ...carried.times, carry: true, carriedFrom: carried.from };
  }
  const window = await boundWindow(context, view, await withKeptWindow(context, view, request), times);
  if ("kind" in window) return window;
  const lasts = request.isExact !== true && (await whyNotLasting(context, view.plan)) === undefined;
  const timed = timedApproval(window, times);
  const asked = { ...window, isReview: request.credential?.kind === "review" };
  const until = window.until ?? (await defaultExpiry(context.store, view.plan, asked, commonWindow(times.earlier)));
  const expires = Math.min(timed.expires ?? Infinity, until);
  return { ...timed, expires, carry: lasts || undefined, carriedFrom: undefined };
}

/** An approval that states no time has the window that was approved for the plan before this one. */
async function withKeptWindow(
  { store }: ServerContext,
  { plan }: PlanView,
  request: ApprovalRequest,
): Promise<WindowRequest> {
  const statesTime = (request.at ?? request.until) !== undefined || request.hold === "hold";
  if (statesTime) return request;
  if ((await readHeader(store, plan.digest)).window !== undefined) return request;
  const kept = await approvedWindow(store, plan);
  return kept === undefined ? request : { hold: request.hold, ...timesOf(kept) };
}

/** The approver's times, limited to the window of the request. */
async function boundWindow(
  { store, timeZone: zone }: ServerContext,
  { plan: { plan, digest } }: PlanView,
  request: WindowRequest,
  times: WindowContext,
): Promise<WindowRequest | Refusal> {
  const { window } = await readHeader(store, digest);
  const bound = window === undefined ? request : insideWindow(request, window, { now: times.now, zone });
  if (typeof bound === "string") {
    const hasEnded = window !== undefined && timesOf(window).until <= times.now;
    const advice = hasEnded
      ? `To request the same time in the next week: tenure plan refresh ${plan}`
      : "Approve it without a time";
    return refusal("bad-window", `plan ${plan}: ${bound}. ${advice}`);
  }
  const problem = windowRefusal(request, times) ?? windowRefusal(bound, times);
  return problem === undefined ? bound : refusal("bad-window", problem);
}

/** A second approval by one person is not recorded, so a window that it adds would be lost silently. */
function narrowing(
  { plan: { plan } }: PlanView,
  request: ApprovalRequest,
  first: TimedApproval,
  times: WindowContext,
): Refusal | undefined {
  const again = timedApproval(request, times);
  const isNarrower = (again.at ?? 0) > (first.at ?? 0) || (again.expires ?? Infinity) < (first.expires ?? Infinity);
  if (request.isCarried === true || !isNarrower) return undefined;
  const message = `${request.approver} has already approved plan ${plan} for another time`;
  return refusal("bad-window", `${message}; to change that, run: tenure plan refresh ${plan}`);
}

/** A workflow's answer has no remedy. */
function refusalText({ code, message, remedy }: Reason): string {
  return code === "no-window" && remedy !== undefined ? `${message}. To continue: ${remedy}` : message;
}
