import type { PlanDetail, PlanOutcome, PlanSummary } from "../../contract/api.ts";
import { PlanState } from "../../contract/plan-state.ts";
import { ExitCode } from "./exit-code.ts";
import type { SavedPlan } from "./plan-file.ts";
import { table } from "./table.ts";
import { timeText } from "./words.ts";
import { visibleText } from "../../plan/text/value-text.ts";
import { compareText } from "../../model/compare-text.ts";

export function planTable(plans: readonly PlanSummary[], empty: string): string {
  const rows = plans.map((plan) => [
    plan.plan,
    plan.staleBecause === undefined ? plan.state : `${plan.state} (stale)`,
    plan.direction,
    plan.policy,
    String(plan.operations),
    plan.author,
    timeText(plan.since),
    visibleText(plan.waitsFor ?? ""),
  ]);
  return table(["plan", "state", "direction", "policy", "operations", "author", "since", "waits for"], rows, empty);
}

/** What a fresh plan asks of its reader. */
export function openedText(plan: PlanDetail): string {
  const what =
    plan.direction === "accept" ? "desired state takes what the device has" : `${plan.operations} operation(s)`;
  const head = `plan ${plan.plan}: ${what}, ${plan.state}\ndigest ${plan.digest}\n`;
  if (plan.state === PlanState.applied)
    return `${head}there is nothing to do; what it leaves alone, and why: tenure plan show ${plan.plan}\n`;
  if (plan.state !== PlanState.waiting) return `${head}${plan.reason ?? ""}\n${nextText(plan)}`;
  return `${head}${remarkText(plan)}waits for ${plan.waitsFor ?? "approval"}\nread it:    tenure plan show ${plan.plan}\n${nextText(plan)}`;
}

function remarkText({ remarks }: PlanDetail): string {
  return remarks.map((remark) => `note: ${visibleText(remark)}\n`).join("");
}

export function approveText({ plan, digest }: Pick<PlanSummary, "plan" | "digest">): string {
  return `approve it: tenure plan approve ${plan} --digest ${digest}\n`;
}

/** The commands that the reader can run now. An all-or-nothing plan that is stale does not ask for approval. */
export function nextText(plan: PlanDetail): string {
  const next = (plan.next ?? []).map(({ purpose, command }) => `To ${purpose}: ${command}\n`).join("");
  const canApply =
    plan.staleBecause === undefined || (plan.policy === "per-device" && Object.keys(plan.sections).length > 1);
  return plan.state === PlanState.waiting && canApply ? `${next}${approveText(plan)}` : next;
}

/** What a saved plan says of itself; what became of it since only its owner knows. */
export function savedPlanText({ plan, digest, author, opened }: SavedPlan): string {
  return `plan ${plan}, saved\nmade by ${author} at ${timeText(opened)}\ndigest ${digest}\n`;
}

/** State, people and outcomes of a plan: what stands outside the digest. */
export function planStateText(plan: PlanDetail): string {
  const reason = plan.reason === undefined ? "" : `: ${plan.reason}`;
  const lines = [
    `plan ${plan.plan} is ${plan.state} since ${timeText(plan.since)}${reason}`,
    ...(plan.waitsFor === undefined ? [] : [`waits for ${plan.waitsFor}`]),
    `made by ${plan.author} at ${timeText(plan.opened)}`,
    `digest ${plan.digest}`,
    ...(plan.follows === undefined
      ? []
      : [`${plan.followsAs === "revert" ? "reverts" : "follows"} plan ${plan.follows}`]),
    ...(plan.window?.until === undefined || plan.state === PlanState.held
      ? []
      : [`approval valid until ${timeText(plan.window.until)}`]),
    ...(plan.revision === undefined ? [] : [`revision ${plan.revision}`]),
    ...plan.approvals.map(
      (each) =>
        `${each.kind} (${each.what}) by ${each.actor} at ${timeText(each.time)}${each.message === undefined ? "" : `: ${each.message}`}`,
    ),
  ];
  return `${lines.map(visibleText).join("\n")}\n${remarkText(plan)}${plan.outcomes.length === 0 ? "" : outcomeText(plan.outcomes)}`;
}

const DEVICE_STATES: Readonly<Record<Exclude<PlanOutcome["kind"], "applied">, string>> = {
  "not-applied": "not changed by this plan",
  "rolled-back": "rolled back to its previous configuration",
  compensated: "Tenure restored its previous configuration",
  "compensation-refused": "may still hold part of the change",
  unknown: "may or may not hold the change",
};

export function outcomeText(outcomes: readonly PlanOutcome[]): string {
  const lines = [...outcomes]
    .sort((a, b) => compareText(a.name, b.name))
    .flatMap((each) => [
      `device ${each.name}: ${each.kind}${each.message === undefined ? "" : `, ${each.message}`}`,
      ...(each.kind === "applied" ? [] : [`  state: ${DEVICE_STATES[each.kind]}`]),
      ...(each.warnings ?? []).map((warning) => `  warning: ${warning}`),
      ...each.differences.map(
        ({ path, expected, found }) => `  ${path}: expected ${expected ?? "nothing"}, found ${found ?? "nothing"}`,
      ),
    ]);
  return lines.map((line) => `${visibleText(line)}\n`).join("");
}

const BAD: ReadonlySet<PlanState> = new Set([
  PlanState.failed,
  PlanState.aborted,
  PlanState.partial,
  PlanState.rejected,
  PlanState.withdrawn,
  PlanState.expired,
  PlanState.cancelled,
]);

/** For whoever wanted the plan made: open or applied is well. */
export function exitCodeOfState(state: PlanState): ExitCode {
  if (state === PlanState.stale) return ExitCode.stale;
  return BAD.has(state) ? ExitCode.failed : ExitCode.ok;
}
