/** What Tenure has to do for a change now. The result of each action is in the journal, and so removes it from the list. */
import { commonWindow } from "../approval/approval-window.ts";
import { reasonsLine } from "../review/reason.ts";
import { namesText } from "../text/value-text.ts";
import {
  type Change,
  type ChangeEnd,
  type ChangePlan,
  type Clock,
  type Remainder,
  type Situation,
  earlierPlans,
  isOpen,
  isReplaced,
  isUndecided,
  latePlans,
  planIn,
  isSucceededBy,
} from "./change.ts";
import { areLasting, awaitsCarriedApprovals, awaitsReplacement, expiryOf, mayBeCarried } from "./lasting-approvals.ts";
import { type LateDevice, catchesUp, lateDevices, manualRefresh } from "./late-devices.ts";
import { awaitedTurn, dueComparisons, endOfBatchWait } from "./rollout-turns.ts";
import { timestampText } from "../text/time-text.ts";
import { reachedEnd } from "./status.ts";

/** These only write records, so the server performs them at once. */
export type Bookkeeping =
  | { readonly kind: "note"; readonly plan: string; readonly fact: NotedFact; readonly message: string }
  | { readonly kind: "withdraw"; readonly plan: string; readonly actor: string; readonly comment: string }
  | { readonly kind: "carry-approvals"; readonly plan: string }
  /** The plan `by` has brought the change of a partial plan to a device. */
  | { readonly kind: "record-caught-up"; readonly plan: string; readonly device: string; readonly by: string }
  | { readonly kind: "record-applied"; readonly plan: string }
  /** `plan` is the id of the change, which has so many `plans`. */
  | { readonly kind: "record-end"; readonly plan: string; readonly plans: number; readonly end: ChangeEnd };

export type NotedFact = "spoiled" | "overdue" | "stopped";

/** These contact devices, so the change's workflow performs and repeats them. */
export type DeviceWork =
  | { readonly kind: "replan"; readonly plan: string }
  | { readonly kind: "catch-up"; readonly plan: string; readonly device: string; readonly name: string }
  | { readonly kind: "compare-state"; readonly plan: string };

export type ChangeAction = Bookkeeping | DeviceWork;

/** A change whose plans are stale as soon as they are made must not keep its devices busy. */
const BURST = { plans: 5, ms: 10 * 60_000 };

export function nextActions(change: Change, situation: Situation): readonly ChangeAction[] {
  const actions = change.plans.flatMap((plan) => planActions(change, plan, situation));
  // A plan that is about to be recorded as applied needs no other record of its end.
  const end = actions.some(({ kind }) => kind.startsWith("record-")) ? undefined : reachedEnd(change);
  return end === undefined ? actions : [{ kind: "record-end", plan: change.id, plans: change.plans.length, end }];
}

function planActions(change: Change, plan: ChangePlan, situation: Situation): readonly ChangeAction[] {
  if (isUndecided(plan) && change.end !== undefined)
    return [{ kind: "withdraw", plan: plan.id, actor: plan.author, comment: `its change is ${change.end.status}` }];
  if (isUndecided(plan)) return [...takeOver(change, plan, situation), ...replaceOpen(change, plan, situation)];
  if (plan.state === "stale") return change.end === undefined ? replaceEnded(change, plan, situation) : [];
  return plan.state === "partial" ? catchUp(change, plan, situation) : [];
}

export function isDeviceWork(action: ChangeAction): action is DeviceWork {
  return action.kind === "replan" || action.kind === "catch-up" || action.kind === "compare-state";
}

/** The next time at which the actions or the status may change without a new record. */
export function nextDeadline(change: Change, { now }: Situation): number | undefined {
  const times = change.plans.flatMap((plan) => {
    const remainder = change.remainders.get(plan.id);
    if (remainder !== undefined) return [commonWindow(plan.approvals).until, endOfBatchWait(remainder)];
    if (awaitsReplacement(change, plan)) return [commonWindow(plan.approvals).until];
    return isUndecided(plan) ? [endOfBurst(change, plan)] : [];
  });
  const retries = change.atRisk?.map(({ retriedUntil }) => retriedUntil) ?? [];
  const ahead = [...times, ...retries].filter((time): time is number => time !== undefined && time > now);
  return ahead.length === 0 ? undefined : Math.min(...ahead);
}

/** The ids of the devices that must get this change before they get a later one. */
export function awaitedDevices(change: Change, now: number): readonly string[] {
  const late = change.plans.flatMap((plan) => lateDevices(change, plan, { now }));
  return late.filter(catchesUp).map(({ id }) => id);
}

function note(plan: ChangePlan, fact: NotedFact, message: string): readonly Bookkeeping[] {
  return plan.facts[fact] === undefined ? [{ kind: "note", plan: plan.id, fact, message }] : [];
}

/** A plan that Tenure made gets the approvals of the one before, once that has ended. */
function takeOver(change: Change, plan: ChangePlan, { now }: Situation): readonly Bookkeeping[] {
  const earlier = planIn(change, plan.follows);
  if (earlier === undefined || isOpen(earlier) || plan.isAutomatic !== true) return [];
  const { cancelled } = earlier.facts;
  if (cancelled !== undefined) return [{ kind: "withdraw", plan: plan.id, actor: plan.author, comment: cancelled }];
  if (!awaitsCarriedApprovals(change, plan)) return [];
  if (plan.approvals.length === 0 && !isSucceededBy(earlier, plan))
    return [{ kind: "withdraw", plan: plan.id, actor: plan.author, comment: `plan ${earlier.id} is ${earlier.state}` }];
  return awaitedTurn(change, earlier, plan, { now }) === undefined ? [{ kind: "carry-approvals", plan: plan.id }] : [];
}

/** For a plan that has not started. */
function replaceOpen(change: Change, plan: ChangePlan, { now, staleness }: Situation): readonly ChangeAction[] {
  const reasons = staleness?.get(plan.id) ?? [];
  if (reasons.length === 0 || plan.approvals.length === 0) return [];
  if (plan.facts.superseded !== undefined || isReplaced(change, plan)) return [];
  if (!mayBeCarried(plan)) return note(plan, "spoiled", reasonsLine(reasons));
  // The plan of a late device ends at its start, and the device gets another.
  if (plan.lateDevice !== undefined || (endOfBurst(change, plan) ?? now) > now) return [];
  return [{ kind: "replan", plan: plan.id }];
}

/** For a plan that was stale when it started. */
function replaceEnded(change: Change, plan: ChangePlan, { now, zone }: Situation): readonly ChangeAction[] {
  const { cancelled, superseded, overdue } = plan.facts;
  if (plan.lateDevice !== undefined || plan.approvals.length === 0 || isReplaced(change, plan)) return [];
  if ((cancelled ?? superseded ?? overdue) !== undefined) return [];
  if (!mayBeCarried(plan)) return note(plan, "spoiled", plan.reason ?? "it was out of date when it started");
  const expiry = expiryOf(plan, now);
  if (expiry !== undefined)
    return note(plan, "overdue", `its approval expired at ${timestampText(expiry, zone)}; nothing was sent`);
  const before = recentlyReplaced(change, plan);
  if (before.length === BURST.plans && before.every(({ state }) => state === "stale"))
    return giveUp(plan, "each new plan was out of date when it started");
  return [{ kind: "replan", plan: plan.id }];
}

/** The notes for a stale plan that cannot be planned again. */
export function giveUp(plan: ChangePlan, reason: string): readonly Bookkeeping[] {
  const message = `it is out of date, and cannot be planned again: ${reason}`;
  return [...note(plan, "spoiled", message), ...note(plan, "stopped", message)];
}

/** The last few plans that Tenure replaced on the way to this one, newest first. */
function recentlyReplaced(change: Change, plan: ChangePlan): readonly ChangePlan[] {
  const line = [plan, ...earlierPlans(change, plan)];
  const requested = line.findIndex(({ isAutomatic }) => isAutomatic !== true);
  return line.slice(1, requested === -1 ? undefined : requested + 1).slice(0, BURST.plans);
}

function endOfBurst(change: Change, plan: ChangePlan): number | undefined {
  const oldest = recentlyReplaced(change, plan)[BURST.plans - 1];
  return oldest && oldest.opened + BURST.ms;
}

function catchUp(change: Change, partial: ChangePlan, { now, zone, obstacles }: Situation): readonly ChangeAction[] {
  const remainder = change.remainders.get(partial.id);
  if (remainder === undefined || !areLasting(partial.approvals)) return [];
  const plans = latePlans(change, partial);
  const late = lateDevices(change, partial, { now, zone });
  const due = late.filter(({ id, catchUp: { kind } }) => kind === "due" && obstacles?.has(id) !== true);
  const hasNext = late.some(catchesUp) || plans.some(isUndecided);
  const comparisons = hasNext ? dueComparisons(remainder, now) : [];
  return [
    ...recordResults(partial, plans, remainder),
    ...withdrawReplaced(manualRefresh(change, partial), plans),
    ...noteOverdue(partial, late, { now, zone }),
    ...comparisons.map((plan): DeviceWork => ({ kind: "compare-state", plan })),
    ...due.map(({ id, name }): DeviceWork => ({ kind: "catch-up", plan: partial.id, device: id, name })),
  ];
}

/** The partial plan is applied once its last device is. */
function recordResults(partial: ChangePlan, late: readonly ChangePlan[], { results }: Remainder): Bookkeeping[] {
  const lacking = (results.get(partial.id) ?? []).filter(({ kind }) => kind !== "applied");
  if (lacking.length === 0)
    return late.length === 0 || late.some(isOpen) ? [] : [{ kind: "record-applied", plan: partial.id }];
  const devices = new Set<string | undefined>(lacking.map(({ device }) => device));
  const applied = late.filter(({ state, lateDevice }) => state === "applied" && devices.has(lateDevice));
  return applied.map(({ id, lateDevice = "" }) => ({
    kind: "record-caught-up",
    plan: partial.id,
    device: lateDevice,
    by: id,
  }));
}

/** A refresh replaces the plans of late devices, as it replaces any open plan. */
function withdrawReplaced(refresh: ChangePlan | undefined, late: readonly ChangePlan[]): Bookkeeping[] {
  if (refresh === undefined) return [];
  const comment = `replaced by plan ${refresh.id}`;
  const open = late.filter((plan) => isUndecided(plan) && plan.isAutomatic);
  return open.map(({ id }) => ({ kind: "withdraw", plan: id, actor: refresh.author, comment }));
}

function noteOverdue(partial: ChangePlan, late: readonly LateDevice[], { now, zone }: Clock): readonly Bookkeeping[] {
  const expiry = expiryOf(partial, now);
  const isRunning = ({ catchUp: own }: LateDevice): boolean => own.kind === "under-way" && !isUndecided(own.plan);
  if (expiry === undefined || late.length === 0 || late.some(isRunning)) return [];
  const names = namesText(late.map(({ name }) => name));
  return note(partial, "overdue", `its approval expired at ${timestampText(expiry, zone)}, before it reached ${names}`);
}
