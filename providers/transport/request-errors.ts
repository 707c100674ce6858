/** Errors that gRPC and HTTP word alike. */
import { ProviderError, ProviderErrorCode, messageWithOwnAdvice } from "../error.ts";
import { RpcEffect, classifyReplyFailure } from "./classify-error.ts";
import { formatSeconds } from "./limits.ts";

interface TimedRequest {
  readonly name: string;
  readonly target: string;
  readonly effect: RpcEffect;
  readonly timeoutMs: number;
}

/** For credentials that the protocol cannot carry. */
export function loginError(target: string, problem: string, remedy: string): ProviderError {
  const message = `cannot log in to ${target}: ${problem}`;
  return new ProviderError({ code: ProviderErrorCode.AuthenticationFailed, message, remedy });
}

/** The detail tells a time-out from a lost connection: the device may still be working, so a write is not repeated. */
export function timeoutError({ name, target, effect, timeoutMs }: TimedRequest): ProviderError {
  const description = `no complete reply within ${formatSeconds(timeoutMs)}`;
  return new ProviderError({
    code: classifyReplyFailure("lost", effect),
    message: `${name} on ${target} failed: ${description}`,
    ...(effect === RpcEffect.None
      ? { remedy: "check the device's load, or raise the limit with tenure device set --timeout" }
      : { details: [{ fieldPath: "timeouts.commit", description }] }),
  });
}

/** For a failure after a part of a change took effect. */
export function partlyApplied(error: ProviderError, state: string): ProviderError {
  const { reports, details } = error;
  return new ProviderError({
    code: ProviderErrorCode.OutcomeUnknown,
    message: `${messageWithOwnAdvice(error)}; ${state}`,
    reports,
    details,
  });
}
