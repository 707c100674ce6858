/** Brings the forge up to date with a job. Safe to repeat. */
import { shortCommit } from "../../../contract/commit.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import { laterCommitText, supersede, supersededText } from "../../delivery/commits/superseded.ts";
import type { PullRequest } from "../../base/forges/forge.ts";
import { decide } from "../../delivery/plans/decisions/decide.ts";
import { reviewOf } from "../../delivery/plans/plan-review.ts";
import { withWarnings } from "../../../plan/review/fold-warnings.ts";
import { storedRouteWarnings } from "../../base/stored/stored-plan.ts";
import { mergeBlockers, releaseIfReverted, writtenPlans } from "./applied-pulls.ts";
import { appliedCommits, applyJobs, separateIds } from "./branch-history.ts";
import { jsonDigest } from "../../base/json-digest.ts";
import type { CiContext } from "./ci-context.ts";
import { type CiJob, type JobResult, KEEP_MS, laterJobs, pullKey, saveJob } from "./ci-log.ts";
import { planChain } from "./plan-chain.ts";
import { reportPreview } from "./previews/report-preview.ts";
import { publish } from "./publish.ts";
import { type PlanFacts, outcomeReport, refusalReport } from "./report-text.ts";
import { approvedHold } from "../../delivery/plans/holds/holds.ts";
import { plannedSetLines } from "../../delivery/plans/render-plan.ts";
import { hasOtherTerms } from "./terms/job-terms.ts";
import { missedWindow } from "./terms/stated-window.ts";
import { type Delivery, awaitsLateOutcome, deliveryOf } from "./outcomes/delivery.ts";
import { holdFacts, planFacts } from "./outcomes/job-facts.ts";
import { sentLater } from "./outcomes/sent-later.ts";
import { procedureJobs } from "./procedures/procedure-jobs.ts";
import { awaitedStep } from "./procedures/procedure-lines.ts";
import { lateDevicesOf, latePlansOf } from "../../delivery/plans/lifecycle/plan-questions.ts";
import { recordFact } from "../../../graph/plans/plan-facts.ts";
import { isOpen, isUndecided } from "../../../plan/lifecycle/change.ts";

/** With `polls`, an open pull request is read again. */
export async function reportJob(context: CiContext, job: CiJob, polls: boolean): Promise<void> {
  if (job.result === undefined) return;
  const changes = await (job.kind === "plan"
    ? reportPreview(context, job, polls)
    : reportOutcome(context, job, job.result, polls));
  if (changes !== undefined) await saveJob(context.log, { ...job, reportError: undefined, ...changes });
}

async function reportOutcome(
  context: CiContext,
  job: CiJob,
  result: JobResult,
  polls: boolean,
): Promise<Partial<CiJob> | undefined> {
  const { store, forge, log } = context;
  const pull = polls ? await forge.pullRequest(job.commit.pullRequest?.number ?? 0) : undefined;
  if (!job.isMerged) await endIfUnwanted(context, job, pull);
  const later = laterJobs(log, job);
  // A later job refreshes or replaces this one's plan, and reports from then on.
  const successors = later.filter(
    (each) => each.kind === "apply" && each.result?.kind === "planned" && each.isRepeat === job.isRepeat,
  );
  if (successors.length > 0) {
    if (!(await outlivesMerge(context, job, successors))) return { isDone: true };
    if (!job.isMerged) return { isMerged: true };
  }
  if (result.kind === "refused") {
    for (const each of applyJobs(context, job.directory))
      if (!each.isDone) await endIfUnwanted(context, each, undefined);
    const comment = job.isRepeat ? undefined : await publish(context, job, refusalReport(job, result.error));
    return { comment, reported: { state: result.kind, details: "" }, isDone: true };
  }
  const chain = await planChain(store, job);
  const view = chain.at(-1);
  if (view === undefined) return { isDone: true };
  const mayBeMerged = job.isBeforeMerge === true && !job.isMerged && pull?.state !== "merged";
  if (mayBeMerged) await releaseIfReverted(context, job);
  const delivery = await deliveryOf(context, job, view);
  if (delivery === undefined && (await awaitsLateOutcome(store, view))) return undefined;
  const { sentBy, isExpected } = delivery === undefined && !mayBeMerged ? await sentLater(context, job, view) : {};
  const missed =
    view.state === PlanState.waiting && view.plan.plan === result.plan
      ? missedWindow(job, context.timeZone)
      : undefined;
  if (missed !== undefined) await recordFact(store, view.plan.plan, "Missed", missed);
  const hold = await holdFacts(context, view);
  const facts: PlanFacts = {
    ...(await planFacts(context, view, chain.slice(0, -1))),
    ...(delivery && mayBeMerged ? await beforeMerge(context, job, view, delivery) : delivery),
    ...hold,
    held: hold.held ?? missed,
    sentBy,
  };
  const reported = { state: facts.state, details: jsonDigest(facts), plan: facts.plan };
  const isOver = mayBeMerged
    ? pull?.state === "closed" && !appliedCommits(context, job.directory).includes(job.commit.id)
    : isSettled(facts, isExpected);
  // The job of a procedure never expires.
  const isOld = Date.now() - job.created > KEEP_MS.apply;
  const isDone = ((isOver || isOld) && !isOpen(view)) || undefined;
  if (reported.details === job.reported?.details) return (isDone ?? job.reportError) ? { isDone } : undefined;
  const setLines = await plannedSetLines(context, facts.digest);
  const routeWarnings = isUndecided(view) ? await storedRouteWarnings(store, view.plan.contents) : [];
  const review = withWarnings(await reviewOf(context, facts.digest), routeWarnings);
  const planned = { review, limit: forge.commentLimit, setLines };
  const { text, statuses } = outcomeReport(job, facts, planned);
  const keepsComment =
    (!job.isMerged && later.some(({ commit }) => commit.id !== job.commit.id)) ||
    (await onlyMerges(context, job, view));
  const comment = job.isRepeat
    ? undefined
    : await publish(context, job, keepsComment ? { statuses } : { text, statuses });
  const window = view.state === PlanState.applying ? facts.waitsFor : undefined;
  const { blockers, late, unsent, pendingReason, incomplete } = facts;
  return {
    comment,
    reported,
    blockers,
    late,
    unsent,
    pendingReason,
    incomplete,
    sentBy,
    awaitedWindow: window,
    awaitedStep: awaitedStep(facts.procedure),
    isDone,
  };
}

/**
 * In an open pull request, an incomplete plan is one of the reasons not to merge. A waiting resource is none: the pull
 * request that supplies its configuration may have to wait for this merge.
 */
async function beforeMerge(
  context: CiContext,
  job: CiJob,
  view: PlanView,
  { incomplete, onlyWaits, pendingReason, ...delivery }: Delivery,
): Promise<Pick<PlanFacts, "blockers" | keyof Delivery>> {
  const [blocker = incomplete] = await mergeBlockers(context, job, view.latest.revision);
  return {
    ...delivery,
    pendingReason: onlyWaits ? undefined : pendingReason,
    blockers: blocker === undefined ? undefined : [blocker],
  };
}

/** Whether the report of a merged commit can no longer change. `isExpected`: a later plan may still send its change. */
function isSettled(
  { state, late, pendingReason, incomplete, superseded, sentBy }: PlanFacts,
  isExpected = false,
): boolean {
  if (state === PlanState.applied) return (late ?? pendingReason ?? incomplete) === undefined;
  return sentBy !== undefined || (superseded !== undefined && !isExpected);
}

/** Late devices may catch up after the merge, whose own plan is empty. */
async function outlivesMerge(context: CiContext, job: CiJob, successors: readonly CiJob[]): Promise<boolean> {
  const isUnfinished = job.reported?.state === PlanState.partial || job.late !== undefined;
  if (!job.isBeforeMerge || !isUnfinished) return false;
  for (const each of successors) {
    const view = (await planChain(context.store, each)).at(-1);
    if (view === undefined || !(await onlyMerges(context, each, view))) return false;
  }
  return true;
}

/** The comment shows what was applied before the merge. */
async function onlyMerges(context: CiContext, job: CiJob, { plan }: PlanView): Promise<boolean> {
  const isEmpty = plan.operations === 0 && plan.body === undefined;
  if (job.isBeforeMerge || plan.isProcedure || !isEmpty) return false;
  const ranProcedure = procedureJobs(context).some(
    (each) => pullKey(each) === pullKey(job) && each.reported?.state === PlanState.applied,
  );
  return ranProcedure || (await writtenPlans(context, job)).length > 0;
}

/** Storing a later plan supersedes this one. This covers the later commits that got no plan, and withdraws what still waits. */
async function endIfUnwanted(context: CiContext, job: CiJob, pull: PullRequest | undefined): Promise<void> {
  const { store } = context;
  const chain = await planChain(store, job);
  const plans = chain.map(({ plan }) => plan.plan);
  const reason = unwantedBecause(context, job, pull, { plans, isHeld: await wasHeld(context, job, chain) });
  for (const view of chain) {
    // It must stay possible to continue it, or to take it back.
    if (view.plan.isProcedure && view.state === PlanState.applying) continue;
    if (reason !== undefined && supersededText(store, view) === undefined) await supersede(store, view, reason);
    // A partial plan is never superseded, but its late devices must not get an abandoned change.
    if (job.isBeforeMerge && pull?.state === "closed" && view.state === PlanState.partial)
      await stopLateDevices(context, view);
    const comment = supersededText(store, view);
    if (comment !== undefined && isUndecided(view))
      await decide(context, view.plan.plan, { name: "withdraw", args: { actor: view.plan.author, comment } });
  }
}

/** The plans that Tenure makes in place of a held one get its approvals a moment later. */
async function wasHeld(context: CiContext, job: CiJob, chain: readonly PlanView[]): Promise<boolean> {
  if (separateIds(context, job.directory).includes(job.commit.id)) return true;
  for (const view of chain)
    if (view.state === PlanState.held || (await approvedHold(context.store, view)) !== undefined) return true;
  return false;
}

/** A plan that a calendar holds has the approvals already, so it must be withdrawn. */
async function stopLateDevices(context: CiContext, view: PlanView): Promise<void> {
  const { store } = context;
  const { plan, author } = view.plan;
  if ((await lateDevicesOf(store, view)).length > 0)
    await recordFact(store, plan, "Stopped", "cancelled by closing its pull request");
  const args = { actor: author, comment: "its pull request was closed" };
  for (const late of (await latePlansOf(store, view)).filter(isUndecided))
    if (late.isAutomatic) await decide(context, late.id, { name: "withdraw", args });
}

/** `plans` are the job's own. If one has a hold, a later commit that has a plan has decided about it already. */
function unwantedBecause(
  context: CiContext,
  job: CiJob,
  pull: PullRequest | undefined,
  { plans, isHeld }: { readonly plans: readonly string[]; readonly isHeld: boolean },
): string | undefined {
  const { id } = job.commit;
  if (job.isBeforeMerge) {
    const head = [pull?.headCommit ?? id, ...laterJobs(context.log, job).map(({ commit }) => commit.id)].find(
      (each) => each !== id,
    );
    if (head !== undefined) return `its pull request has the later commit ${shortCommit(head)}`;
    if (isHeld && pull?.state === "open" && hasOtherTerms(job, pull, context.timeZone))
      return "the terms of its pull request changed";
    return pull?.state === "closed" ? "its pull request was closed" : undefined;
  }
  // It ends only with its files: see `endDroppedProcedures`.
  if (job.procedure !== undefined) return undefined;
  const jobs = applyJobs(context, job.directory);
  const position = jobs.findIndex((each) => each.id === job.id);
  const later = jobs
    .slice(position + 1)
    .filter((each) => !each.isOffBranch && each.commit.id !== id && each.ancestors?.includes(id));
  const endsPlan = (each: CiJob): boolean =>
    each.result?.kind === "refused" ? !plans.some((plan) => each.keptHolds?.includes(plan)) : !isHeld;
  const { commit, result } = later.find(endsPlan) ?? {};
  return commit && result && laterCommitText(commit.id, result.kind === "planned" ? result.plan : undefined);
}
