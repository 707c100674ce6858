/** Reads the reviews that are valid for a plan. The status before the merge and the approval both ask here. */
import type { PullRequest } from "../../../base/forges/forge.ts";
import { userOf } from "../../../base/forges/settings.ts";
import { expiredRoles } from "../../../base/identity/oidc-user.ts";
import { moveWarnings } from "../../../delivery/plans/moved-services.ts";
import { readHeader } from "../../../base/stored/plan-document.ts";
import { unlessPruned } from "../../../base/stored/stored-plan.ts";
import { RequestError } from "../../../base/request-error.ts";
import type { CiContext } from "../ci-context.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import { applyJobs } from "../branch-history.ts";
import { differencesFromShown } from "../change-digest.ts";
import { type CiJob, type JobPlan, pullKey, pullRecord } from "../ci-log.ts";
import { type CountedReviews, type Showing, countReviews, notCounted, reviewedShowings } from "../count-reviews.ts";
import { planChain } from "../plan-chain.ts";

const SPENDING: readonly PlanState[] = [PlanState.applied, PlanState.partial, PlanState.rejected, PlanState.cancelled];

/** `digest` is the change digest. If the forge fails, no review counts. */
export async function readReviews(
  context: CiContext,
  job: CiJob,
  plan: JobPlan & { readonly digest: string },
  known?: PullRequest,
): Promise<CountedReviews> {
  const { header, digest } = plan;
  const { store, forge, settings, log } = context;
  const none = (...reasons: readonly string[]): CountedReviews => ({
    approvals: [],
    notes: reasons.map((each) => `No review counts: ${each}.`),
  });
  const { removing } = await jobMoveWarnings(context, job, header);
  if (removing.length > 0) return none(...removing);
  const number = job.commit.pullRequest?.number ?? 0;
  let read;
  try {
    read = { pull: known ?? (await forge.pullRequest(number)), reviews: await forge.reviews(number) };
  } catch (error) {
    if (!(error instanceof RequestError) || context.closing.aborted) throw error;
    return none(`${error.message}. Repeat the job to read them again`);
  }
  if (job.isBeforeMerge && (read.pull.state === "closed" || read.pull.headCommit !== job.commit.id))
    return none("the pull request was closed or has a newer commit");
  const { approval } = await readHeader(store, header);
  const { shown } = pullRecord(log, job);
  const differences = new Map<Showing, readonly string[]>();
  for (const showing of reviewedShowings(shown, read.reviews))
    differences.set(showing, await differencesFromShown(context, showing, job, plan));
  const { approvals, notes } = countReviews({
    ...read,
    shown,
    differences,
    acceptsEarlierCommits: !(await hasSpentReviews(context, job)),
    digest,
    userOf: (login) => userOf(settings, login),
    unknownAuthors: approval.author === "may-approve" ? [] : job.unknownAuthors,
    now: Date.now(),
    expiresAfterMs: context.approvalPolicy.expiresAfterMs,
  });
  const checked = approvals.map((each) => ({ ...each, refusal: reviewerRefusal(context, each.user) }));
  return {
    approvals: checked.filter(({ refusal }) => refusal === undefined),
    notes: [
      ...notes,
      ...checked.flatMap(({ review, refusal }) => (refusal === undefined ? [] : notCounted(review, refusal))),
    ],
  };
}

/** A new commit must not bring back a change that was applied and reverted, or that a person stopped. */
async function hasSpentReviews(context: CiContext, job: CiJob): Promise<boolean> {
  const head = job.commit.id;
  for (const each of applyJobs(context, job.directory)) {
    if (!each.isBeforeMerge || pullKey(each) !== pullKey(job) || each.commit.id === head) continue;
    const states = (await planChain(context.store, each)).map(({ state }) => state);
    if (SPENDING.some((state) => state === each.reported?.state || states.includes(state))) return true;
  }
  return false;
}

/** Also looks at the latest previews of the other directories of the pull request. */
export async function jobMoveWarnings(
  { store, log }: CiContext,
  job: CiJob,
  header: string,
): ReturnType<typeof moveWarnings> {
  const bodyOf = async (digest: string): Promise<string | undefined> =>
    (await unlessPruned(readHeader(store, digest)))?.revisionBody;
  const others = new Map<string, string | undefined>();
  for (const { kind, directory, commit, result } of log.table.jobs)
    if (kind === "plan" && directory !== job.directory && commit.pullRequest?.url === job.commit.pullRequest?.url)
      others.set(`the plan for ${directory}`, result?.kind === "planned" ? await bodyOf(result.header) : undefined);
  return moveWarnings(store, await bodyOf(header), others);
}

/** The approval itself checks the roles of a user. */
function reviewerRefusal({ store, access }: CiContext, name: string): string | undefined {
  if (access?.hasUsers() === false) return undefined;
  const user = store.users.table.users.find((each) => each.name === name);
  if (user === undefined) return `there is no user ${name}`;
  const expired = expiredRoles(user, access?.rolesLifetimeMs ?? 0, Date.now());
  return expired && `${expired}. Sign in to the console or with tenure login, then repeat the job or approve the plan`;
}
