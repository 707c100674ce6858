/** Brings the forge up to date with a job. Safe to repeat. */
import { PlanState } from "../../contract/plan-state.ts";
import type { PlanView } from "../../graph/reads.ts";
import { givenApprovals } from "../../graph/reads/plan-reads.ts";
import type { GraphStore } from "../../graph/store.ts";
import { reviewOf } from "../plans/plan-review.ts";
import { planOutcomes, waitsFor } from "../plans/plan-views.ts";
import { jsonDigest } from "./change-digest.ts";
import type { CiContext } from "./ci-context.ts";
import { type CiJob, type JobResult, pullKey, pullRecord, saveJob, savePull } from "./ci-log.ts";
import { isAmbiguous } from "./count-reviews.ts";
import { jobMoveWarnings } from "./job-result.ts";
import { reportMergeGroup } from "./merge-group.ts";
import { planChain } from "./plan-chain.ts";
import { publish } from "./publish.ts";
import { type PlanFacts, outcomeReport, previewReport, refusalReport } from "./report-text.ts";

export async function reportJob(context: CiContext, job: CiJob): Promise<void> {
  if (job.result === undefined) return;
  const changes = await (job.kind === "plan" ? reportPreview : reportOutcome)(context, job, job.result);
  if (changes !== undefined) await saveJob(context.log, { ...job, reportError: undefined, ...changes });
}

type Changes = Promise<Partial<CiJob> | undefined>;

async function reportPreview(context: CiContext, job: CiJob, result: JobResult): Changes {
  if (job.isMergeGroup) return reportMergeGroup(context, job, result);
  const { forge, log } = context;
  const pull = await forge.pullRequest(job.commit.pullRequest?.number ?? 0);
  if (pull.state !== "open" || pull.headCommit !== job.commit.id || laterJobs(context, job).length > 0) {
    const message = "the pull request has a newer commit or job, or is no longer open; this result was not shown";
    return { isDone: true, reportError: { code: "ci-outdated", message } };
  }
  const record = pullRecord(log, job);
  const digest = result.kind === "planned" ? result.digest : undefined;
  const showing = { commit: job.commit.id, digest, input: job.input };
  const moves =
    result.kind === "planned" ? Object.values(await jobMoveWarnings(context, job, result.header)).flat() : [];
  const report =
    result.kind === "refused"
      ? refusalReport(job, result.error)
      : previewReport(
          job,
          { review: await reviewOf(context, result.header), digest: result.digest, limit: forge.commentLimit },
          { isAmbiguous: isAmbiguous(record.shown, showing), blockers: result.blockers ?? [], moves },
        );
  const last = record.shown.at(-1);
  const isSame = last?.commit === showing.commit && last.digest === digest;
  // The forge may store the text although its reply is lost.
  if (!isSame)
    await savePull(log, {
      ...record,
      shown: [...record.shown, { ...showing, time: last?.time ?? "", isUnconfirmed: true }],
    });
  const comment = await publish(context, job, report, async ({ time }) => {
    if (!isSame || last.isUnconfirmed === true)
      await savePull(log, { ...record, shown: [...record.shown, { ...showing, time }] });
  });
  const warnings = moves.length === 0 ? undefined : moves;
  return { comment, warnings, reported: { state: result.kind, details: "" }, isDone: true };
}

async function reportOutcome(context: CiContext, job: CiJob, result: JobResult): Changes {
  const { store, forge } = context;
  // A later job of the commit refreshes this one's plan, and reports from then on.
  if (laterJobs(context, job).some((each) => each.result?.kind === "planned" && each.isRepeat === job.isRepeat))
    return { isDone: true };
  if (result.kind === "refused") {
    const comment = job.isRepeat ? undefined : await publish(context, job, refusalReport(job, result.error));
    return { comment, reported: { state: result.kind, details: "" }, isDone: true };
  }
  const chain = await planChain(store, job);
  const view = chain.at(-1);
  if (view === undefined) return { isDone: true };
  const facts = await planFacts(store, view, chain.slice(0, -1));
  const reported = { state: facts.state, details: jsonDigest(facts) };
  if (reported.details === job.reported?.details) return job.reportError === undefined ? undefined : {};
  const planned = { review: await reviewOf(context, facts.digest), limit: forge.commentLimit };
  const comment = job.isRepeat ? undefined : await publish(context, job, outcomeReport(job, facts, planned));
  return { comment, reported, isDone: facts.state === PlanState.applied || undefined };
}

function laterJobs({ log: { table } }: CiContext, job: CiJob): readonly CiJob[] {
  const key = pullKey(job);
  return table.jobs.slice(table.jobs.findIndex(({ id }) => id === job.id) + 1).filter((each) => pullKey(each) === key);
}

async function planFacts(store: GraphStore, view: PlanView, earlier: readonly PlanView[]): Promise<PlanFacts> {
  const { plan, digest } = view.plan;
  const outcomes = await planOutcomes(store, await store.outcomes(plan));
  return {
    plan,
    digest,
    state: view.state,
    reason: view.latest.reason,
    revision: view.latest.revision,
    waitsFor: await waitsFor(store, view),
    approvers: givenApprovals(await store.approvals(plan)).map(({ approver }) => approver),
    // While a plan runs, a large one would be reported again for each device.
    outcomes:
      view.state === PlanState.applying ? [] : outcomes.map(({ name, kind, message }) => ({ name, kind, message })),
    earlier: earlier.map((each) => ({ plan: each.plan.plan, state: each.state })),
  };
}
