/** The current details of a plan's workflow, for someone who has only Temporal's UI. */
import { DEFAULT_ZONE } from "../../plan/text/time-text.ts";
import { workflowInfo } from "@temporalio/workflow";
import type { ReopenedPlan, StoredPlan } from "../../contract/activities/plan.ts";
import { planCaption } from "../../contract/attribution.ts";
import { type DeviceOutcome, FINAL_PLAN_STATES, PlanState } from "../../contract/plan-state.ts";
import { scopeOf, scoped } from "../../contract/temporal/temporal-scope.ts";
import { workflowPath } from "../../contract/temporal/ui-links.ts";
import type { PlanAndApplyInput } from "../../contract/workflows.ts";
import type { ApplyReport, PlanCaption, ShownDevice } from "../../contract/workflows/apply-report.ts";
import { type ApprovalWindow, utcText, windowText } from "../../plan/approval/approval-window.ts";
import { counted } from "../../plan/text/value-text.ts";
import { countsOfDevices, finishedDevice, heading, mostUrgent, reportParagraphs } from "./report-text.ts";
import { plain, shortText } from "./ui-text.ts";

export interface ShownPlan {
  readonly input: PlanAndApplyInput;
  state: PlanState;
  stored: StoredPlan | undefined;
  window: ApprovalWindow;
  /** Device names by id. */
  readonly names: Map<string, string>;
  /** Devices of the plan that this run leaves out: a retry may cover only some. */
  others: ReopenedPlan["others"];
  outcomes: readonly DeviceOutcome[];
  reason: string | undefined;
  /** Id of the latest child workflow that applies the plan. */
  child?: string;
  /** Its latest report, and when that arrived, in epoch milliseconds. */
  reported?: { readonly report: ApplyReport; readonly at: number };
  /** Of a rollout that has ended. `outcomes` may hold only some of its devices. */
  finalCounts?: { readonly applied: number; readonly failed: number };
}

/** Until the plan is stored, it has a title only if its author gave one. */
export function captionOf({ stored, input }: Pick<ShownPlan, "stored" | "input">): PlanCaption {
  const { actor, options, source } = input;
  const submission = source.kind === "change" ? source.submission : undefined;
  const commit = submission?.kind === "put" ? submission.commit : undefined;
  const { title, author } = stored?.caption ?? planCaption(actor, options, commit);
  return { title: typeof title === "string" ? shortText(title) : undefined, author: shortText(author) };
}

export function planDetails(plan: ShownPlan, waitingFor: string | undefined): string {
  const { input, state, child } = plan;
  const paragraphs = [heading(`Plan ${input.plan}`, captionOf(plan)), `State: **${state}** (${extentText(plan)})`];
  if (input.retry !== undefined && input.source.kind !== "procedure")
    paragraphs.push(`Retried by ${plain(input.retry.actor)} on ${counted(input.source.devices.length, "device")}`);
  const window = state === PlanState.held ? "" : windowText(plan.window, DEFAULT_ZONE);
  if (window !== "") paragraphs.push(`Approved ${window}`);
  if (waitingFor !== undefined) paragraphs.push(`Waits for ${plain(waitingFor)}`);
  if (child !== undefined) paragraphs.push(childText(plan, child));
  const hasReport = input.source.kind !== "procedure" && (child !== undefined || plan.outcomes.length > 0);
  if (hasReport) paragraphs.push(...reportParagraphs(wholeReport(plan)));
  if (plan.stored !== undefined) paragraphs.push(`For details and next steps, run: \`tenure plan show ${input.plan}\``);
  return paragraphs.join("\n\n");
}

function deviceCount({ stored, input }: ShownPlan): number {
  return stored?.devices ?? input.source.devices.length;
}

function extentText(plan: ShownPlan): string {
  const { source, options } = plan.input;
  const operations = plan.stored === undefined ? "" : `, ${counted(plan.stored.operations, "operation")}`;
  if (source.kind === "host") return `goal file of host ${plain(source.host)}${operations}`;
  return `${counted(deviceCount(plan), "device")}${operations}, ${source.kind === "procedure" ? "procedure" : options.policy}`;
}

function childText({ state, reported }: ShownPlan, child: string): string {
  const { namespace, taskQueue } = workflowInfo();
  const path = workflowPath(namespace, scoped(scopeOf(taskQueue), child));
  const age = reported === undefined || FINAL_PLAN_STATES.has(state) ? "" : `, last report at ${utcText(reported.at)}`;
  return `Steps and attempts: [${plain(child)}](${path})${age}`;
}

/** The child's report while it runs, then the outcomes. The counts cover the whole plan, as the console's do. */
function wholeReport(plan: ShownPlan): ApplyReport {
  const live = FINAL_PLAN_STATES.has(plan.state) ? undefined : plan.reported?.report;
  const report = live ?? outcomeReport(plan);
  const { input, others, stored } = plan;
  const counts = { ...report.counts, devices: deviceCount(plan) };
  if (input.retry === undefined) {
    // A device that could not be planned is not in the rollout, but gets an outcome.
    if (live !== undefined) counts.failed += stored?.unreachable ?? 0;
  } else if (stored?.devices !== undefined) {
    counts.applied += stored.devices - input.source.devices.length - others.failed;
    counts.failed += others.failed;
  }
  return { ...report, counts };
}

function outcomeReport({ outcomes, names, reported, finalCounts }: ShownPlan): ApplyReport {
  const known = new Map(reported?.report.devices.map((each) => [each.device, each]));
  const finished = outcomes.map((outcome): ShownDevice => {
    const { name = names.get(outcome.device) ?? outcome.device, failure } = known.get(outcome.device) ?? {};
    return finishedDevice(name, outcome, failure);
  });
  // A large plan knows only some names, and an id tells an operator nothing.
  const withNames = finished.filter(({ device }) => known.has(device) || names.has(device));
  return { counts: { ...countsOfDevices(finished), ...finalCounts }, retrying: 0, devices: mostUrgent(withNames) };
}
