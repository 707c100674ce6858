import type {
  DecisionAnswer,
  PlanApproval,
  PlanDetail,
  PlanOutcome,
  PlanSummary,
} from "../../../contract/api/plans/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { ExitCode } from "../exit-code.ts";
import { table } from "../output/table.ts";
import { commitText, timeText } from "../output/value-text.ts";
import { counted, namesText, clipped } from "../../../plan/text/value-text.ts";
import { compareNames, deviceRanges } from "../../../plan/review/device-ranges.ts";
import { groupBy } from "../../../model/grouped.ts";
import { distinctReasons } from "../../../plan/review/redundant-status.ts";
import { reportLines } from "../../../plan/device-test/report.ts";
import { sourceText } from "../../../contract/decision-source.ts";
import { peopleText, shownTitle } from "../../../contract/attribution.ts";
import { stateReportLines } from "../../../plan/state/state-text.ts";
import { slotLines } from "../../../plan/text/schedule-text.ts";
import { type ProcedureStatus, statusLines } from "../../../plan/procedure/procedure-status.ts";
import { requestedText } from "../../../plan/approval/requested-window.ts";
import { shownZone } from "../output/zone.ts";
import { canApprove } from "./next-steps.ts";

const WIDTHS = { title: 36, devices: 16 };

export function planTable(
  plans: readonly PlanSummary[],
  empty: string,
  { full, byStatus }: { readonly full?: true | undefined; readonly byStatus?: true } = {},
): string {
  const rows = plans.map((plan) => {
    const devices = deviceRanges(plan.devices);
    const isCounted =
      plan.deviceCount > plan.devices.length || (!full && plan.deviceCount > 1 && devices.length > WIDTHS.devices);
    return [
      plan.plan,
      byStatus ? statusCell(plan) : stateCell(plan),
      full ? shownTitle(plan) : clipped(shownTitle(plan), WIDTHS.title),
      isCounted ? counted(plan.deviceCount, "device") : devices,
      ...(full ? [namesText(plan.services)] : []),
      peopleText(plan.author, plan),
      timeText(plan.since),
      waitingCell(plan),
    ];
  });
  const services = full ? ["services"] : [];
  return table(
    ["plan", byStatus ? "status" : "state", "title", "devices", ...services, "author", "since", "waiting for"],
    rows,
    empty,
  );
}

function isPending({ plan, state, change }: PlanSummary): boolean {
  return state === PlanState.partial && change?.plan === plan && change.status === "pending";
}

function waitingCell(plan: PlanSummary): string {
  if (plan.isSuperseded === true) return `nothing. To close it: tenure plan cancel ${plan.plan}`;
  return isPending(plan) ? "devices that are down" : (plan.waitsFor ?? "");
}

function stateCell(plan: PlanSummary): string {
  const { state, staleBecause, isSuperseded, isPlannedAgain } = plan;
  if (isPending(plan)) return `${state} (pending)`;
  if (isSuperseded === true) return "superseded";
  if (isPlannedAgain === true) return `${state} (will be planned again)`;
  return staleBecause === undefined ? state : `${state} (stale)`;
}

const OPEN_STATUSES: Readonly<Partial<Record<PlanState, string>>> = { waiting: "needs approval", held: "scheduled" };

/** The status of its change. The plan of one device that was down has the status that fits its own state. */
function statusCell({ plan, state, change, isSuperseded, isPlannedAgain }: PlanSummary): string {
  if (isSuperseded === true) return "superseded";
  const status = change?.plan === plan ? change.status.replace("-", " ") : (OPEN_STATUSES[state] ?? state);
  return isPlannedAgain === true ? `${status} (will be planned again)` : status;
}

export function decisionText({ plan, state, waitsFor }: DecisionAnswer): string {
  if (waitsFor === undefined) return `Plan ${plan} is ${state}.`;
  return `Plan ${plan} is ${state === PlanState.waiting ? "waiting:" : `${state}, waiting for`} ${waitsFor}.`;
}

export function createdText(
  plan: Pick<PlanSummary, "author" | "requestedBy" | "plannedAgainBy" | "agent" | "opened">,
  window: PlanDetail["requestedWindow"],
  commit?: string,
): string {
  const { author, requestedBy, plannedAgainBy, agent, opened } = plan;
  const when = window === undefined ? timeText(opened) : `to be applied ${requestedText(window, shownZone())}`;
  const source = commit === undefined ? "" : ` from commit ${commit}`;
  return `Created by ${peopleText(author, { requestedBy, plannedAgainBy, agent })}${source}, ${when}.`;
}

/** A comment that fits in the heading, and cannot end its parentheses there. */
export function isTicket(comment: string | undefined): boolean {
  return comment !== undefined && /^[^()\n]{1,60}$/u.test(comment);
}

/** The window, and the facts outside the digest. Texts of people are quoted, so that none reads as a fact. */
export function stateLines(plan: PlanDetail): readonly string[] {
  const until = plan.state === PlanState.held ? undefined : plan.window?.until;
  const commit = plan.commit && commitText(plan.commit);
  const link = plan.commit?.url;
  const created = createdText(plan, plan.requestedWindow, link === undefined ? commit : undefined);
  return [
    plan.state === PlanState.waiting ? `${created} ${stateText(plan)}` : created,
    ...(plan.comment === undefined || isTicket(plan.comment) ? [] : [`Comment: ${JSON.stringify(plan.comment)}`]),
    ...(shownTitle(plan) === plan.title ? [] : [`Summary: ${JSON.stringify(plan.title)}`]),
    ...(plan.commit?.pullRequest === undefined ? [] : [`Pull request: ${plan.commit.pullRequest.url}`]),
    ...(link === undefined ? [] : [`Commit: ${link}`]),
    ...(plan.commitAuthors?.length ? [`Commit authors: ${plan.commitAuthors.join(", ")}`] : []),
    ...(plan.follows === undefined
      ? []
      : [`${plan.followsAs === "revert" ? "Reverts" : "Replaces"} plan ${plan.follows}.`]),
    ...(plan.stepOf === undefined ? [] : [`A step of procedure ${plan.stepOf}.`]),
    ...plan.approvals.map(approvalText),
    ...(plan.rejection === undefined ? [] : [`Rejected ${byText(plan.rejection)}.`]),
    ...(until === undefined ? [] : [`The approval expires at ${timeText(until)}.`]),
    ...(plan.exceptions ?? []).map(({ calendar, message }) => `Exception from calendar ${calendar}, ${message}`),
    ...(plan.schedule === undefined
      ? []
      : ["Windows:", ...plan.schedule.flatMap(slotLines).map((line) => `  ${line}`)]),
    ...(plan.exceptionHint === undefined ? [] : [plan.exceptionHint]),
  ];
}

/** What became of the plan. Empty while it only waits for approval. */
export function verdictLines(plan: PlanDetail): readonly string[] {
  const state = plan.state === PlanState.waiting ? [] : [stateText(plan)];
  if (plan.staleBecause === undefined) return [...state, ...resultLines(plan), ...atRiskLines(plan)];
  const reasons = plan.staleSummary ?? plan.staleBecause;
  if (plan.mayLast === true && canApprove(plan))
    return [
      `Since planning: ${reasons.join("; ")}. Tenure plans again, and applies the change only if it is the same.`,
    ];
  const where = plan.policy === "per-device" ? " for the affected devices" : "";
  const fate = plan.isPlannedAgain === true ? "planned again under its approvals" : `refused${where}`;
  return [
    `The plan is out of date and will be ${fate}: ${reasons.join("; ")}`,
    ...state,
    ...outcomeLines(plan.outcomes),
  ];
}

function stateText({ state, waitsFor, since, approvals }: PlanDetail): string {
  if (waitsFor === undefined) return `State: ${state} since ${timeText(since)}.`;
  if (state === PlanState.held) return `Scheduled: it waits for ${waitsFor}.`;
  if (state !== PlanState.waiting) return `State: ${state}, waiting for ${waitsFor}.`;
  return approvals.some(({ kind }) => kind === "approval")
    ? `Waiting for approval: ${waitsFor}.`
    : `It needs ${waitsFor}.`;
}

function byText(decision: NonNullable<PlanDetail["rejection"]>): string {
  const source = sourceText(decision);
  return `by ${decision.actor}, ${timeText(decision.time)}${source === undefined ? "" : `, with ${source}`}`;
}

function approvalText(approval: PlanApproval): string {
  const { kind, what, message, teamsOnly, carry, carriedFrom } = approval;
  const lasts = carry === true ? ", while the change is the same" : "";
  const by = byText(approval) + (carriedFrom === undefined ? lasts : `, for the same change in plan ${carriedFrom}`);
  if (kind === "refusal") return `Refused: ${what} ${by}: ${message ?? ""}`;
  const verb = teamsOnly === undefined ? "Approved" : `Approved for team ${teamsOnly.join(", ")} only,`;
  return message === undefined ? `${verb} ${by}.` : `${verb} ${by}: ${JSON.stringify(message)}`;
}

export function resultLines(plan: PlanDetail): readonly string[] {
  const { reasons, outcomes } = distinctReasons(plan);
  return [
    ...reasons.map((reason) => `Reason: ${reason}`),
    ...(plan.revision === undefined ? [] : [`Recorded as revision ${plan.revision}.`]),
    ...outcomeLines(outcomes),
    ...(plan.procedure === undefined ? [] : procedureLines(plan.procedure, plan.state)),
    ...(plan.lateDevices === undefined
      ? []
      : [`No retry is needed for ${deviceRanges(plan.lateDevices)}: Tenure keeps trying. See: tenure changes`]),
    ...cancelLines(plan),
  ];
}

/** The plan keeps its state when its change is cancelled. */
function cancelLines({ plan, state, change }: PlanDetail): readonly string[] {
  if (change?.status !== "cancelled" || change.plan !== plan || change.reason === undefined) return [];
  const isDecided = state === PlanState.withdrawn || state === PlanState.rejected || state === PlanState.cancelled;
  return isDecided ? [] : [`Change: ${change.reason}.`];
}

function procedureLines(status: ProcedureStatus, state: PlanState): readonly string[] {
  const lines = [...(status.activity === undefined ? [] : [`Now: ${status.activity}`]), ...statusLines(status)];
  if (status.inEffect.length > 0 || state === PlanState.applied || state === PlanState.applying) return lines;
  return [...lines, `No step is in effect${status.device === undefined ? "" : ` on ${status.device}`}.`];
}

const DEVICE_STATES: Readonly<Record<Exclude<PlanOutcome["kind"], "applied">, string>> = {
  "not-applied": "not changed by this plan",
  "rolled-back": "rolled back to its previous configuration",
  compensated: "has its previous configuration again",
  "compensation-refused": "may still hold part of the change",
  unknown: "may or may not hold the change",
};

/** "Previous configuration" is said only of a device whose whole read equals the read before the write. */
function deviceStateText(kind: keyof typeof DEVICE_STATES, differs: boolean): string {
  if (!differs || kind === "unknown" || kind === "not-applied") return DEVICE_STATES[kind];
  return kind === "compensation-refused"
    ? `not restored; ${DEVICE_STATES[kind]}`
    : "the change is undone, but the device differs from its configuration before the plan";
}

/** Beyond this many, devices with the same outcome share their lines. Unchanged devices always do. */
const MAX_REPEATS = 5;

export function outcomeLines(outcomes: readonly PlanOutcome[]): readonly string[] {
  const sorted = [...outcomes].sort((a, b) => compareNames(a.name, b.name));
  return groupBy(sorted, (each) => deviceLines("", each).join("\n")).flatMap((group) =>
    group.length > (group[0].kind === "not-applied" ? 1 : MAX_REPEATS)
      ? deviceLines(`devices ${deviceRanges(group.map(({ name }) => name))}`, group[0])
      : group.flatMap((each) => deviceLines(`device ${each.name}`, each)),
  );
}

function deviceLines(
  label: string,
  { name, kind, message, warnings = [], differences, undo = [], test, state }: PlanOutcome,
): readonly string[] {
  const detail = message?.startsWith(`${name}: `) ? message.slice(name.length + 2) : message;
  // A device test undoes its own change.
  const isTested = test !== undefined && kind === "compensated";
  return [
    `${label}: ${isTested ? "tested" : kind}${detail === undefined ? "" : `, ${detail}`}`,
    ...(kind === "applied" ? [] : [`  state: ${deviceStateText(kind, differences.length > 0)}`]),
    ...warnings.map((warning) => `  warning: ${warning}`),
    ...differences.map(
      ({ path, expected = "nothing", found = "nothing", lines }) =>
        `  ${lines ?? `${path}: expected ${expected}, found ${found}`}`,
    ),
    ...stateReportLines({ kind, state }).map((line) => `  ${line}`),
    ...(undo.length === 0 ? [] : ["  commands of the undo:", ...undo.map((command) => `    ${command}`)]),
    ...(test === undefined ? [] : ["", ...reportLines(name, test)]),
  ];
}

const FAILED_STATES: ReadonlySet<PlanState> = new Set([
  PlanState.failed,
  PlanState.aborted,
  PlanState.partial,
  PlanState.rejected,
  PlanState.withdrawn,
  PlanState.expired,
  PlanState.cancelled,
]);

/** An open or applied plan is a success. */
export function exitCodeOfState(state: PlanState): ExitCode {
  if (state === PlanState.stale) return ExitCode.stale;
  return FAILED_STATES.has(state) ? ExitCode.failed : ExitCode.ok;
}

/** The change of an applied plan, while a device may not keep it. */
function changeAtRisk({ plan, state, change }: PlanDetail): PlanDetail["change"] {
  const isOpen = change?.status === "pending" || change?.status === "needs-attention";
  return isOpen && state === PlanState.applied && change.plan === plan ? change : undefined;
}

export function atRiskLines(plan: PlanDetail): readonly string[] {
  const change = changeAtRisk(plan);
  if (change === undefined) return [];
  return [
    `Change ${change.id} ${change.status === "pending" ? "is pending" : "needs attention"}: ${change.reason ?? ""}`,
  ];
}

export function exitCodeOfPlan(plan: PlanDetail): ExitCode {
  if (plan.change?.status === "pending" && plan.change.plan === plan.plan) return ExitCode.waiting;
  return changeAtRisk(plan) === undefined ? exitCodeOfState(plan.state) : ExitCode.failed;
}
