/**
 * Without device threads, a comparison of some 100,000 operations can miss its heartbeat. It is repeated with a longer
 * time-out. Open plans may have that repeat in their history.
 */
import { ActivityFailure, type ActivityOptions, TimeoutFailure } from "@temporalio/workflow";
import { deviceRead } from "../activity-proxies.ts";
import { hasPatch } from "../patches.ts";

export type Pace = "normal" | "slow";

export const PACE_OPTIONS: Readonly<Record<Pace, ActivityOptions>> = {
  normal: {
    retry: {
      ...deviceRead.retry,
      nonRetryableErrorTypes: [...(deviceRead.retry?.nonRetryableErrorTypes ?? []), "TemporalTimeout:Heartbeat"],
    },
  },
  slow: { heartbeatTimeout: "2 minutes" },
};

export function needsSlowPace(pace: Pace, error: unknown): boolean {
  const cause = error instanceof ActivityFailure ? error.cause : undefined;
  const missedHeartbeat = cause instanceof TimeoutFailure && cause.timeoutType === "HEARTBEAT";
  return pace === "normal" && missedHeartbeat && hasPatch("slow-comparison");
}
