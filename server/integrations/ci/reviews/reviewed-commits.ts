/** Which authors of an apply job have had their commits reviewed. */
import type { CiApplyRequest } from "../../../../contract/api/ci/requests.ts";
import type { PullRequest } from "../../../base/forges/forge.ts";
import { unlessPruned } from "../../../base/stored/stored-plan.ts";
import { requireReviewed } from "../before-merge.ts";
import type { CiContext } from "../ci-context.ts";
import type { CiJob } from "../ci-log.ts";
import { readDraft, shownPreviews } from "../previews/draft.ts";
import { inputDigest } from "../terms/job-terms.ts";
import { commitsAfter, unreviewedAuthors } from "./authorship.ts";
import { reviewVerdict } from "./review-verdict.ts";

/** Commits that had their reviews need no other, whatever becomes of this job. */
export async function withReviews(
  context: CiContext,
  job: CiJob,
  { checkout, content }: CiApplyRequest,
  { pull, carried }: { readonly pull: PullRequest | undefined; readonly carried: CiJob | undefined },
): Promise<CiJob> {
  const preview = shownPreviews(context, job)
    .filter(({ commit, commitAuthors }) => commit.id === pull?.headCommit && commitAuthors !== undefined)
    .at(-1);
  const draft = await unlessPruned(readDraft(context, preview));
  const verdict = pull && draft && (await reviewVerdict(context, draft, pull));
  if (job.isBeforeMerge) await requireReviewed(context, draft, verdict);
  if (preview === undefined || verdict?.mutual === undefined) return job;
  // The reviewers did not see a commit that was merged after the preview.
  const isUnseen = carried !== undefined && preview.ancestors?.includes(carried.commit.id) !== true;
  const unseen = isUnseen ? await unreviewedAuthors(context, carried) : [];
  const without = (people: readonly string[]): readonly string[] =>
    job.authors.filter((each) => !people.includes(each) || unseen.includes(each));
  // Nor one whose job was skipped. Unless the files are the same, it cannot be told from a rebased commit.
  const seen = [job.commit.id, preview.commit.id, ...(preview.ancestors ?? [])];
  const others =
    preview.input === inputDigest(content, preview.terms) ? [] : await commitsAfter(context, checkout, carried);
  const unreviewed = others.every(({ id }) => seen.includes(id)) ? without(preview.authors) : job.authors;
  return { ...job, authors: without(verdict.mutual), unreviewed };
}
