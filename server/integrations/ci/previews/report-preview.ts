/** Keeps the comment and statuses of an open pull request true, until it has a newer commit or job. Safe to repeat. */
import { PlanState } from "../../../../contract/plan-state.ts";
import { reviewOf } from "../../../delivery/plans/plan-review.ts";
import { omittedNoteWarnings } from "../../../delivery/plans/plan-detail.ts";
import { keptContents, storedRouteWarnings, unlessPruned } from "../../../base/stored/stored-plan.ts";
import { headAttempts, heldError, holderOf } from "../applied-pulls.ts";
import { jsonDigest } from "../../../base/json-digest.ts";
import { hasSameReads, shownChange } from "../change-digest.ts";
import type { CiContext } from "../ci-context.ts";
import { type CiJob, KEEP_MS, laterJobs, pullRecord, savePull } from "../ci-log.ts";
import { isAmbiguous } from "../count-reviews.ts";
import { reportMergeGroup } from "../merge-group.ts";
import { type Report, type Status, publish } from "../publish.ts";
import { type Cautions, previewReport, refusalReport } from "../report-text.ts";
import { jobMoveWarnings } from "../reviews/read-reviews.ts";
import { reviewVerdict } from "../reviews/review-verdict.ts";
import { cancelledPlans } from "./cancelled-plans.ts";
import { draftBlockers } from "./draft-blockers.ts";
import { type Draft, readDraft, shownPreviews } from "./draft.ts";
import { changesSincePreview, outdatedBecause } from "./outdated.ts";
import { withWarnings } from "../../../../plan/review/fold-warnings.ts";
import { reasonMessages } from "../../../../plan/review/reason.ts";
import { plannedSetLines } from "../../../delivery/plans/render-plan.ts";
import { staleHoldWarnings } from "../../../delivery/plans/holds/stale-warnings.ts";

type Changes = Promise<Partial<CiJob> | undefined>;

/** Without `polls`, the forge is asked only if something has changed in Tenure. */
export async function reportPreview(context: CiContext, job: CiJob, polls: boolean): Changes {
  if (job.isMergeGroup) return reportMergeGroup(context, job);
  const later = laterJobs(context.log, job);
  if (later.length > 0) {
    // An apply job starts only with complete reviews, which it may have read before the next poll.
    const isReviewed = later.every(({ isBeforeMerge, commit }) => isBeforeMerge && commit.id === job.commit.id);
    return isReviewed && job.review?.state !== "success" ? conclude(context, job, "success", "Reviewed") : ended(job);
  }
  const isOld = Date.now() - job.created > KEEP_MS.plan;
  const done = isOld ? undefined : await unlessPruned(update(context, job, polls).then((changes) => ({ changes })));
  return done === undefined ? conclude(context, job, "pending", "The plan is too old. Repeat the job") : done.changes;
}

async function update(context: CiContext, job: CiJob, polls: boolean): Changes {
  const { forge, log } = context;
  const attempt = headAttempts(context, job).at(-1);
  if (attempt?.isBeforeMerge && attempt.reported?.state === PlanState.applied && attempt.blockers === undefined)
    return conclude(context, job, "success", "Applied before the merge");
  const draft = await readDraft(context, job);
  const cautions = draft && (await cautionsOf(context, draft));
  const local = jsonDigest([cautions]);
  if (!polls && job.reportError === undefined && job.reported?.details.startsWith(local) === true) return undefined;
  const pull = await forge.pullRequest(job.commit.pullRequest?.number ?? 0);
  // Nothing watches it from here on, and reopening need not start a job.
  if (pull.state === "closed" && job.reported !== undefined && ownsStatuses(context, job))
    return conclude(context, job, "pending", "The pull request was closed. Repeat the plan job if you reopen it");
  if (pull.state !== "open" || pull.headCommit !== job.commit.id) return ended(job);
  if (job.result?.kind === "refused") {
    const comment = await show(context, job, refusalReport(job, job.result.error));
    return { comment, reported: { state: "refused", details: "" }, isDone: true };
  }
  if (draft === undefined || cautions === undefined) return undefined;
  const verdict = await reviewVerdict(context, draft, pull);
  const reported = { state: "planned", details: local + jsonDigest(verdict) };
  if (reported.details === job.reported?.details && job.reportError === undefined) return undefined;
  if (job.reported === undefined) await markOutdated(context, job);
  const { changes = await changesSincePreview(context, job) } = job;
  const { digest, headerDigest } = draft;
  const isBeforeMerge = context.settings.apply === "before-merge";
  const notes = [...(await omittedNotes(context, draft)), ...(await routeWarnings(context, draft))];
  const setLines = await plannedSetLines(context, headerDigest);
  const { text, statuses } = previewReport(
    job,
    { review: withWarnings(await reviewOf(context, headerDigest), notes), digest, limit: forge.commentLimit, setLines },
    {
      ...cautions,
      verdict,
      changes,
      isBeforeMerge,
      isAmbiguous: isAmbiguous(pullRecord(log, job).shown, { commit: job.commit.id, digest, input: job.input }),
    },
  );
  // A new pipeline on GitLab lacks the status of an earlier attempt.
  const needsGate = !attempt || (job.reported === undefined && attempt.pipeline !== job.pipeline);
  const gate: Status = {
    check: "apply",
    state: "pending",
    description: "Not applied. Run the apply job after the review",
  };
  const comment = await show(context, job, {
    text,
    statuses: [...statuses, ...(isBeforeMerge && needsGate ? [gate] : [])],
  });
  return {
    comment,
    reported,
    changes,
    warnings: unlessEmpty(cautions.moves),
    blockers: unlessEmpty(reasonMessages(cautions.blockers)),
    blockedBy: unlessEmpty(cautions.blockers),
    outdated: unlessEmpty(reasonMessages(cautions.outdated)),
    outdatedReasons: unlessEmpty(cautions.outdated),
    review: { state: verdict.state, description: verdict.description },
  };
}

async function omittedNotes({ store }: CiContext, { headerDigest, contentsDigest }: Draft): Promise<readonly string[]> {
  return omittedNoteWarnings(store, headerDigest, (await keptContents(store, contentsDigest))?.notes);
}

async function routeWarnings({ store }: CiContext, { job, contentsDigest }: Draft): Promise<readonly string[]> {
  const ofProcedure = job.result?.kind === "planned" ? job.result.routeWarnings : undefined;
  return ofProcedure ?? storedRouteWarnings(store, contentsDigest);
}

function unlessEmpty<Each>(list: readonly Each[]): readonly Each[] | undefined {
  return list.length === 0 ? undefined : list;
}

/** Statuses belong to the commit, which another pull request may have too. */
function ownsStatuses({ log }: CiContext, job: CiJob): boolean {
  return log.table.jobs.every(
    (each) => each.commit.id !== job.commit.id || each.commit.pullRequest?.url === job.commit.pullRequest?.url,
  );
}

async function cautionsOf(context: CiContext, draft: Draft): Promise<Cautions> {
  const { job, sections, isEmpty, headerDigest } = draft;
  const holder = await holderOf(context, draft);
  const blockers = await draftBlockers(context, draft);
  const cancelled = await cancelledPlans(context, draft);
  const writer = { sections, body: draft.body, blockedBy: blockers, supersedes: cancelled.map(({ plan }) => plan) };
  const spoils = isEmpty ? [] : await staleHoldWarnings(context, writer);
  return {
    waitsFor: holder && (await heldError(context, holder)).message,
    outdated: await outdatedBecause(context, draft),
    blockers,
    moves: [
      ...cancelled.map(({ warning }) => warning),
      ...Object.values(await jobMoveWarnings(context, job, headerDigest)).flat(),
      ...spoils,
    ],
  };
}

/** An outdated plan must be replaced, usually from newer files of the branch, so that is no swap by CI. */
async function markOutdated(context: CiContext, job: CiJob): Promise<void> {
  const earlier = await unlessPruned(readDraft(context, shownPreviews(context, job).at(-1)));
  if (earlier?.job.commit.id !== job.commit.id || earlier.job.permissions?.digest !== job.permissions?.digest) return;
  if (((await unlessPruned(outdatedBecause(context, earlier))) ?? []).length === 0) return;
  const record = pullRecord(context.log, job);
  const shown = record.shown.map((each) =>
    each.input === earlier.job.input || each.digest === earlier.digest ? { ...each, isOutdated: true as const } : each,
  );
  await savePull(context.log, { ...record, shown });
}

/** Publishes the report, and records from when the comment showed the job's plan. */
async function show(context: CiContext, job: CiJob, report: Report): Promise<string | undefined> {
  const { log } = context;
  const record = pullRecord(log, job);
  const planned = job.result?.kind === "planned" ? job.result : undefined;
  const digest = planned?.digest;
  const change = planned && (await shownChange(context, planned, job));
  const showing = { commit: job.commit.id, digest, change, input: job.input };
  const last = record.shown.at(-1);
  const isSame =
    last?.commit === showing.commit &&
    last.digest === digest &&
    hasSameReads(last.change, change) &&
    last.change?.losses === change?.losses;
  // The forge may store the text although its reply is lost.
  if (!isSame)
    await savePull(log, {
      ...record,
      shown: [...record.shown, { ...showing, time: last?.time ?? "", isUnconfirmed: true }],
    });
  return publish(context, job, wanted(context, report), async ({ time }) => {
    if (!isSame || last.isUnconfirmed === true || last.isOutdated === true || last.input !== job.input)
      await savePull(log, { ...record, shown: [...record.shown, { ...showing, time }] });
  });
}

function wanted({ settings }: CiContext, report: Report): Report {
  return { ...report, statuses: report.statuses.filter(({ check }) => check !== "review" || settings.reviewStatus) };
}

async function conclude(context: CiContext, job: CiJob, state: Status["state"], description: string): Changes {
  const statuses = (["plan", "review"] as const).map((check) => ({ check, state, description }));
  await publish(context, job, wanted(context, { statuses }));
  return { reported: { state: job.result?.kind ?? "", details: "" }, review: { state, description }, isDone: true };
}

function ended({ reported }: CiJob): Partial<CiJob> {
  const message = "the pull request has a newer commit or job, or is no longer open; this result was not shown";
  return { isDone: true, reportError: reported === undefined ? { code: "ci-outdated", message } : undefined };
}
