/** The closing lines of a plan: the commands that continue it, each addressed to a person who can run it. */
import type { NextCommand, PlanActions, PlanDetail } from "../../../contract/api/plans/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { askApproverText, isPersonalRefusal } from "../../../plan/approval/personal-refusals.ts";
import type { Session } from "../session.ts";

export interface Reader {
  /** What the reader may do. Left out: the text is for anybody. */
  readonly actions?: PlanActions | undefined;
  /** `tenure approve` can show the change and ask, so the command needs no digest. */
  readonly isOnTerminal?: boolean;
}

export async function nextSteps(session: Session, plan: PlanDetail): Promise<readonly string[]> {
  return nextLines(plan, await readerOf(session, plan));
}

export async function readerOf(session: Session, { plan, state, next }: PlanDetail): Promise<Reader> {
  if (session.form === "json" || (state !== PlanState.waiting && next === undefined)) return {};
  // The plan is worth showing even if this request fails.
  const actions = await session.api.call("GET /v1/plans/:plan/actions", { params: { plan } }).catch(() => undefined);
  return { actions, isOnTerminal: session.terminal.ask !== undefined };
}

/** A stale plan is planned again under a lasting approval, and a stale per-device plan can apply to its other devices. */
export function canApprove({ state, isSuperseded, mayLast, staleBecause, policy, deviceCount }: PlanDetail): boolean {
  if (state !== PlanState.waiting || isSuperseded === true) return false;
  return mayLast === true || staleBecause === undefined || (policy === "per-device" && deviceCount > 1);
}

export function nextLines(plan: PlanDetail, reader: Reader = {}): readonly string[] {
  if (canApprove(plan)) return [...linkLines(plan), approvalLine(plan, reader)];
  return (plan.next ?? []).map((each) => commandLine(each, reader));
}

function linkLines({ url }: PlanDetail): readonly string[] {
  return url === undefined ? [] : [`Review: ${url}`];
}

function approvalLine(plan: PlanDetail, { actions, isOnTerminal = false }: Reader): string {
  const { allowed = true, code = "", reason } = actions?.approve ?? {};
  if (!allowed && !isPersonalRefusal(code)) return `It cannot be approved now: ${reason ?? code}`;
  if (!allowed && hasWindowEnded(plan)) return `Its window has ended. To move it: tenure plan refresh ${plan.plan}`;
  const problem = actions?.needsWindow;
  const opening = problem === undefined ? "To approve" : `It needs a new time, because ${problem}. To approve`;
  const command = approveCommand(plan, isOnTerminal) + (problem === undefined ? "" : " --at TIME");
  return allowed ? `${opening}: ${command}` : `${opening}, ${askApproverText(plan.possibleApprovers, command)}`;
}

function hasWindowEnded({ requestedWindow }: PlanDetail): boolean {
  return requestedWindow !== undefined && Date.parse(requestedWindow.until) <= Date.now();
}

export function approveCommand({ plan, digest }: Pick<PlanDetail, "plan" | "digest">, isOnTerminal = false): string {
  return isOnTerminal ? `tenure approve ${plan}` : `tenure approve ${plan} --digest ${digest}`;
}

const ACTIONS = ["refresh", "revert", "retry", "cancel", "continue"] as const;

function commandLine({ purpose, command }: NextCommand, { actions }: Reader): string {
  const name = ACTIONS.find((each) => command.startsWith(`tenure plan ${each} ${actions?.plan ?? ""}`));
  const isForbidden = name !== undefined && actions?.[name]?.code === "forbidden";
  return isForbidden ? `To ${purpose}, ask an operator to run: ${command}` : `To ${purpose}: ${command}`;
}
