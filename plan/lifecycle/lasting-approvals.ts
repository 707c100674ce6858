/** Approvals that are given to a change, and not only to its plan. */
import { commonWindow, hasExpired } from "../approval/approval-window.ts";
import type { Reason, ReasonCode } from "../review/reason.ts";
import { type ChangePlan, type PlanChain, isReplaced, isUndecided, planIn } from "./change.ts";

/** These end by themselves, so a change with a lasting approval waits for them. */
const PASSING: ReadonlySet<string> = new Set<ReasonCode>(["paused", "reserved", "no-space"]);
const CHANGED_DEVICE: ReadonlySet<string> = new Set<ReasonCode>(["running-changed", "changed-out-of-band"]);

export function passesByItself(code: string): boolean {
  return PASSING.has(code);
}

/** The device answered, but had changed since it was read. */
export function isChangedDevice(code = ""): boolean {
  return CHANGED_DEVICE.has(code);
}

/** Whether a device that got nothing for this reason may get the same change later. */
export function isReasonToTryLater(code: string): boolean {
  return code === "unreachable" || isChangedDevice(code) || passesByItself(code);
}

/** Whether every approver asked for it. */
export function areLasting(approvals: readonly { readonly carry?: true | undefined }[]): boolean {
  return approvals.length > 0 && approvals.every(({ carry }) => carry === true);
}

/** Whether Tenure may continue the change in another plan, as long as the approvals have not expired. */
export function mayBeCarried({ approvals, predatesLoss, facts }: ChangePlan): boolean {
  const hindrance = facts.superseded ?? facts.stopped ?? facts.cancelled ?? facts.interrupted;
  return areLasting(approvals) && predatesLoss !== true && hindrance === undefined;
}

/** When its approvals expired. Undefined while they are valid. */
export function expiryOf({ approvals }: ChangePlan, now: number): number | undefined {
  const window = commonWindow(approvals);
  return hasExpired(window, now) ? window.until : undefined;
}

/** Tenure made the plan, and is about to give it the approvals of the one before. */
export function awaitsCarriedApprovals(chain: PlanChain, plan: ChangePlan): boolean {
  const earlier = planIn(chain, plan.follows);
  if (plan.state !== "waiting" || plan.isAutomatic !== true || earlier === undefined) return false;
  if ((plan.facts.spoiled ?? plan.facts.interrupted) !== undefined) return false;
  // A plan that lacked approvals before goes on collecting them. That of a late device had all it needed.
  return plan.lateDevice !== undefined || missingApprovers(earlier, plan).length > 0;
}

export function missingApprovers(earlier: ChangePlan, plan: ChangePlan): readonly string[] {
  const given = new Set(plan.approvals.map(({ approver }) => approver));
  return earlier.approvals.map(({ approver }) => approver).filter((approver) => !given.has(approver));
}

/** The plan was stale when it started, and Tenure has yet to make the next. */
export function awaitsReplacement(chain: PlanChain, plan: ChangePlan): boolean {
  if (plan.state !== "stale" || plan.lateDevice !== undefined) return false;
  return mayBeCarried(plan) && plan.facts.overdue === undefined && !isReplaced(chain, plan);
}

/** Whether Tenure will replace an open plan that is stale for these reasons, so that nobody needs to refresh it. */
export function isPlannedAgain(plan: ChangePlan, staleness: readonly Reason[]): boolean {
  if (!isUndecided(plan) || !mayBeCarried(plan) || plan.facts.spoiled !== undefined) return false;
  if (plan.lateDevice === undefined) return true;
  return plan.isAutomatic === true && staleness.every(({ code }) => isReasonToTryLater(code));
}
