/** `ci apply`: opens the plan of a merged commit, or of a reviewed pull request. The forge, not CI, says which it is. */
import type { CiApplyRequest } from "../../../contract/api/ci/requests.ts";
import { shortCommit } from "../../../contract/commit.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import { laterCommitText, supersededText } from "../../delivery/commits/superseded.ts";
import { conflict } from "../../base/request-error.ts";
import { headAttempts, replacedHeads } from "./applied-pulls.ts";
import { openPull } from "./before-merge.ts";
import { ancestorsAmong, appliedCommits, applyJobs, separateIds, unappliedJobs } from "./branch-history.ts";
import { type CiContext, originOf } from "./ci-context.ts";
import { type CiJob, pullRecord } from "./ci-log.ts";
import { planChain } from "./plan-chain.ts";
import { authorshipOf } from "./reviews/authorship.ts";
import { withReviews } from "./reviews/reviewed-commits.ts";
import { commitLink, newJob, submitJob } from "./submit-job.ts";
import { keptHolds } from "./kept-holds.ts";
import { unapprovedWindow } from "./terms/stated-window.ts";

export async function startApply(context: CiContext, request: CiApplyRequest, actor: string): Promise<CiJob> {
  const { forge, settings, store } = context;
  const { checkout, directory, content, allowDiverged } = request;
  const open = await openPull(context, request);
  const id = open?.headCommit ?? checkout.id;
  const pull = open ?? (await forge.mergedPullRequest(id));
  const job: CiJob = {
    ...newJob(context, "apply", directory, commitLink(context, id, pull)),
    isBeforeMerge: open && true,
    pipeline: request.pipeline,
  };
  const earlier = (open ? headAttempts(context, job) : applyJobs(context, directory))
    .filter((each) => each.commit.id === id && each.submission !== undefined && each.result?.kind !== "refused")
    .at(-1);
  const chain = earlier === undefined ? [] : await planChain(store, earlier);
  const last = chain.at(-1);
  const wasApplied = last?.state === PlanState.applied;
  if (earlier !== undefined && (isUnderWay(context, earlier, chain) || (open && wasApplied))) return earlier;

  const { heads, reverts } = await replacedHeads(context, job);
  const [applied, unapplied] = [appliedCommits(context, directory), unappliedJobs(context, directory)];
  const separate = separateIds(context, directory);
  const ancestors = await ancestorsAmong(context, id, [
    ...store.origins.table.map(({ commit }) => commit).filter((each) => checkout.ancestors.includes(each)),
    ...applied,
    ...separate,
    ...unapplied.map(({ commit }) => commit.id),
  ]);
  // A separate commit puts only its own documents, so it replaces no other.
  const isInOrder = !separate.includes(id) || (last !== undefined && supersededText(store, last) !== undefined);
  const isDiverged = isInOrder && !applied.every((each) => ancestors.includes(each) || heads.includes(each));
  const isOvertaken = isInOrder && !isDiverged && (await checkOvertaken(context, id, unapplied.at(-1), allowDiverged));
  const isMerged = !open && (await forge.descendsFrom(await forge.branchHead(settings.branch), id));
  const included = unapplied.filter(({ commit }) => commit.id !== id && ancestors.includes(commit.id));
  const carried = included.at(-1);
  const authored = await withReviews(
    context,
    { ...job, ...(await authorshipOf(context, pull, checkout, carried)) },
    request,
    { pull, carried },
  );
  // The job outlives its plan's record, which may have been pruned.
  const isRepeat = wasApplied || earlier?.reported?.state === PlanState.applied || earlier?.isRepeat;
  const obstacle =
    (isMerged || open ? undefined : `commit ${shortCommit(id)} is not on the branch ${settings.branch}`) ??
    (reverts === undefined
      ? undefined
      : `the plan reverts pull request ${String(reverts)}, which was applied and closed`) ??
    (pull ? undefined : `commit ${shortCommit(id)} is not the merge of a pull request into ${settings.branch}`) ??
    (isDiverged || isOvertaken ? "the commit replaces a newer or diverged one" : undefined) ??
    (isRepeat === true || applied.includes(id) ? `commit ${shortCommit(id)} was applied before` : undefined) ??
    rejection(chain) ??
    (await unapprovedWindow(store, included));
  const started: CiJob = {
    ...authored,
    keptHolds: await keptHolds(context, request),
    ancestors,
    revision: await store.currentRevision(),
    appliedBefore: store.origins.table.find(({ origin }) => origin === originOf(context, directory))?.commit,
    isOffBranch: !isMerged || (isDiverged && allowDiverged !== true) || undefined,
    notes: obstacle === undefined ? authored.notes : [`No review counts: ${obstacle}.`],
    needsManualApproval: obstacle !== undefined || undefined,
    isRepeat,
  };
  return submitJob(context, started, {
    content,
    checkout,
    pull,
    actor,
    follows: last === undefined || wasApplied ? undefined : { kind: "refresh", plan: last.plan.plan },
    commit: () => ({
      link: job.commit,
      ancestors,
      authors: started.authors,
      allowDiverged,
      unmerged: !isMerged || undefined,
    }),
  });
}

/** Whether a later commit has had its job. Error: `superseded`, unless that is allowed. */
async function checkOvertaken(
  context: CiContext,
  id: string,
  newest: CiJob | undefined,
  isAllowed = false,
): Promise<boolean> {
  if (newest === undefined || newest.commit.id === id) return false;
  const isOvertaken = (await ancestorsAmong(context, newest.commit.id, [id])).length > 0;
  if (!isOvertaken || isAllowed) return isOvertaken;
  const reason = laterCommitText(newest.commit.id, newest.result?.kind === "planned" ? newest.result.plan : undefined);
  throw conflict("superseded", `commit ${shortCommit(id)} is superseded: ${reason}`, "repeat the job of that commit");
}

/** Such a job is joined. A new plan would lose its approvals, or find no change and hide that it was partial. */
function isUnderWay({ log }: CiContext, job: CiJob, chain: readonly PlanView[]): boolean {
  const last = chain.at(-1);
  if (job.result === undefined) return true;
  if (last === undefined || last.state === PlanState.applied) return false;
  if (last.state === PlanState.waiting && pullRecord(log, job).usedBy === last.plan.plan) return true;
  return chain.some(
    ({ state }) => state === PlanState.held || state === PlanState.applying || state === PlanState.partial,
  );
}

function rejection(chain: readonly PlanView[]): string | undefined {
  const rejected = chain.find(({ state }) => state === PlanState.rejected || state === PlanState.cancelled);
  return rejected && `plan ${rejected.plan.plan} of this commit was ${rejected.state}`;
}
