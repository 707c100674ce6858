/** A request that repeats a pending change has nothing to add, and must not look like a failure. */
import type { StoredPlan } from "../../../../contract/activities/plan.ts";
import { FailureType } from "../../../../contract/failure.ts";
import { catchesUp } from "../../../../plan/lifecycle/late-devices.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { unresolvedPartialPlans } from "../../../inventory/transactions/unfinished-plans.ts";
import { lateDevicesOf } from "../lifecycle/plan-questions.ts";
import type { PlannedChange } from "../pending-change.ts";

/** Throws for a plan without a change, if a pending change already waits for each device that it could not read. */
export async function refuseIfPending(
  { store }: ServerContext,
  { unreachable, submission, follows }: PlannedChange["request"],
  { nothingToDo }: StoredPlan,
): Promise<void> {
  // The plan of a commit also records that commit, and its job reports the devices.
  const hasCommit = submission?.kind === "put" && submission.commit !== undefined;
  if (!nothingToDo || unreachable.length === 0 || submission === undefined || hasCommit || follows !== undefined)
    return;
  const unread = new Set(unreachable.map(({ device }) => device));
  const index = await store.planIndex();
  const names = new Map<string, string>();
  const changes: string[] = [];
  for (const view of await unresolvedPartialPlans(store)) {
    const awaited = (await lateDevicesOf(store, view)).filter((each) => catchesUp(each) && unread.has(each.id));
    for (const { id, name } of awaited) names.set(id, name);
    if (awaited.length > 0) changes.push(index.changeOf(view.plan));
  }
  if (names.size < unread.size) return;
  const message = `nothing to change in desired state or on the devices that answer; change ${namesText(changes)} is pending on ${namesText([...names.values()])}`;
  throw new RefusedError(message, [], FailureType.pending, { remedy: `tenure plan show ${changes.at(-1) ?? ""}` });
}
