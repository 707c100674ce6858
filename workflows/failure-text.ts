/** Reads what an activity failure says, without `instanceof` across the Temporal boundary on our own classes. */
import { ActivityFailure, ApplicationFailure, ChildWorkflowFailure, TimeoutFailure } from "@temporalio/workflow";
import type { FailureDetails } from "../contract/failure.ts";

export interface FailureText {
  /** A `FailureType`, or `Lost` when the attempt ended without an answer (time-out, heartbeat, worker death). */
  readonly type: string;
  readonly message: string;
  readonly details: FailureDetails | undefined;
}

const UNSERVED =
  "no worker of the device's site took the task in time. Run there: tenure worker --role devices --site SITE";

/** Only the task queues of sites have a schedule-to-start time-out. */
export function isUnserved(error: unknown): boolean {
  return (
    error instanceof ActivityFailure &&
    error.cause instanceof TimeoutFailure &&
    error.cause.timeoutType === "SCHEDULE_TO_START"
  );
}

export function failureText(error: unknown): FailureText {
  let cause = error;
  for (
    let depth = 0;
    depth < 8 && (cause instanceof ActivityFailure || cause instanceof ChildWorkflowFailure);
    depth += 1
  ) {
    if (cause.cause === undefined) break;
    cause = cause.cause;
  }
  if (cause instanceof ApplicationFailure) {
    return {
      type: cause.type ?? "Internal",
      message: cause.message,
      details: isFailureDetails(cause.details?.[0]) ? cause.details[0] : undefined,
    };
  }
  if (isUnserved(error)) return { type: "Lost", message: UNSERVED, details: undefined };
  if (cause instanceof TimeoutFailure) return { type: "Lost", message: cause.message, details: undefined };
  const message = cause instanceof Error ? cause.message : String(cause);
  return { type: "Lost", message, details: undefined };
}

function isFailureDetails(value: unknown): value is FailureDetails {
  return typeof value === "object" && value !== null && "diagnostics" in value && Array.isArray(value.diagnostics);
}
