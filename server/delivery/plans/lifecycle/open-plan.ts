/** Adds a new plan to its change. */
import { FailureType } from "../../../../contract/failure.ts";
import type { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";
import { createMutex } from "../../../../graph/mutex.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { hasSuccessor } from "../../../../plan/lifecycle/carrying.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import { findPlan } from "../find-plan.ts";
import { readChange, readPlan } from "./read-change.ts";

const successorLock = createMutex();

/**
 * An approved change has one successor at a time. A planning workflow from before a restart continues, and the
 * restarted server starts a second one. This throws for the one that finishes later.
 * `prepare` runs just before the plan is stored.
 */
export async function openPlan(
  store: GraphStore,
  record: PlanRecord,
  state: PlanState,
  prepare?: () => Promise<void>,
): Promise<void> {
  const { plan, isAutomatic, follows, lateDevice } = record;
  const put = async (): Promise<void> => {
    await prepare?.();
    await store.putPlan({ plan: { ...record, change: await changeFor(store, record) }, state });
  };
  if (isAutomatic !== true || follows === undefined) return put();
  await successorLock.run(async () => {
    const isRepeat = (await store.plan(plan)) !== undefined;
    if (!isRepeat && (await isContinued(store, follows, lateDevice))) throw duplicateError(follows);
    await put();
  });
}

/** A person who refreshes a change that has a recorded end begins another. */
async function changeFor(store: GraphStore, record: PlanRecord): Promise<string> {
  const index = await store.planIndex();
  return record.isAutomatic === true || index.endOf(record) === undefined ? index.changeOf(record) : record.plan;
}

async function isContinued(store: GraphStore, plan: string, lateDevice: string | undefined): Promise<boolean> {
  const view = await findPlan(store, plan);
  return hasSuccessor(await readChange(store, view), await readPlan(store, view), lateDevice);
}

function duplicateError(plan: string): RefusedError {
  const message = `another plan already continues plan ${plan}`;
  return new RefusedError(message, [], FailureType.stale, { remedy: `tenure plan show ${plan}` });
}
