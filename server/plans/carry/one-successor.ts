/**
 * An approved change has one successor at a time. A planning workflow from before a restart continues,
 * and the restarted server starts a second one. The workflow that finishes later stores no plan.
 */
import { FailureType } from "../../../contract/failure.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import { createMutex } from "../../../graph/mutex.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { RefusedError } from "../../refused-error.ts";
import { findPlan } from "../find-plan.ts";
import { isDue, latePlans } from "./owed-changes.ts";
import { isReplaced } from "./stale-changes.ts";

const successorLock = createMutex();

/** Stores the plan with `put`. Throws for an automatic plan whose change or late device already has a successor. */
export async function putUnlessDuplicate(
  store: GraphStore,
  { plan, isAutomatic, follows, lateDevice }: PlanRecord,
  put: () => Promise<unknown>,
): Promise<void> {
  if (isAutomatic !== true || follows === undefined) {
    await put();
    return;
  }
  await successorLock.run(async () => {
    const isRepeat = (await store.plan(plan)) !== undefined;
    if (!isRepeat && (await hasSuccessor(store, follows, lateDevice))) throw duplicateError(follows);
    await put();
  });
}

async function hasSuccessor(store: GraphStore, plan: string, lateDevice: string | undefined): Promise<boolean> {
  if (lateDevice === undefined) return isReplaced(store, await findPlan(store, plan));
  const attempts = (await latePlans(store, plan)).filter((each) => each.plan.lateDevice === lateDevice);
  return !(await isDue(store, { attempts }));
}

function duplicateError(plan: string): RefusedError {
  const message = `another plan already continues plan ${plan}`;
  return new RefusedError(message, [], FailureType.stale, { remedy: `tenure plan show ${plan}` });
}
