import { setTimeout as pause } from "node:timers/promises";
import type { CiJobView } from "../../../contract/api/ci/views.ts";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { withWarnings } from "../../../plan/review/fold-warnings.ts";
import { type TextLine, paragraphs, reviewText } from "../../../plan/review/review-text.ts";
import { CliError } from "../../cli-error.ts";
import { ExitCode } from "../exit-code.ts";
import { commitText } from "../output/value-text.ts";
import { displayLines, planDisplay, reviewDocuments } from "../plans/plan-display.ts";
import { redactedLines, redactedReview, unlessWithheld } from "../plans/redacted-review.ts";
import type { Session } from "../session.ts";
import { patiently } from "../wait.ts";
import { applyExitCode, applyLines } from "./apply-result.ts";
import { briefReview } from "../../../plan/review/brief/brief-review.ts";
import { reasonsByCause } from "../../../plan/review/brief/stale-reasons.ts";

const WAIT_SECONDS = 20;
/** While a procedure runs, or a calendar is closed for some devices of the plan. */
const SHORT_WAIT_SECONDS = 1;
const REPORT_POLLS = 120;
const REPORT_PAUSE_MS = 250;
const WITHHELD_PREVIEW =
  "This plan holds a secret in clear text, so it is not shown here. Review it in the pull request.";

function readJob(session: Session, job: string, wait = 0): Promise<CiJobView> {
  return patiently(session, () => session.api.call("GET /v1/ci/jobs/:job", { params: { job }, query: { wait } }));
}

/** Rejects with the job's refusal. */
async function plannedJob(session: Session, job: string): Promise<CiJobView> {
  session.progress.show("planning");
  let view = await readJob(session, job, WAIT_SECONDS);
  while (view.state === "running") {
    if (view.reportError?.code === "internal") throw new CliError(view.reportError);
    if (view.reportError !== undefined) {
      session.progress.notice(`retrying: ${view.reportError.message}`);
      await pause(1000);
    }
    view = await readJob(session, job, WAIT_SECONDS);
  }
  if (view.error === undefined) return view;
  for (const note of view.procedureNotes ?? []) session.remark(note);
  warnIfUnreported(session, view);
  throw new CliError(view.error);
}

function warnIfUnreported(session: Session, { reportError }: CiJobView): void {
  if (reportError !== undefined) session.remark(`Warning: the forge does not show this yet: ${reportError.message}`);
}

export async function showPreview(session: Session, job: string, form: "full" | "brief" = "full"): Promise<CiJobView> {
  const view = await plannedJob(session, job);
  const { fetchPlan } = await import("../plans/plan-file.ts");
  const documents = await unlessWithheld(fetchPlan(session, job, view.header ?? ""));
  const review = documents && reviewDocuments({ ...documents, directories: [`${view.repository}/${view.directory}`] });
  const warnings = [
    ...(view.blockers ?? []),
    ...(view.warnings ?? []),
    ...(view.outdatedReasons ? reasonsByCause(view.outdatedReasons) : (view.outdated ?? [])).map(
      (each) => `outdated: ${each}`,
    ),
  ];
  session.result(view, () =>
    paragraphs<TextLine>([
      [{ text: `Plan for ${view.directory} at ${commitText(view.commit)}`, style: "heading" }],
      review === undefined
        ? [WITHHELD_PREVIEW, ...warnings.map((each) => `Warning: ${each}`)]
        : reviewText(withWarnings(form === "full" ? review : briefReview(review, `tenure ci show ${job}`), warnings)),
      view.procedureNotes ?? [],
      view.review === undefined ? [] : [`${view.review.description}.`],
      [`Change digest: ${view.digest ?? ""}`, ...(view.comment === undefined ? [] : [`Comment: ${view.comment}`])],
    ]),
  );
  return view;
}

export async function followPreview(session: Session, job: string): Promise<ExitCode> {
  const { reported, reportError, blockers } = await showPreview(session, job, "brief");
  if (reported !== undefined) return blockers === undefined ? ExitCode.ok : ExitCode.failed;
  throw new CliError(reportError ?? { code: "forge-timeout", message: "the forge does not show the plan yet" });
}

/** Does not wait for people or for a maintenance window. */
export async function followApply(session: Session, job: string): Promise<ExitCode> {
  const planned = await plannedJob(session, job);
  session.seen.createdPlan = planned.plan;
  const { view, plan } = await reportedOutcome(session, planned);
  const { fetchPlan } = await import("../plans/plan-file.ts");
  const documents = await unlessWithheld(fetchPlan(session, plan.plan, plan.digest));
  const lines =
    documents === undefined
      ? redactedLines(plan, await redactedReview(session, plan), [], "text")
      : displayLines(planDisplay(plan, documents), "text");
  session.result({ ...view, outcome: plan }, () =>
    paragraphs<TextLine>([lines, [...view.notes, ...(view.procedureNotes ?? []), ...applyLines(plan, view)]]),
  );
  warnIfUnreported(session, view);
  return applyExitCode(plan, view);
}

/** Reads the job and its newest plan until they agree. Tenure may replace the plan, or late devices may complete it. */
async function reportedOutcome(
  session: Session,
  first: CiJobView,
): Promise<{ readonly view: CiJobView; readonly plan: PlanDetail }> {
  let view = first;
  for (let poll = 0; ; poll += 1) {
    const plan = await settledPlan(session, view);
    view = await readJob(session, view.job);
    const isReported = view.reported === plan.state && (view.reportedPlan ?? plan.plan) === plan.plan;
    if (isReported || view.reportError !== undefined || poll === REPORT_POLLS) return { view, plan };
    await pause(REPORT_PAUSE_MS);
  }
}

/** Returns when the plan no longer runs, its remaining devices wait for a window, or a step waits for a person. */
async function settledPlan(session: Session, view: CiJobView): Promise<PlanDetail> {
  const plan = view.reportedPlan ?? view.plan ?? "";
  const params = { plan };
  let wait = 0;
  for (;;) {
    const query = { after: PlanState.applying, wait };
    const detail = await patiently(session, () => session.api.call("GET /v1/plans/:plan", { params, query }));
    if (detail.state !== PlanState.applying) return detail;
    const hasClosedDevices = detail.schedule?.some(({ isOpen }) => !isOpen) === true;
    if (hasClosedDevices && (await readJob(session, view.job)).awaitedWindow !== undefined) return detail;
    const awaitsPerson = detail.procedure?.steps.some(({ state }) => state === "waiting") === true;
    if (awaitsPerson && isShown(await readJob(session, view.job), detail)) return detail;
    wait = hasClosedDevices || view.procedure !== undefined ? SHORT_WAIT_SECONDS : WAIT_SECONDS;
    session.progress.show(`plan ${plan} is applying`);
  }
}

/** Whether the forge shows the step that waits, or cannot be told. */
function isShown({ awaitedStep, reportError }: CiJobView, { procedure }: PlanDetail): boolean {
  return reportError !== undefined || awaitedStep === procedure?.activity;
}
