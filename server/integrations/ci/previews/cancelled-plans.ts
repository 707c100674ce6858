/** The held plans that merging a pull request would supersede. `supersedeAncestors` decides the same at the merge. */
import { commitText } from "../../../../contract/commit.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import { heldFor } from "../../../delivery/calendars/schedule-views.ts";
import { leftOutBy } from "../../../delivery/commits/separate/footprint.ts";
import { heldCommits } from "../../../delivery/commits/separate/held-commits.ts";
import { isCarriedBy } from "../../../delivery/plans/holds/held-changes.ts";
import { type CiContext, originOf } from "../ci-context.ts";
import type { Draft } from "./draft.ts";

interface CancelledPlan {
  readonly plan: string;
  readonly warning: string;
}

export async function cancelledPlans(context: CiContext, draft: Draft): Promise<readonly CancelledPlan[]> {
  const { store } = context;
  const { job, header, sections, body } = draft;
  if (header.procedure !== undefined) return [];
  const origin = originOf(context, job.directory);
  const held = await heldCommits(context, (each) => each === origin);
  if (held.length === 0) return [];
  const included = new Set(job.ancestors);
  for (const { commit } of await leftOutBy(store, header.proposal)) included.delete(commit.link.id);
  const cancelled: CancelledPlan[] = [];
  for (const { view, separate } of held) {
    const { link, unmerged } = separate.commit;
    if (unmerged === true || !included.has(link.id) || view.state === PlanState.applying) continue;
    if (await isCarriedBy(context, view, { sections, body })) continue;
    const { plan } = view.plan;
    const warning =
      `merging this pull request cancels plan ${plan} of ${commitText(link)}, because it reverts or alters that change. ` +
      `That plan is scheduled for ${await heldFor(context, view)}`;
    cancelled.push({ plan, warning });
  }
  return cancelled;
}
