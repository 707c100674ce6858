/** What is already known to stop the plan of a pull request's merge. */
import type { Reason } from "../../../../plan/review/reason.ts";
import { planScope } from "../../../base/stored/plan-scope.ts";
import { alteredByCommit } from "../../../delivery/plans/holds/altered-holds.ts";
import { previewBlockers } from "../../../delivery/plans/known-blockers.ts";
import type { CiContext } from "../ci-context.ts";
import type { Draft } from "./draft.ts";

export async function draftBlockers(context: CiContext, draft: Draft): Promise<readonly Reason[]> {
  const { job, header, sections, isEmpty } = draft;
  if (isEmpty) return [];
  const known = await previewBlockers(context, { sections });
  if (header.procedure !== undefined || planScope(draft).length === 0) return known;
  const altered = await alteredByCommit(context, {
    proposal: header.proposal,
    ancestors: job.ancestors ?? [],
    condition: job.terms?.window === undefined ? undefined : "start",
  });
  const named = new Set(known.map(({ subject }) => subject?.name));
  return [...known, ...altered.filter(({ subject }) => !named.has(subject?.name))];
}
