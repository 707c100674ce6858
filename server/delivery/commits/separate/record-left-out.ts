/** Makes commits separate when a plan that leaves them out is stored. */
import type { SeparateCommit } from "../../../../contract/commit.ts";
import type { StorePlanRequest } from "../../../../contract/activities/plan.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { separateCommit } from "../../../base/stored/origins.ts";
import { asSeparate, leftOutBy } from "./footprint.ts";
import { recordSeparate } from "./separate-commits.ts";

/**
 * Returns the commits that the plan leaves out. Its own commit becomes separate too, so that a later plan of it has the
 * same change whatever becomes of them, and so that any of them may be applied first.
 */
export async function recordLeftOut(
  store: GraphStore,
  { submission, proposal, body }: Pick<StorePlanRequest, "submission" | "proposal" | "body">,
): Promise<readonly SeparateCommit[]> {
  if (submission?.kind !== "put" || submission.commit === undefined || proposal === undefined) return [];
  const left = await leftOutBy(store, proposal);
  if (left.length === 0 && separateCommit(store, submission.commit) === undefined) return left;
  const own =
    body === undefined ? [] : [await asSeparate(store, { ...submission, commit: submission.commit }, proposal)];
  await recordSeparate(store, [...left, ...own]);
  return left;
}
