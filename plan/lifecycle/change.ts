/**
 * A change is what a person asked for and another approved. Its plans are the attempts to carry it out:
 *
 *     p-1  first         withdrawn   it became stale while it waited for Saturday
 *     p-2  replacement   partial     it got the approvals of p-1, and r2 was down
 *     p-3  late (r2)     applying    it got the approvals of p-2
 *
 * Each plan names its change in the journal. Times are epoch milliseconds.
 */
import type { TimedApproval } from "../approval/approval-window.ts";
import type { Reason } from "../review/reason.ts";
import type { Rollout } from "../rollout/rollout.ts";

export type OpenState = "planning" | "waiting" | "held" | "applying";
export type DeclinedState = "rejected" | "withdrawn" | "cancelled";
export type FailedState = "partial" | "aborted" | "stale" | "expired" | "failed";

export interface ChangeApproval extends TimedApproval {
  readonly approver: string;
  /** It was given to the change, and not only to this plan. */
  readonly carry?: true | undefined;
  readonly carriedFrom?: string | undefined;
}

/** What is known of a plan besides its state. Each is a message for people. */
export interface PlanFacts {
  /** It cannot be applied as it was approved. */
  readonly spoiled?: string | undefined;
  /** Its approval expired before each device had it. */
  readonly overdue?: string | undefined;
  /** Tenure does not plan it again. */
  readonly stopped?: string | undefined;
  /** A person has given it up. A retry removes this. */
  readonly cancelled?: string | undefined;
  /** Its workflow or stored data was lost. */
  readonly interrupted?: string | undefined;
  /** A later commit has replaced it. */
  readonly superseded?: string | undefined;
  /** An applied plan has reverted it. */
  readonly reverted?: string | undefined;
  /** Desired state has dropped a part that a device lacks: a resource that waited, or a write that was lost. */
  readonly writeDropped?: string | undefined;
}

export interface ChangePlan {
  readonly id: string;
  /** The plan that it replaces or completes. */
  readonly follows?: string | undefined;
  readonly author: string;
  /** Tenure made it, so that it gets the approvals of the plan that it follows. */
  readonly isAutomatic?: true | undefined;
  /** The id of the one device to which it brings a change that desired state already has. */
  readonly lateDevice?: string | undefined;
  /** It enforces desired state. That is how a person completes a partial plan. */
  readonly isEnforcing?: boolean;
  readonly state: OpenState | DeclinedState | FailedState | "applied";
  readonly opened: number;
  /** The number of the journal record of its state. */
  readonly changed: number;
  /** Who put it in its state. */
  readonly actor?: string | undefined;
  readonly reason?: string | undefined;
  /** A calendar ended it, or kept it from a device. */
  readonly hasMissedWindow?: boolean;
  /** The plan whose creation withdrew it. */
  readonly replacedBy?: string | undefined;
  readonly approvals: readonly ChangeApproval[];
  /** It was approved before a restore or a loss of data. The decision that stopped it may be among the lost records. */
  readonly predatesLoss?: boolean;
  readonly facts: PlanFacts;
}

/** The plans of a change, without what they did on each device. */
export interface PlanChain {
  /** The id of its first plan that is still stored. */
  readonly id: string;
  /** Oldest first. */
  readonly plans: readonly [ChangePlan, ...ChangePlan[]];
  /** Recorded once a partial plan has no device left. Any other end is the state of a plan. */
  readonly end?: ChangeEnd | undefined;
}

export interface ChangeEnd {
  readonly status: "applied" | "cancelled";
  readonly reason?: string | undefined;
}

export interface Change extends PlanChain {
  /** By the id of a partial plan. It lacks those of which the journal cannot tell what is left to do. */
  readonly remainders: ReadonlyMap<string, Remainder>;
  readonly atRisk?: readonly WriteAtRisk[];
}

/** A device has applied a plan, and may not keep the change, or lacks a part of it. */
export interface WriteAtRisk {
  /** The device has rolled back since its confirm, or lost the change before a save. */
  readonly isLost?: true;
  readonly plan: string;
  /** Its id. */
  readonly device: string;
  readonly name: string;
  readonly message: string;
  /** A resource waits for other configuration, for as long as that takes. */
  readonly waits?: true;
  /** Absent: only a person can end the risk. */
  readonly retriedUntil?: number | undefined;
}

/** What a partial plan has left to do. */
export interface Remainder {
  /** The devices that did not apply it. */
  readonly devices: readonly RemainingDevice[];
  /** The batches hold device ids. */
  readonly rollout?: Pick<Rollout, "batches" | "canary" | "maxFailures" | "waitSeconds"> | undefined;
  /** By plan id, for the partial plan and those of its late devices. */
  readonly results: ReadonlyMap<string, readonly DeviceResult[]>;
}

export interface RemainingDevice {
  readonly id: string;
  readonly name: string;
  /**
   * `late`: nothing was sent, and the change is not at fault. `has`: it got the change in another way.
   * `dropped`: it was removed, or desired state no longer asks for the change.
   */
  readonly state: "late" | "failed" | "has" | "dropped";
  /** Why Tenure cannot plan the change for it. */
  readonly refusal?: string | undefined;
}

export interface DeviceResult {
  readonly device: string;
  readonly kind: "applied" | "late" | "not-started" | "failed";
  readonly wasSent?: boolean;
  readonly time: number;
  /** Of a rollout: the comparison of state after the batch wait. */
  readonly secondComparison?: "due" | "done" | undefined;
  /** The names of the devices that failed that comparison since the partial plan ended. */
  readonly lostState?: readonly string[];
}

export interface Clock {
  readonly now: number;
  /** For the times in messages. Left out: UTC. */
  readonly zone?: string | undefined;
}

/** What holds now, and is not in the records of the change. */
export interface Situation extends Clock {
  /** By the id of a plan that has not started. */
  readonly staleness?: ReadonlyMap<string, readonly Reason[]>;
  /** Of a running procedure that waits for a person. */
  readonly halt?: { readonly needs: "approval" | "attention"; readonly message: string } | undefined;
  /** By id, what a late device waits for besides its own answer: an earlier change, a pause or a reservation. */
  readonly obstacles?: ReadonlyMap<string, string>;
  /** Why the approvals of the current plan no longer let its late devices catch up. */
  readonly shortfall?: string | undefined;
  /** Why the current plan, which has not started, can never start in its window. */
  readonly lostWindow?: string | undefined;
}

export function isUndecided({ state }: Pick<ChangePlan, "state">): boolean {
  return state === "waiting" || state === "held";
}

export function isOpen(plan: Pick<ChangePlan, "state">): boolean {
  return isUndecided(plan) || plan.state === "planning" || plan.state === "applying";
}

export function isApproved({ plans }: PlanChain): boolean {
  return plans.some(({ approvals }) => approvals.length > 0);
}

export function planIn({ plans }: PlanChain, id: string | undefined): ChangePlan | undefined {
  return plans.find((each) => each.id === id);
}

export type PlanRole = "first" | "refresh" | "replacement" | "late";

export function roleOf({ follows, isAutomatic, lateDevice }: ChangePlan): PlanRole {
  if (lateDevice !== undefined) return "late";
  if (follows === undefined) return "first";
  return isAutomatic ? "replacement" : "refresh";
}

/** The plans that were made in its place, for the same devices. Oldest first. */
export function successorsOf({ plans }: PlanChain, plan: ChangePlan): readonly ChangePlan[] {
  return plans.filter(({ follows, lateDevice }) => follows === plan.id && lateDevice === plan.lateDevice);
}

/** Its successors, their successors and so on. Oldest first. */
export function laterPlans(chain: PlanChain, plan: ChangePlan): readonly ChangePlan[] {
  return descendants(chain, plan, ({ lateDevice }) => lateDevice === plan.lateDevice);
}

/** The plans that it replaces, newest first. */
export function earlierPlans(chain: PlanChain, plan: ChangePlan): readonly ChangePlan[] {
  const earlier = planIn(chain, plan.follows);
  return earlier === undefined ? [] : [earlier, ...earlierPlans(chain, earlier)];
}

/** The plans that bring its change to single devices, oldest first. */
export function latePlans(chain: PlanChain, partial: ChangePlan): readonly ChangePlan[] {
  return descendants(chain, partial, ({ lateDevice }) => lateDevice !== undefined);
}

function descendants(
  { plans }: PlanChain,
  root: ChangePlan,
  counts: (plan: ChangePlan) => boolean,
): readonly ChangePlan[] {
  const reached = new Set<string | undefined>([root.id]);
  const found: ChangePlan[] = [];
  for (const plan of plans) {
    if (!reached.has(plan.follows) || !counts(plan)) continue;
    reached.add(plan.id);
    found.push(plan);
  }
  return found;
}

/** A refresh withdraws its predecessor by a signal, so both are open for a moment. */
export function isReplaced(chain: PlanChain, plan: ChangePlan): boolean {
  return successorsOf(chain, plan).length > 0;
}

/** False if a person ended the earlier plan, or it ran after all. */
export function isSucceededBy(earlier: ChangePlan, plan: ChangePlan): boolean {
  if (plan.lateDevice !== undefined) return earlier.state === "partial";
  return earlier.state === "stale" || (earlier.state === "withdrawn" && earlier.replacedBy === plan.id);
}

/**
 * The plan that stands for the change. An older one can: a failed plan may be retried after its refresh, and a later
 * plan without operations does not complete a partial one.
 */
export function currentPlan(change: Change): ChangePlan {
  const newestFirst = change.plans.filter((plan) => mayStandFor(change, plan)).sort((a, b) => b.changed - a.changed);
  const [newest = change.plans[0]] = newestFirst;
  const partial = newestFirst.filter(({ state }) => state === "partial");
  const applied = newestFirst.find(({ state }) => state === "applied");
  const incomplete = partial.find(({ id }) => change.remainders.get(id)?.devices.some(isLacking));
  return (
    newestFirst.find(({ state }) => state === "applying") ??
    (applied && (incomplete ?? applied)) ??
    newestFirst.find(isUndecided) ??
    // Declining a refresh does not undo what a partial plan has sent.
    (isDeclined(newest) ? partial[0] : undefined) ??
    newest
  );
}

export function isLacking({ state }: RemainingDevice): boolean {
  return state === "late" || state === "failed";
}

function mayStandFor(chain: PlanChain, plan: ChangePlan): boolean {
  if (plan.lateDevice !== undefined) return false;
  if (isUndecided(plan)) return !isReplaced(chain, plan);
  if (plan.state !== "withdrawn") return true;
  const earlier = plan.isAutomatic ? planIn(chain, plan.follows) : undefined;
  // Tenure withdraws a replacement if the earlier plan has run, or has been ended, in the meantime.
  const wasNeedless = earlier !== undefined && (!isSucceededBy(earlier, plan) || earlier.facts.cancelled !== undefined);
  return !wasNeedless && !(plan.replacedBy !== undefined && isReplaced(chain, plan));
}

function isDeclined({ state }: ChangePlan): boolean {
  return state === "rejected" || state === "withdrawn" || state === "cancelled";
}
