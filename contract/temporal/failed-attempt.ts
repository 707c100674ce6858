/**
 * An activity that works on several devices returns a result for each, also if one failed. Temporal would show that as
 * a success. So the worker throws the result inside a failure, and the workflow takes it out again.
 */
import { ActivityFailure, ApplicationFailure } from "@temporalio/common";
import { requireFits } from "./payload-converter.ts";

const ATTEMPT_FAILED = "AttemptFailed";

export function failedAttempt(message: string, result: unknown): ApplicationFailure {
  requireFits(result, undefined);
  const failure = ApplicationFailure.nonRetryable(message, ATTEMPT_FAILED, result);
  // The stack would name this function, not the cause.
  failure.stack = "";
  return failure;
}

export function isFailedAttempt(error: unknown): error is ApplicationFailure {
  return error instanceof ApplicationFailure && error.type === ATTEMPT_FAILED;
}

/** For `catch` around an activity: returns the result of a failed attempt, and rethrows any other error. */
export function resultOfFailedAttempt(error: unknown): unknown {
  const cause = error instanceof ActivityFailure ? error.cause : undefined;
  const result = isFailedAttempt(cause) ? cause.details?.[0] : undefined;
  if (result === undefined) throw error;
  return result;
}
