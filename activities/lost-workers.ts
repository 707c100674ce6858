/**
 * Ends an activity that keeps losing its worker, because its input may be the cause. Temporal's limit on attempts would
 * also count those that wait for the database. So an attempt that fails with an error counts itself in the heartbeat
 * details, and every other earlier attempt was lost.
 */
import { Context, asyncLocalStorage } from "@temporalio/activity";
import { FailureType } from "../contract/failure.ts";
import { RefusedError } from "../server/base/refused-error.ts";
import { withHeartbeat } from "./heartbeat.ts";

const MAX_LOST = 3;

function failedAttempts({ info }: Context): number {
  return (info.heartbeatDetails as { readonly failed?: number } | undefined)?.failed ?? 0;
}

/** Every wrapper that can fail an attempt calls it. A second call in one attempt changes nothing. */
export function countFailedAttempt(): void {
  const context = asyncLocalStorage.getStore();
  context?.heartbeat({ failed: failedAttempts(context) + 1 });
}

/** `doing` completes "the server stopped while it was". */
export function limitingLostWorkers<Input, Output>(
  doing: string,
  activity: (input: Input) => Promise<Output>,
): (input: Input) => Promise<Output> {
  return async (input) => {
    const context = Context.current();
    const failed = failedAttempts(context);
    if (context.info.attempt - 1 - failed >= MAX_LOST)
      throw new RefusedError(
        `the server stopped or hung ${String(MAX_LOST)} times while it was ${doing}, so this step is not tried again. ` +
          "Look for the cause in the server's log, then run the command again. If memory ran out, add memory or split the change",
        [],
        FailureType.limitExceeded,
      );
    try {
      return await withHeartbeat(() => activity(input), { failed });
    } catch (error) {
      countFailedAttempt();
      throw error;
    }
  };
}
