/** The one answer to "what has become of this change?". docs/development/life-cycle.md has the table. */
import { compareNatural } from "../../model/natural-order.ts";
import { commonWindow } from "../approval/approval-window.ts";
import { reasonsLine } from "../review/reason.ts";
import { namesText } from "../text/value-text.ts";
import {
  type Change,
  type ChangeEnd,
  type ChangePlan,
  type Remainder,
  type Situation,
  type WriteAtRisk,
  currentPlan,
  isOpen,
  isLacking,
} from "./change.ts";
import { awaitsCarriedApprovals, awaitsReplacement, expiryOf, mayBeCarried, areLasting } from "./lasting-approvals.ts";
import { type LateDevice, catchesUp, lateDevices, untilText } from "./late-devices.ts";
import { DEFAULT_ZONE, appointmentText, timestampText } from "../text/time-text.ts";

export const CHANGE_STATUSES = [
  "needs-approval",
  "scheduled",
  "applying",
  "pending",
  "needs-attention",
  "applied",
  "cancelled",
] as const;
export type StatusName = (typeof CHANGE_STATUSES)[number];

export interface ChangeStatus {
  readonly status: StatusName;
  /** For people. Undefined if there is no more to say than the current plan's state. */
  readonly reason?: string | undefined;
}

/** `applied` means sent and saved. */
export function statusOf(change: Change, situation: Situation): ChangeStatus {
  const sent = statusOfSending(change, situation);
  const { atRisk = [] } = change;
  const [dropped] = change.plans.flatMap(({ facts }) => facts.writeDropped ?? []);
  if (dropped !== undefined && atRisk.length === 0 && sent.status === "applied")
    return { status: "cancelled", reason: dropped };
  if (atRisk.length === 0 || (sent.status !== "applied" && sent.status !== "pending")) return sent;
  const stuck = atRisk.filter(({ waits, retriedUntil = 0 }) => waits !== true && retriedUntil <= situation.now);
  if (stuck.length > 0) return needsAttention(risksText(stuck));
  return sent.status === "pending" ? sent : { status: "pending", reason: risksText(atRisk) };
}

/** The message of one device, and the names of the others. */
export function risksText(writes: readonly WriteAtRisk[]): string {
  const [first, ...rest] = [...writes].sort((a, b) => compareNatural(a.name, b.name));
  const others = new Set(rest.map(({ name }) => name).filter((name) => name !== first?.name));
  const text = `${first?.name ?? ""}: ${first?.message ?? ""}`;
  return others.size === 0 ? text : `${text} (see also ${namesText([...others])})`;
}

function statusOfSending(change: Change, situation: Situation): ChangeStatus {
  if (change.end !== undefined) return { status: change.end.status, reason: change.end.reason };
  const plan = currentPlan(change);
  const { interrupted } = plan.facts;
  if (plan.state === "applied") return { status: "applied" };
  if (plan.state === "applying") return runningStatus(situation);
  const givenUp = whyGivenUp(plan);
  if (givenUp !== undefined) return { status: "cancelled", reason: givenUp };
  if (interrupted !== undefined) return needsAttention(interrupted);
  switch (plan.state) {
    case "planning":
    case "waiting":
    case "held":
      return statusBeforeStart(change, plan, situation);
    case "stale":
      return awaitsReplacement(change, plan) ? replanning(plan, situation) : needsAttention(failureOf(plan));
    case "partial":
      return partialStatus(change, plan, situation);
    case "aborted":
    case "expired":
    case "failed":
      return needsAttention(failureOf(plan));
    case "rejected":
    case "withdrawn":
    case "cancelled":
      return { status: "cancelled", reason: decisionText(plan) };
  }
}

export function whyGivenUp({ facts }: ChangePlan): string | undefined {
  return facts.cancelled ?? facts.reverted ?? facts.superseded;
}

/** The end to record. What a partial plan has left to do follows from desired state, so it would not stay the same. */
export function reachedEnd(change: Change): ChangeEnd | undefined {
  if (change.end !== undefined || change.remainders.size === 0) return undefined;
  if (change.plans.some(({ state }) => state === "applying")) return undefined;
  const plan = currentPlan(change);
  if (plan.state === "applied") return { status: "applied" };
  const remainder = change.remainders.get(plan.id);
  if (remainder === undefined || remainder.devices.some(isLacking)) return undefined;
  return (whyGivenUp(plan) ?? plan.facts.interrupted) === undefined ? settledStatus(remainder) : undefined;
}

function needsAttention(reason: string): ChangeStatus {
  return { status: "needs-attention", reason };
}

function runningStatus({ halt }: Situation): ChangeStatus {
  if (halt === undefined) return { status: "applying" };
  return { status: halt.needs === "approval" ? "needs-approval" : "needs-attention", reason: halt.message };
}

function statusBeforeStart(change: Change, plan: ChangePlan, situation: Situation): ChangeStatus {
  if (awaitsCarriedApprovals(change, plan)) return { status: "scheduled" };
  const staleness = situation.staleness?.get(plan.id) ?? [];
  if (staleness.length > 0 && plan.approvals.length > 0) {
    if (mayBeCarried(plan) && plan.state === "held") return replanning(plan, situation);
    if (!mayBeCarried(plan))
      return needsAttention(plan.facts.stopped ?? `it is out of date: ${reasonsLine(staleness)}`);
  }
  if (situation.lostWindow !== undefined) return needsAttention(situation.lostWindow);
  if (plan.state === "held") return { status: "scheduled", reason: startText(plan, situation) };
  return { status: "needs-approval", reason: plan.isAutomatic ? plan.facts.spoiled : undefined };
}

function startText({ id, approvals }: ChangePlan, { now, zone = DEFAULT_ZONE }: Situation): string {
  const { start, at = now } = commonWindow(approvals);
  if (start === "manual") return `until somebody runs: tenure plan apply ${id}`;
  return at > now ? `for ${appointmentText(at, zone)}` : "until its devices may be changed";
}

/** The plan is stale, and its approvals last. */
function replanning(plan: ChangePlan, { now, zone = DEFAULT_ZONE }: Situation): ChangeStatus {
  const expiry = expiryOf(plan, now);
  if (expiry !== undefined)
    return needsAttention(`its approval expired at ${timestampText(expiry, zone)}; nothing was sent`);
  if (plan.facts.spoiled !== undefined) return { status: "pending", reason: plan.facts.spoiled };
  return { status: "scheduled", reason: "it is out of date, and Tenure is planning it again" };
}

function partialStatus(change: Change, plan: ChangePlan, situation: Situation): ChangeStatus {
  const { now, zone, obstacles, shortfall } = situation;
  const remainder = change.remainders.get(plan.id);
  if (remainder === undefined) return needsAttention(failureOf(plan));
  const late = lateDevices(change, plan, { now, zone });
  const lateIds = new Set(late.map(({ id }) => id));
  const lacking = remainder.devices.filter(isLacking);
  if (lacking.some(({ id }) => !lateIds.has(id))) return needsAttention(failureOf(plan));
  const halted = late.find((device) => !catchesUp(device));
  if (halted !== undefined) return haltedStatus(halted);
  if (late.length === 0) return settledStatus(remainder);
  if (shortfall !== undefined)
    return { status: "needs-approval", reason: `for ${namesText(namesOf(late))}: ${shortfall}` };
  const [obstacle] = late.flatMap(({ id }) => obstacles?.get(id) ?? []);
  const reason = `on ${namesText(namesOf(late))}${untilText(plan, zone)}`;
  return { status: "pending", reason: obstacle === undefined ? reason : `${reason}: ${obstacle}` };
}

function haltedStatus({ name, catchUp }: LateDevice): ChangeStatus {
  if (catchUp.kind === "needs-approval")
    return { status: "needs-approval", reason: `for ${name}. Run: tenure plan show ${catchUp.plan.id}` };
  return needsAttention("remedy" in catchUp ? `${name}: ${catchUp.message}. Run: ${catchUp.remedy}` : name);
}

/** No device waits for the change any more. It is applied only if each of them has it. */
function settledStatus({ devices }: Remainder): ChangeEnd {
  const dropped = devices.filter(({ state }) => state === "dropped");
  if (dropped.length === 0) return { status: "applied" };
  return { status: "cancelled", reason: `it is no longer needed on ${namesText(namesOf(dropped))}` };
}

function namesOf(devices: Remainder["devices"]): readonly string[] {
  return devices.map(({ name }) => name).sort(compareNatural);
}

function failureOf({ state, reason, facts, approvals }: ChangePlan): string {
  const end = reason === undefined ? state : `${state}: ${reason}`;
  // Otherwise Tenure would have continued.
  const stop = areLasting(approvals) && (state === "stale" || state === "partial") ? facts.stopped : undefined;
  return facts.overdue ?? (stop === undefined ? end : `${stop} (${end})`);
}

function decisionText({ state, actor, reason, facts }: ChangePlan): string {
  if (actor === undefined) return facts.stopped ?? reason ?? state;
  return `${state} by ${actor}${reason === undefined ? "" : `: ${reason}`}`;
}

/** Whether a plan of the change may still run without being started again. */
export function hasOpenPlan({ plans }: Change): boolean {
  return plans.some((plan) => isOpen(plan) && plan.facts.interrupted === undefined);
}
