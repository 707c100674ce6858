import { countFailedAttempt } from "../../activities/lost-workers.ts";
import { toApplicationFailure } from "../../activities/to-application-failure.ts";
import type { Claim } from "../../graph/backend/backend.ts";

/**
 * A deposed leader may get a task before it knows. Whatever it concludes from its stale state, a result or a final
 * error, is replaced by an error that Temporal retries.
 */
export function confirmedActivities<T extends object>(claim: Pick<Claim, "confirm">, activities: T): T {
  const confirm = (): Promise<void> =>
    claim.confirm().catch((error: unknown) => {
      countFailedAttempt();
      throw toApplicationFailure(error);
    });
  return Object.fromEntries(
    Object.entries(activities).map(([name, activity]: [string, (...args: unknown[]) => Promise<unknown>]) => [
      name,
      async (...args: unknown[]): Promise<unknown> => {
        await confirm();
        try {
          return await activity(...args);
        } finally {
          await confirm();
        }
      },
    ]),
  ) as T;
}
