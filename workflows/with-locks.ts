/** Work under Tenure's locks. */
import { CancellationScope } from "@temporalio/workflow";
import type { LockGrant, ListedLockRequest } from "../contract/activities/transaction.ts";
import { locks, waitForLocks } from "./activity-proxies.ts";
import { isBatching } from "./fleet/batching.ts";

/** Waits for the locks, does the work and releases them. A cancel of the current scope ends only the wait. */
export async function withLocks<T>(request: ListedLockRequest, work: (grant: LockGrant) => Promise<T>): Promise<T> {
  const grant = await acquireLocks(request);
  return CancellationScope.nonCancellable(async () => {
    try {
      return await work(grant);
    } finally {
      await locks.releaseLocks({ request: request.request, token: grant.token });
    }
  });
}

export async function acquireLocks(request: ListedLockRequest): Promise<LockGrant> {
  try {
    // A wait is an activity of its own, so that it can be cancelled. Most locks are free.
    const granted = isBatching() ? await CancellationScope.nonCancellable(() => locks.tryLocks(request)) : undefined;
    return granted ?? (await waitForLocks(`wait for the locks of ${request.request}`).acquireLocks(request));
  } catch (error) {
    // The place in the queue would hold up everybody behind it until this workflow has ended.
    await CancellationScope.nonCancellable(() => locks.releaseLocks({ request: request.request, token: 0 }));
    throw error;
  }
}
