/** The words for a change's status and for its approval. */
import type { PlanAction, PlanDetail, PlanSummary } from "../../../contract/api/plans/views.ts";
import type { PlanState } from "../../../contract/plan-state.ts";
import type { StatusName } from "../../../plan/lifecycle/status.ts";
import { upcomingText } from "../../../plan/text/time-text.ts";

export interface Clock {
  readonly now: number;
  readonly zone: string;
}

/** The server can know that a waiting plan is stale before anybody tries to apply it. */
export function shownState({ state, staleBecause, isPlannedAgain }: PlanSummary): PlanState {
  return staleBecause === undefined || isPlannedAgain === true ? state : "stale";
}

const STATE_WORDS: Readonly<Partial<Record<PlanState, string>>> = {
  waiting: "needs-approval",
  held: "scheduled",
  stale: "out-of-date",
  partial: "partly-applied",
};

/** For the badge of a single plan. */
export function stateLabel(state: PlanState): string {
  return STATE_WORDS[state] ?? state;
}

/** The server also accepts the start of a stale plan, which then ends without a change. */
export function asOffered(action: PlanAction): PlanAction {
  return action.leadsTo === "stale" ? { ...action, allowed: false, code: "stale" } : action;
}

/** It follows the status, as in `scheduled` `for Sat 22:00 CET`. `plan` is the current plan of its change. */
export function statusSentence(plan: PlanSummary, clock: Clock): string | undefined {
  const status: StatusName | undefined = plan.change?.status;
  if (status === "scheduled" && plan.state === "held" && plan.staleBecause === undefined) return startText(plan, clock);
  const reason = plan.change?.reason;
  // The page has a button for each command that a reason ends with.
  if (reason !== undefined)
    return reason
      .replace(/\. (?:Run|To move it, run): tenure plan \w+ \S+$/u, "")
      .replace(/(?<=^|\()stale(?=[:)]|$)/u, "out of date");
  return status === "needs-approval" && plan.waitsFor !== undefined ? `waits for ${plan.waitsFor}` : undefined;
}

function startText({ startsManually, plannedWindow, waitsFor }: PlanSummary, { now, zone }: Clock): string | undefined {
  if (startsManually === true) return "until somebody applies it";
  const start = Date.parse(plannedWindow?.at ?? "");
  return start > now ? `for ${upcomingText(start, zone, now)}` : waitsFor && `waits for ${waitsFor}`;
}

/** The start that an earlier approver or the author has set. An approval's start is never before the author's. */
export function statedStart({ window, requestedWindow }: PlanDetail): string | undefined {
  return window?.at ?? requestedWindow?.at;
}

/** The window of the change, whoever set it. */
export function statedWindow({ window, requestedWindow }: PlanDetail): PlanDetail["window"] {
  return window?.at === undefined ? requestedWindow : window;
}

/** Says what happens after the click. `typed` is the start that the approver has entered. */
export function approveLabel(
  plan: PlanDetail,
  { leadsTo }: PlanAction,
  typed: string | undefined,
  clock: Clock,
): string {
  const start = typed === undefined ? expectedStart(plan, clock) : `for ${typed}`;
  if (leadsTo === "waiting") return `${start === undefined ? "Approve" : `Approve ${start}`} (more approvals needed)`;
  if (start !== undefined) return `Approve ${start}`;
  if (leadsTo === "held") return "Approve and apply later";
  if (plan.staleBecause !== undefined) return "Approve and apply if unchanged";
  const isOpenForAll = plan.schedule?.every(({ isOpen }) => isOpen) ?? true;
  return isOpenForAll ? "Approve and apply now" : "Approve and start now (some devices wait)";
}

/** Undefined if neither a person nor a calendar sets a later start. The first slot is the one that opens first. */
function expectedStart(plan: PlanDetail, { now, zone }: Clock): string | undefined {
  const [slot] = plan.schedule ?? [];
  const stated = Date.parse(statedStart(plan) ?? "") || 0;
  const opening = slot?.isOpen === false ? Date.parse(slot.from ?? "") : 0;
  const start = Math.max(stated, opening);
  if (!(start > now)) return undefined;
  const isFrozen = opening > stated && slot?.freeze !== undefined;
  return `for ${upcomingText(start, zone, now)}${isFrozen ? ", after the freeze" : ""}`;
}
