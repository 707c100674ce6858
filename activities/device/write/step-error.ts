/** Classifies the errors of a transaction step. */
import type { StepResult } from "../../../contract/activities/transaction.ts";
import { type ContactFailure, FailureType } from "../../../contract/failure.ts";
import { type ProviderError, ProviderErrorCode, isProviderError } from "../../../providers/error.ts";
import { CredentialsError } from "../../../runtime/secrets/credentials.ts";
import { ServerError } from "../../../runtime/api/server-client.ts";
import { RefusedError } from "../../../server/base/refused-error.ts";
import { FencedError, type DeviceAttempt } from "./device-attempt.ts";
import type { ReasonCode, ReasonFacts } from "../../../plan/review/reason.ts";

export type FailureKind = Exclude<StepResult["kind"], "done">;

/** Ends a step with a verdict of the safety sequence itself. */
export class StepError extends Error {
  readonly kind: FailureKind;
  readonly code: ReasonCode;

  constructor(kind: FailureKind, message: string, code: ReasonCode = kind, options?: ErrorOptions) {
    super(message, options);
    this.name = "StepError";
    this.kind = kind;
    this.code = code;
  }
}

const PROVIDER_KINDS: Readonly<Partial<Record<ProviderErrorCode, FailureKind>>> = {
  LockDenied: "busy",
  FailedPrecondition: "busy",
  Unreachable: "unreachable",
  Cancelled: "unreachable",
  OutcomeUnknown: "unreachable",
};

/**
 * The Tenure server could not serve a request, or no longer knows this attempt's claim, as after a restart.
 * That says nothing about the device or its change.
 */
export function isServerOutage(error: unknown): error is ServerError | FencedError {
  if (error instanceof FencedError) return error.code === "superseded";
  return error instanceof ServerError && (error.status ?? 500) >= 500;
}

export function failureKind(error: unknown): FailureKind {
  if (error instanceof StepError) return error.kind;
  if (isServerOutage(error)) return "busy";
  if (error instanceof FencedError) return error.code === "expired" ? "expired" : "failed";
  if (isProviderError(error)) return PROVIDER_KINDS[error.code] ?? "failed";
  if (error instanceof CredentialsError) return error.retryable ? "unreachable" : "failed";
  return error instanceof RefusedError && error.type === FailureType.stale ? "stale" : "failed";
}

export function failureFacts(attempt: DeviceAttempt, error: unknown): ReasonFacts {
  if (error instanceof FencedError && error.reason !== undefined) return error.reason;
  const kind = failureKind(error);
  const code = error instanceof StepError ? error.code : kind;
  const subject = { kind: "device", name: attempt.device.name } as const;
  if (isProviderError(error)) return { code, subject, remedy: attempt.conceal(error.remedy) };
  const own = error instanceof RefusedError ? error.advice.remedy : undefined;
  const refresh = kind === "stale" || kind === "expired" ? `tenure plan refresh ${attempt.job.plan}` : undefined;
  return { code, subject, remedy: own ?? refresh };
}

/** Undefined if the error is not about the session. A StepError answers for its `cause`. */
export function contactFailure(error: unknown): ContactFailure | undefined {
  if (failureKind(error) === "unreachable") return FailureType.unreachable;
  if (error instanceof StepError) return contactFailure(error.cause);
  if (error instanceof CredentialsError || hasCode(error, [ProviderErrorCode.AuthenticationFailed]))
    return FailureType.authenticationFailed;
  return isLoginRejected(error) ? FailureType.hostKey : undefined;
}

const BRIEF_CAUSES: Readonly<Partial<Record<ProviderErrorCode, string>>> = {
  LockDenied: "lock denied",
  FailedPrecondition: "device busy",
  Unreachable: "unreachable",
  OutcomeUnknown: "outcome unknown",
  AuthenticationFailed: "login rejected",
};

export function briefCause(error: unknown): string | undefined {
  return isProviderError(error) ? BRIEF_CAUSES[error.code] : undefined;
}

function hasCode(error: unknown, codes: readonly ProviderErrorCode[]): boolean {
  return isProviderError(error) && codes.includes(error.code);
}

/** Did the device answer with these error-tags and no other? */
export function hasErrorTag(error: unknown, tags: readonly string[]): boolean {
  const errors = isProviderError(error) ? error.reports.filter(({ severity }) => severity === "error") : [];
  return errors.length > 0 && errors.every(({ tag }) => tags.includes(tag));
}

/** Repeating such a login locks accounts. */
export function isLoginRejected(error: unknown): boolean {
  return hasCode(error, [
    ProviderErrorCode.AuthenticationFailed,
    ProviderErrorCode.HostKeyMismatch,
    ProviderErrorCode.HostKeyUnknown,
  ]);
}

const NO_ANSWER = [ProviderErrorCode.Unreachable, ProviderErrorCode.Cancelled, ProviderErrorCode.OutcomeUnknown];

/** For `catch`: returns the error if the request was refused and the session is still usable. Rethrows any other. */
export function asRefusal(error: unknown): ProviderError {
  if (isProviderError(error) && !hasCode(error, NO_ANSWER) && !isLoginRejected(error)) return error;
  throw error;
}

export function isTimeout({ details }: ProviderError): boolean {
  return details.some(({ fieldPath }) => fieldPath.startsWith("timeouts."));
}
