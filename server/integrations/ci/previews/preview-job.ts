/** What a preview must remember, so that its reviews and later changes can be judged. */
import type { Checkout } from "../../../../contract/api/ci/commits.ts";
import type { PullRequest } from "../../../base/forges/forge.ts";
import { unappliedJobs } from "../branch-history.ts";
import type { CiContext } from "../ci-context.ts";
import type { CiJob } from "../ci-log.ts";
import { authorshipOf } from "../reviews/authorship.ts";
import { inventoryDigest } from "./outdated.ts";

/** Their jobs may still be waiting for a runner. */
const RECENT_COMMITS = 20;

export async function previewJob(
  context: CiContext,
  job: CiJob,
  pull: PullRequest,
  checkout: Checkout,
): Promise<CiJob> {
  const earlier = unappliedJobs(context, job.directory)
    .filter(({ commit }) => checkout.ancestors.includes(commit.id))
    .at(-1);
  return {
    ...job,
    ...(await authorshipOf(context, pull, checkout, earlier)),
    ancestors: previewAncestors(context, job, checkout),
    revision: await context.store.currentRevision(),
    inventory: await inventoryDigest(context.store),
  };
}

export function previewAncestors(context: CiContext, { directory }: CiJob, checkout: Checkout): readonly string[] {
  const unapplied = unappliedJobs(context, directory).map(({ commit }) => commit.id);
  return [...checkout.ancestors.slice(0, RECENT_COMMITS), ...unapplied];
}
