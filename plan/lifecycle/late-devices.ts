/** The devices that a per-device plan with lasting approvals did not reach, and whether each catches up by itself. */
import { commonWindow, conditionOf } from "../approval/approval-window.ts";
import { counted, namesText } from "../text/value-text.ts";
import {
  type Change,
  type ChangePlan,
  type Clock,
  type DeviceResult,
  type Remainder,
  type RemainingDevice,
  isOpen,
  latePlans,
  successorsOf,
} from "./change.ts";
import { awaitsCarriedApprovals, expiryOf, mayBeCarried } from "./lasting-approvals.ts";
import { DEFAULT_ZONE, timestampText } from "../text/time-text.ts";

const MAX_ATTEMPTS = 5;

export type CatchUp =
  /** Tenure plans for it when it answers. */
  | { readonly kind: "due" }
  /** Its plan runs, waits for its start, or is about to get the approvals. */
  | { readonly kind: "under-way"; readonly plan: ChangePlan }
  | { readonly kind: "needs-approval"; readonly plan: ChangePlan }
  | ({ readonly kind: "expired" | "blocked" } & Stop);

export interface Stop {
  readonly message: string;
  /** The command with which a person continues. */
  readonly remedy: string;
}

export interface LateDevice extends RemainingDevice {
  readonly catchUp: CatchUp;
}

/** Also after the approvals have expired, or the catch-up has stopped. Empty after a cancel or the end. */
export function lateDevices(change: Change, partial: ChangePlan, clock: Clock): readonly LateDevice[] {
  const remainder = change.remainders.get(partial.id);
  if (remainder === undefined || change.end !== undefined) return [];
  if (!mayBeCarried({ ...partial, predatesLoss: false })) return [];
  const attempts = attemptsByDevice(change, partial);
  const stop = catchUpStop(change, partial);
  const late = remainder.devices.filter(({ state }) => state === "late");
  return late.map((device) => {
    const own = { device, attempts: attempts.get(device.id) ?? [], stop };
    return { ...device, catchUp: catchUpOf(change, partial, own, clock) };
  });
}

/** Tenure plans for it when it answers. */
export function isDue({ catchUp }: LateDevice): boolean {
  return catchUp.kind === "due";
}

export function catchesUp({ catchUp }: LateDevice): boolean {
  return catchUp.kind === "due" || catchUp.kind === "under-way";
}

/** The plans of each late device, oldest first. */
export function attemptsByDevice(change: Change, partial: ChangePlan): ReadonlyMap<string, readonly ChangePlan[]> {
  const attempts = new Map<string, readonly ChangePlan[]>();
  for (const plan of latePlans(change, partial)) {
    const device = plan.lateDevice ?? "";
    attempts.set(device, [...(attempts.get(device) ?? []), plan]);
  }
  return attempts;
}

interface DeviceHistory {
  readonly device: RemainingDevice;
  readonly attempts: readonly ChangePlan[];
  readonly stop: Stop | undefined;
}

function catchUpOf(change: Change, partial: ChangePlan, history: DeviceHistory, { now, zone }: Clock): CatchUp {
  const { device, attempts, stop } = history;
  const last = attempts.at(-1);
  if (last?.state === "waiting" && !awaitsCarriedApprovals(change, last)) return { kind: "needs-approval", plan: last };
  const remedy = `tenure plan refresh ${(last ?? partial).id}`;
  if (last?.facts.interrupted !== undefined && last.state === "held")
    return { kind: "blocked", message: last.facts.interrupted, remedy };
  if (last !== undefined && (isOpen(last) || last.state === "applied")) return { kind: "under-way", plan: last };
  const expiry = expiryOf(partial, now);
  if (expiry !== undefined)
    return { kind: "expired", message: `the approval expired at ${timestampText(expiry, zone)}`, remedy };
  if (stop !== undefined) return { kind: "blocked", ...stop };
  if (device.refusal !== undefined) return { kind: "blocked", message: device.refusal, remedy };
  if (last === undefined || mayTryAgain(change, partial, attempts)) return { kind: "due" };
  return { kind: "blocked", message: `plan ${last.id} is ${last.state}`, remedy };
}

/** Whether a device may get another plan after these. False while one is open, and once a person has had to decide. */
export function mayTryAgain(change: Change, partial: ChangePlan, attempts: readonly ChangePlan[]): boolean {
  const last = attempts.at(-1);
  if (last === undefined) return true;
  if (isOpen(last) || last.state === "cancelled" || last.isAutomatic !== true) return false;
  if (attempts.length >= MAX_ATTEMPTS || hasOwnWindow(last)) return false;
  const results = change.remainders.get(partial.id)?.results.get(last.id) ?? [];
  return results.length > 0 && results.every(({ kind }) => kind === "late");
}

/** A further attempt would get the approvals of the partial plan, and so run outside the window that a person chose. */
function hasOwnWindow({ approvals }: ChangePlan): boolean {
  return approvals.some((each) => each.carriedFrom === undefined && conditionOf(each) !== undefined);
}

/** The plan that `tenure plan refresh` made for the remaining devices. A repeated CI job makes none. */
export function manualRefresh(change: Change, partial: ChangePlan): ChangePlan | undefined {
  return successorsOf(change, partial)
    .filter(({ isEnforcing }) => isEnforcing)
    .at(-1);
}

/** Why none of the late devices catches up by itself. */
export function catchUpStop(change: Change, partial: ChangePlan): Stop | undefined {
  const refresh = manualRefresh(change, partial);
  if (refresh !== undefined)
    return { message: `plan ${partial.id} was refreshed`, remedy: `tenure plan show ${refresh.id}` };
  const remedy = `tenure plan refresh ${partial.id}`;
  if (partial.predatesLoss === true) return { message: "it was approved before a restore or a loss of data", remedy };
  const remainder = change.remainders.get(partial.id);
  if (remainder === undefined) return undefined;
  const attempts = lastAttempts(change, partial, remainder);
  const missed = [partial, ...attempts].find(({ hasMissedWindow }) => hasMissedWindow);
  if (missed !== undefined)
    return { message: `plan ${missed.id} was not sent in its window`, remedy: `tenure plan refresh ${missed.id}` };
  const message = rolloutFailure(remainder, partial, attempts) ?? stateFailure(remainder);
  return message === undefined ? undefined : { message, remedy };
}

/** The newest plan of each device that still lacks the change. */
function lastAttempts(change: Change, partial: ChangePlan, { devices }: Remainder): readonly ChangePlan[] {
  const attempts = attemptsByDevice(change, partial);
  return devices.filter(({ state }) => state !== "has").flatMap(({ id }) => attempts.get(id)?.at(-1) ?? []);
}

/** Late devices count towards the failure limit when they fail, and not while they are down. */
function rolloutFailure(
  { rollout, results }: Remainder,
  partial: ChangePlan,
  attempts: readonly ChangePlan[],
): string | undefined {
  if (rollout === undefined) return undefined;
  const lacking = (results.get(partial.id) ?? []).filter(({ kind }) => kind !== "applied");
  const canaries = new Set(rollout.canary ? rollout.batches[0] : []);
  if (lacking.some(({ device }) => canaries.has(device))) return "a canary did not get the change";
  if (lacking.some(({ kind }) => kind === "not-started")) return "the rollout has stopped";
  const failedLater = attempts.filter(({ id }) => results.get(id)?.some(isFailure));
  const failures = lacking.filter(isFailure).length + failedLater.length;
  if (failures <= rollout.maxFailures) return undefined;
  return `the rollout stopped because ${counted(failures, "device")} failed`;
}

function isFailure({ kind }: DeviceResult): boolean {
  return kind !== "applied" && kind !== "late";
}

function stateFailure({ rollout, results }: Remainder): string | undefined {
  for (const [plan, own] of rollout === undefined ? [] : results) {
    const names = [...new Set(own.flatMap(({ lostState = [] }) => lostState))];
    if (names.length > 0)
      return `the rollout stopped because the state check of ${namesText(names)} failed after the wait (see plan ${plan})`;
  }
  return undefined;
}

/** `, until 2031-01-10 09:00:00Z`, or empty if the approvals never expire. */
export function untilText({ approvals }: ChangePlan, zone = DEFAULT_ZONE): string {
  const { until } = commonWindow(approvals);
  return until === undefined ? "" : `, until ${timestampText(until, zone)}`;
}
