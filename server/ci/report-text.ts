/** The comment and the commit status of a job. */
import type { ApiErrorBody } from "../../contract/api/common.ts";
import type { PlanOutcome, PlanSummary } from "../../contract/api/plans/views.ts";
import { shortCommit } from "../../contract/commit.ts";
import { FINAL_PLAN_STATES, PlanState } from "../../contract/plan-state.ts";
import { formatDiagnostic } from "../../model/diagnostic.ts";
import { grouped } from "../../model/grouped.ts";
import { deviceRanges } from "../../plan/review/device-ranges.ts";
import { withWarnings } from "../../plan/review/fold-warnings.ts";
import { markdownCode, markdownText } from "../../plan/review/markdown.ts";
import { type PlanDisplay, planMarkdown } from "../../plan/review/plan-markdown.ts";
import type { PlanReview } from "../../plan/review/review.ts";
import type { CiJob } from "./ci-log.ts";
import type { Report } from "./publish.ts";

function subject({ directory, commit }: CiJob): string {
  return `${directory} at ${shortCommit(commit.id)}`;
}

/** At most 30,000 characters, which every forge takes. */
export function refusalReport(job: CiJob, { message, diagnostics = [], omitted = 0, remedy }: ApiErrorBody): Report {
  const lines = [
    ...(diagnostics[0]?.message === message ? [] : [message]),
    ...diagnostics.flatMap((each) => formatDiagnostic(each).split("\n")),
  ].map((line) => line.slice(0, 2000));
  const rest = [...(omitted > 0 ? [`and ${String(omitted)} more`] : []), ...(remedy ? [`try: ${remedy}`] : [])];
  const block = (count: number): string => {
    const cut = count < lines.length ? ["... the job's log has the rest"] : [];
    return markdownCode("text", [...lines.slice(0, count), ...cut, ...rest]).join("\n");
  };
  let count = lines.length;
  while (count > 0 && block(count).length > 28_000) count = Math.floor(count / 2);
  const head = job.kind === "plan" ? "No plan for" : "Not applied:";
  return {
    statuses: [{ check: job.kind, state: "failure", description: `Refused: ${message}` }],
    text: `## ${head} ${markdownText(subject(job))}\n\n${block(count)}\n`,
  };
}

interface Planned {
  readonly review: PlanReview;
  /** The change digest. */
  readonly digest: string;
  readonly limit: number;
}

interface Cautions {
  readonly isAmbiguous: boolean;
  readonly blockers: readonly string[];
  readonly moves: readonly string[];
}

export function previewReport(
  job: CiJob,
  { review, digest, limit }: Planned,
  { isAmbiguous, blockers, moves }: Cautions,
): Report {
  const terms = [...review.terms, ...(job.permissions?.terms ?? []), `Digest: ${digest}`];
  const warning =
    "another plan, from other files or options, was shown for this commit. Further reviews will not count until a new commit is pushed.";
  const display: PlanDisplay = {
    plan: job.id,
    showAll: `tenure ci show ${job.id}`,
    digest,
    title: `Plan for ${subject(job)}`,
    review: withWarnings({ ...review, terms }, [...blockers, ...moves, ...(isAmbiguous ? [warning] : [])]),
    outcomes: [
      "Nothing is applied yet. After the merge, a review counts as an approval if the digest is still the same.",
    ],
    next: [],
  };
  const text = planMarkdown(display, limit).join("\n");
  if (blockers.length > 0)
    return {
      statuses: [{ check: "plan", state: "failure", description: `Cannot be applied: ${blockers.join("; ")}` }],
      text,
    };
  return { statuses: [{ check: "plan", state: "success", description: review.summary }], text };
}

export interface PlanFacts extends Pick<PlanSummary, "plan" | "digest" | "state" | "reason" | "waitsFor" | "revision"> {
  readonly approvers: readonly string[];
  readonly outcomes: readonly Pick<PlanOutcome, "name" | "kind" | "message">[];
  /** The plans that it refreshes. */
  readonly earlier: readonly Pick<PlanSummary, "plan" | "state">[];
}

export function outcomeReport(job: CiJob, facts: PlanFacts, { review, limit }: Omit<Planned, "digest">): Report {
  const { plan, digest, state, reason, waitsFor, revision, approvers, earlier } = facts;
  const wait = waitsFor === undefined ? "" : `${state === PlanState.waiting ? "" : ", waiting"} for ${waitsFor}`;
  const headline = `Plan ${plan} is ${state}${wait}`;
  const terms = [
    ...(reason === undefined ? [] : [`Reason: ${reason}`]),
    ...(approvers.length === 0 ? [] : [`Approved by ${approvers.join(", ")}.`]),
    ...(revision === undefined ? [] : [`Desired state is at revision ${String(revision)}.`]),
    ...earlier.map((each) => `Replaces plan ${each.plan} (${each.state}).`),
    ...job.notes,
    ...review.terms,
    `Digest: ${digest}`,
  ];
  const outcomes = [...grouped(facts.outcomes, ({ kind, message = "" }) => `${kind}${message && `: ${message}`}`)].map(
    ([text, devices]) => `${deviceRanges(devices.map(({ name }) => name))}: ${text}`,
  );
  const display: PlanDisplay = {
    plan,
    digest,
    title: `${headline}: ${subject(job)}`,
    review: { ...review, terms },
    outcomes,
    next: [`tenure plan show ${plan}`],
  };
  return {
    statuses: [
      {
        check: "apply",
        state: state === PlanState.applied ? "success" : FINAL_PLAN_STATES.has(state) ? "failure" : "pending",
        description: headline,
      },
    ],
    text: planMarkdown(display, limit).join("\n"),
  };
}
