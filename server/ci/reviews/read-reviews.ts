/** Reads the reviews that are valid for a plan. The status before the merge and the approval both ask here. */
import type { PullRequest } from "../../forges/forge.ts";
import { userOf } from "../../forges/settings.ts";
import { expiredRoles } from "../../identity/oidc-user.ts";
import { moveWarnings } from "../../plans/moved-services.ts";
import { readHeader } from "../../plans/plan-document.ts";
import { unlessPruned } from "../../plans/stored-plan.ts";
import { RequestError } from "../../request-error.ts";
import type { CiContext } from "../ci-context.ts";
import { type CiJob, pullRecord } from "../ci-log.ts";
import { type CountedReviews, countReviews, notCounted } from "../count-reviews.ts";

/** `digest` is the change digest. If the forge fails, no review counts. */
export async function readReviews(
  context: CiContext,
  job: CiJob,
  { header, digest }: Readonly<Record<"header" | "digest", string>>,
  known?: PullRequest,
): Promise<CountedReviews> {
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
  const { approvals, notes } = countReviews({
    ...read,
    shown: pullRecord(log, job).shown,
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
