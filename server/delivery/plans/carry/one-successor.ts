/**
 * An approved change has one successor at a time. A planning workflow from before a restart continues,
 * and the restarted server starts a second one. The workflow that finishes later stores no plan.
 */
import { FailureType } from "../../../../contract/failure.ts";
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";
import { createMutex } from "../../../../graph/mutex.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import { findPlan } from "../find-plan.ts";
import { hasSuccessor } from "../../../../plan/lifecycle/carrying.ts";
import { readChange, readPlan } from "../lifecycle/read-change.ts";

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
    if (!isRepeat && (await isContinued(store, follows, lateDevice))) throw duplicateError(follows);
    await put();
  });
}

async function isContinued(store: GraphStore, plan: string, lateDevice: string | undefined): Promise<boolean> {
  const view = await findPlan(store, plan);
  return hasSuccessor(await readChange(store, view), await readPlan(store, view), lateDevice);
}

function duplicateError(plan: string): RefusedError {
  const message = `another plan already continues plan ${plan}`;
  return new RefusedError(message, [], FailureType.stale, { remedy: `tenure plan show ${plan}` });
}
