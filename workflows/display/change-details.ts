/** The current details of a change's workflow, for someone who has only Temporal's UI. */
import { workflowInfo } from "@temporalio/workflow";
import type { ChangeStep, ShownChange, ShownChangePlan, ShownRun } from "../../contract/activities/change.ts";
import { scopeOf, scoped } from "../../contract/temporal/temporal-scope.ts";
import { workflowPath } from "../../contract/temporal/ui-links.ts";
import { workflowId } from "../../contract/workflows.ts";
import { utcText } from "../../plan/approval/approval-window.ts";
import { plain } from "./ui-text.ts";

export interface AttemptFacts {
  /** The keys of the attempts that failed last time. That of a late device is its id. */
  readonly failed: ReadonlySet<string>;
  /** Epoch milliseconds. */
  readonly nextAttempt: number | undefined;
}

export function changeDetails(change: string, { status, reason, shown }: ChangeStep, attempts: AttemptFacts): string {
  const { title, author, approvers, plans, runs } = shown;
  const paragraphs = [
    `**Change ${change}: ${plain(title)}**`,
    `Status: **${status.replace("-", " ")}**${reason === undefined || status !== "scheduled" ? "" : `, ${plain(reason)}`}`,
    `Requested by ${plain(author)}, approved by ${plain(approvers.join(", "))}`,
    plans.map((plan) => planLine(plan, attempts)).join("\n"),
    ...titledList("Runs:", runs.map(runLine)),
    ...titledList("Waiting devices:", deviceLines(shown, attempts)),
    attempts.nextAttempt === undefined ? "" : `Next attempt at ${utcText(attempts.nextAttempt)}`,
    `For details and next steps, run: \`tenure plan show ${plans.at(-1)?.plan ?? change}\``,
  ];
  return paragraphs.filter(Boolean).join("\n\n");
}

function titledList(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [title, lines.join("\n")];
}

function link(text: string, id: string): string {
  const { namespace, taskQueue } = workflowInfo();
  return `[${text}](${workflowPath(namespace, scoped(scopeOf(taskQueue), id))})`;
}

function planLine({ plan, state, device }: ShownChangePlan, { failed }: AttemptFacts): string {
  const extent = device === undefined ? "" : ` for ${plain(device)}`;
  return `- Plan ${link(plan, workflowId.planAndApply(plan))}${extent}: ${state}${failedText(failed.has(plan))}`;
}

function runLine({ plan, started, actor, isRetry, state, workflowUrl }: ShownRun): string {
  const start = `${isRetry ? "retried" : "started"}${actor === undefined ? "" : ` by ${plain(actor)}`}`;
  const result = workflowUrl === undefined ? state : `[${state}](${workflowUrl})`;
  return `- ${plan}, ${start} at ${utcText(Date.parse(started))}: ${result}`;
}

function deviceLines({ devices, deviceCount }: ShownChange, { failed }: AttemptFacts): readonly string[] {
  const lines = devices.map(
    ({ id, name, message }) => `- ${plain(name)}: ${plain(message)}${failedText(failed.has(id))}`,
  );
  const more = deviceCount - devices.length;
  return [...lines, ...(more === 0 ? [] : [`- and ${String(more)} more`])];
}

function failedText(hasFailed: boolean): string {
  return hasFailed ? ". The last attempt failed" : "";
}
