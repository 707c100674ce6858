import type { BlameLine } from "../../../contract/api/history/views.ts";
import { requester } from "../../../contract/attribution.ts";
import type { RevisionView } from "../../../graph/reads.ts";
import { approverNames } from "../../../graph/reads/plan-reads.ts";
import type { CacheContext } from "../../base/caches.ts";
import { planPeople } from "../../base/stored/plan-credit.ts";

export function revisionCommit(view: RevisionView | undefined): BlameLine["commit"] {
  return view !== undefined && "commit" in view.cause ? view.cause.commit : undefined;
}

export async function revisionPeople(
  context: CacheContext,
  view: RevisionView | undefined,
): Promise<Pick<BlameLine, "requestedBy" | "plannedAgainBy" | "agent" | "approvers">> {
  const { store } = context;
  const plan = view !== undefined && "plan" in view.cause ? (await store.plan(view.cause.plan))?.plan : undefined;
  const people = plan && (await planPeople(context, plan));
  return {
    requestedBy: requester(revisionCommit(view)) ?? people?.requestedBy,
    plannedAgainBy: people?.plannedAgainBy,
    agent: plan?.agent,
    approvers: plan && approverNames(await store.approvals(plan.plan)),
  };
}
