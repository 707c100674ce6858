/** Whether the history of a change lets its approvals pass from one plan to the next. Their contents are compared elsewhere. */
import { type Change, type ChangePlan, type Clock, isOpen, isReplaced, successorsOf, isSucceededBy } from "./change.ts";
import { expiryOf, mayBeCarried } from "./lasting-approvals.ts";
import { attemptsByDevice, catchUpStop, lateDevices, mayTryAgain } from "./late-devices.ts";
import { timestampText } from "../text/time-text.ts";

export function whyNotCarried(change: Change, earlier: ChangePlan, plan: ChangePlan, clock: Clock): string | undefined {
  if (!isSucceededBy(earlier, plan) || !mayBeCarried(earlier)) return "that plan was ended";
  const expiry = expiryOf(earlier, clock.now);
  if (expiry !== undefined) return `they expired at ${timestampText(expiry, clock.zone)}`;
  const rivals = change.plans.filter((each) => each.follows === earlier.id && each.lateDevice === plan.lateDevice);
  if (rivals.some((each) => each.id !== plan.id && hasUsed(change, earlier, each))) return "another plan has used them";
  if (plan.lateDevice === undefined) {
    const isRefreshed = successorsOf(change, earlier).some(({ isAutomatic }) => isAutomatic !== true);
    return isRefreshed ? "a person has refreshed that plan" : undefined;
  }
  const isOwed = lateDevices(change, earlier, clock).some(({ id }) => id === plan.lateDevice);
  return isOwed ? catchUpStop(change, earlier)?.message : "the device no longer needs the change";
}

/** A late device may get another attempt after one that sent nothing. */
function hasUsed(change: Change, earlier: ChangePlan, plan: ChangePlan): boolean {
  if (!plan.approvals.some(({ carriedFrom }) => carriedFrom !== undefined)) return false;
  const results = change.remainders.get(earlier.id)?.results.get(plan.id) ?? [];
  return plan.lateDevice === undefined || isOpen(plan) || results.some(({ wasSent }) => wasSent);
}

/** An approved change has one successor at a time, for all its devices or for one that is late. */
export function hasSuccessor(change: Change, earlier: ChangePlan, lateDevice: string | undefined): boolean {
  if (lateDevice === undefined) return isReplaced(change, earlier);
  return !mayTryAgain(change, earlier, attemptsByDevice(change, earlier).get(lateDevice) ?? []);
}
