/** The comment and the commit status of a job. */
import type { ApiErrorBody } from "../../../contract/api/common.ts";
import type { PlanOutcome, PlanSummary } from "../../../contract/api/plans/views.ts";
import { shortCommit } from "../../../contract/commit.ts";
import { FINAL_PLAN_STATES, PlanState, stateWord } from "../../../contract/plan-state.ts";
import { formatDiagnostic } from "../../../model/diagnostic.ts";
import { grouped } from "../../../model/grouped.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import { withWarnings } from "../../../plan/review/fold-warnings.ts";
import { markdownCode, markdownText } from "../../../plan/review/markdown.ts";
import { type PlanDisplay, planMarkdown } from "../../../plan/review/plan-markdown.ts";
import type { PlanReview } from "../../../plan/review/review.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { ORIGIN_HELD } from "./applied-pulls.ts";
import type { CiJob } from "./ci-log.ts";
import type { Delivery } from "./outcomes/delivery.ts";
import type { Report, Status } from "./publish.ts";
import type { ReviewVerdict } from "./reviews/review-verdict.ts";
import { briefReview } from "../../../plan/review/brief/brief-review.ts";
import { reasonsByCause } from "../../../plan/review/brief/stale-reasons.ts";
import { distinctReasons } from "../../../plan/review/redundant-status.ts";
import { type Reason, reasonMessages, reasonsLine } from "../../../plan/review/reason.ts";
import { showsStateLoss, stateReportItems } from "../../../plan/state/state-text.ts";
import type { ProcedureStatus } from "../../../plan/procedure/procedure-status.ts";
import { awaitedStep, procedureLines } from "./procedures/procedure-lines.ts";

function subject({ directory, commit, procedure }: CiJob): string {
  return `${procedure === undefined ? "" : `procedure ${procedure.name} in `}${directory} at ${shortCommit(commit.id)}`;
}

/** At most 30,000 characters, which every forge takes. */
export function refusalReport(
  job: CiJob,
  { code, message, diagnostics = [], omitted = 0, remedy }: ApiErrorBody,
): Report {
  const lines = [
    ...(job.procedureNotes ?? []),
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
  const status: Status =
    code === ORIGIN_HELD
      ? { check: job.kind, state: "pending", description: `Waiting: ${message}` }
      : { check: job.kind, state: "failure", description: `Refused: ${message}` };
  const review: Status = { check: "review", state: "pending", description: "There is no plan to review" };
  const head = job.kind === "plan" ? "No plan for" : "Not applied:";
  return {
    statuses: job.kind === "plan" ? [status, review] : [status],
    text: `## ${head} ${markdownText(subject(job))}\n\n${block(count)}\n`,
  };
}

interface Planned {
  readonly review: PlanReview;
  /** The change digest. */
  readonly digest: string;
  readonly limit: number;
  readonly setLines?: PlanDisplay["setLines"];
}

export interface Cautions {
  /** The pull request that holds the origin. */
  readonly waitsFor: string | undefined;
  readonly outdated: readonly Reason[];
  readonly blockers: readonly Reason[];
  readonly moves: readonly string[];
}

interface PreviewFacts extends Cautions {
  readonly verdict: ReviewVerdict;
  readonly changes: readonly string[];
  readonly isAmbiguous: boolean;
  readonly isBeforeMerge: boolean;
}

export function changesText(changes: readonly string[]): readonly string[] {
  return changes.length === 0 ? [] : [`Changed since the last plan: ${changes.join("; ")}.`];
}

export function previewReport(job: CiJob, { review, digest, limit, setLines }: Planned, facts: PreviewFacts): Report {
  const { waitsFor, outdated, blockers, moves, verdict, isAmbiguous } = facts;
  const [showAll, digestLabel] = [`tenure ci show ${job.id}`, "Change digest"];
  const brief = briefReview(review, showAll);
  const waits = [
    ...(waitsFor === undefined ? [] : [`Waiting: ${waitsFor}.`]),
    ...(outdated.length === 0 ? [] : [`Outdated: ${reasonsByCause(outdated).join("; ")}. Repeat the plan job.`]),
  ];
  const terms = [...brief.terms, ...(job.permissions?.terms ?? []), `${digestLabel}: ${digest}`];
  const warning =
    "another plan, from other files or options, was shown for this commit. Further reviews will not count until a new commit is pushed.";
  const display: PlanDisplay = {
    plan: job.id,
    showAll,
    digestLabel,
    digest,
    title: `${outdated.length > 0 ? "Outdated plan" : "Plan"} for ${subject(job)}`,
    review: withWarnings({ ...brief, terms }, [
      ...reasonMessages(blockers),
      ...moves,
      ...(isAmbiguous ? [warning] : []),
    ]),
    outcomes: [
      ...(waits.length > 0 ? waits : [`${verdict.description}.`, ...verdict.notes]),
      ...changesText(facts.changes),
      ...(job.procedureNotes ?? []),
      facts.isBeforeMerge
        ? "This plan is not applied yet. After the review, run the apply job, and merge once it has succeeded."
        : "Nothing is applied yet. After the merge, a review counts as an approval if the change digest is still the same.",
      ...(job.terms?.window === undefined ? [] : ["The approved change is scheduled for its maintenance window."]),
    ],
    next: [],
    setLines,
  };
  const text = planMarkdown(display, limit).join("\n");
  const pending = waits.length === 0 ? undefined : ({ state: "pending", description: waits.join(" ") } as const);
  const plan: Status =
    blockers.length > 0
      ? { check: "plan", state: "failure", description: `Cannot be applied: ${reasonsLine(blockers)}` }
      : { check: "plan", state: "success", description: review.summary, ...pending };
  return {
    statuses: [plan, { check: "review", state: verdict.state, description: verdict.description, ...pending }],
    text,
  };
}

export interface PlanFacts
  extends Pick<PlanSummary, "plan" | "digest" | "state" | "reason" | "reasons" | "waitsFor" | "revision">,
    Delivery {
  readonly approvers: readonly string[];
  readonly outcomes: readonly Pick<PlanOutcome, "name" | "kind" | "message" | "reason" | "state">[];
  readonly staleSummary?: readonly string[] | undefined;
  /** Why it cannot be approved: it has a change that another plan holds, or its window has ended. */
  readonly held?: string | undefined;
  readonly superseded?: string | undefined;
  /** Why the pull request must not be merged, although the plan is applied. */
  readonly blockers?: readonly string[] | undefined;
  /** It refreshes a plan that had a window, so its approval must name one. */
  readonly needsWindow?: true | undefined;
  /** It is stale, and Tenure is about to replace it. */
  readonly isPlannedAgain?: true | undefined;
  /** The later plans that have sent its change. */
  readonly sentBy?: readonly string[] | undefined;
  /** Once a procedure has started. */
  readonly procedure?: ProcedureStatus | undefined;
  /** Those that continue a procedure, or take it back. */
  readonly commands?: readonly string[] | undefined;
  /** The plans that it refreshes. */
  readonly earlier: readonly Pick<PlanSummary, "plan" | "state">[];
}

const UNSENT_ADVICE =
  "Merge once a device has the change. Other pull requests for this directory wait for that merge. " +
  "If they cannot, merge without this status: they still get the change.";

export function outcomeReport(
  job: CiJob,
  facts: PlanFacts,
  { review, limit, setLines }: Omit<Planned, "digest">,
): Report {
  const { plan, digest, revision, approvers, earlier, superseded } = facts;
  const brief = briefReview(review, `tenure plan show ${plan} --full`);
  const headline = headlineOf(facts);
  const held = facts.held && `Cannot be applied: ${facts.held}`;
  const terms = [
    ...(held === undefined ? [] : [`${held}.`]),
    ...(facts.unsent && job.isBeforeMerge && !job.isMerged ? [UNSENT_ADVICE] : []),
    ...(superseded === undefined ? [] : [`It cannot be retried: ${superseded}.`]),
    ...(approvers.length === 0 ? [] : [`Approved by ${approvers.join(", ")}.`]),
    ...(revision === undefined ? [] : [`Desired state is at revision ${String(revision)}.`]),
    ...earlier.map((each) => `Replaces plan ${each.plan} (${each.state}).`),
    ...job.notes,
    ...(job.procedureNotes ?? []),
    ...(job.terms?.lines ?? []),
    ...brief.terms,
    `Plan digest: ${digest}`,
  ];
  const ending = distinctReasons(facts);
  const outcomes = [...grouped(ending.outcomes, ({ kind, message = "" }) => `${kind}${message && `: ${message}`}`)].map(
    ([text, devices]) => `${deviceRanges(devices.map(({ name }) => name))}: ${text}`,
  );
  const display: PlanDisplay = {
    plan,
    digest,
    title: `${awaitedStep(facts.procedure) === undefined ? headline : `Plan ${plan} waits for a person`}: ${subject(job)}`,
    review: { ...brief, terms },
    outcomes: [
      ...ending.reasons.map((reason) => `Reason: ${reason}`),
      ...outcomes,
      ...stateLines(facts.outcomes),
      ...(facts.procedure ? procedureLines(facts.procedure) : []),
    ],
    next: [`tenure plan show ${plan}`, ...(facts.commands ?? [])],
    setLines,
  };
  return {
    statuses: [
      {
        check: "apply",
        state: applyState(facts),
        description: held ?? headline,
      },
    ],
    text: planMarkdown(display, limit).join("\n"),
  };
}

/** A forge shows only the first 140 characters. */
function headlineOf(facts: PlanFacts): string {
  const { plan, state, blockers, incomplete, sentBy, late } = facts;
  if (blockers !== undefined) return `Do not merge: ${blockers.join("; ")}`;
  if (incomplete !== undefined) return `Not complete: ${incomplete}`;
  if (facts.pendingReason !== undefined && !facts.unsent)
    return `Plan ${plan} is pending${late === undefined ? ":" : ` on ${deviceRanges(late)};`} ${facts.pendingReason}`;
  if (sentBy !== undefined) return `Applied by the later ${namesText(sentBy.map((each) => `plan ${each}`))}`;
  const step = awaitedStep(facts.procedure);
  if (step !== undefined) return `Plan ${plan} waits at ${step}`;
  if (late === undefined) return `Plan ${plan} is ${stateWord(state)}${stateDetail(facts)}`;
  const subject = facts.unsent ? "No device has the change yet; it" : `Plan ${plan}`;
  return `${subject} is pending on ${deviceRanges(late)}`;
}

function stateDetail({ state, superseded, isPlannedAgain, needsWindow, waitsFor }: PlanFacts): string {
  if (superseded !== undefined) return " and superseded";
  if (isPlannedAgain) return ", and Tenure plans it again";
  if (waitsFor === undefined) return "";
  if (state !== PlanState.waiting) return `, waiting for ${waitsFor}`;
  return ` for ${needsWindow ? "a new window (approve with --at or --hold) and " : ""}${waitsFor}`;
}

/** Late devices do not delay a success, unless no device has the change yet. */
function applyState(facts: PlanFacts): Status["state"] {
  const { state, blockers, incomplete, held } = facts;
  if ((blockers ?? incomplete ?? held) !== undefined) return "failure";
  if (facts.unsent || facts.isPlannedAgain || facts.pendingReason !== undefined) return "pending";
  if (state === PlanState.applied || (facts.late ?? facts.sentBy) !== undefined) return "success";
  return FINAL_PLAN_STATES.has(state) ? "failure" : "pending";
}

/** Devices with the same report share its lines. Losses come first, because a long comment is cut. */
function stateLines(outcomes: PlanFacts["outcomes"]): readonly string[] {
  const ordered = [...outcomes].sort((a, b) => Number(showsStateLoss(b)) - Number(showsStateLoss(a)));
  const reports = grouped(ordered, (outcome) => stateReportItems(outcome).join("\n"));
  return [...reports].flatMap(([text, devices]) => {
    const names = deviceRanges(devices.map(({ name }) => name));
    return text === "" ? [] : text.split("\n").map((line) => `${names}: ${line}`);
  });
}
