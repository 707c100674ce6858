/**
 * The one translator from our errors to Temporal's: which type crosses the boundary, whether a retry makes sense, and a
 * page of diagnostics. Everything a workflow knows of a failure comes through here.
 */
import { asyncLocalStorage } from "@temporalio/activity";
import { ApplicationFailure } from "@temporalio/common";
import { type FailureDetails, FailureType, MAX_FAILURE_DIAGNOSTICS, type FailureAdvice } from "../contract/failure.ts";
import { type StoreError, isStoreError } from "../graph/store-error.ts";
import type { Diagnostic } from "../model/diagnostic.ts";
import { type ProviderError, type ProviderErrorCode, isProviderError, messageWithAdvice } from "../providers/error.ts";
import { CredentialsError } from "../runtime/secrets/credentials.ts";
import { ServerError } from "../runtime/api/server-client.ts";
import { RefusedError } from "../server/base/refused-error.ts";
import { defectText, isDefect } from "../server/base/defect.ts";
import { isOutOfSpace } from "../graph/disk/free-space.ts";
import { DefectError } from "../server/intent/defects/compute.ts";

const typeOfCode: Readonly<Record<ProviderErrorCode, FailureType>> = {
  UnsupportedField: FailureType.unsupportedField,
  InvalidArgument: FailureType.invalidArgument,
  FailedPrecondition: FailureType.failedPrecondition,
  Unreachable: FailureType.unreachable,
  AuthenticationFailed: FailureType.authenticationFailed,
  HostKeyUnknown: FailureType.hostKey,
  HostKeyMismatch: FailureType.hostKey,
  LockDenied: FailureType.failedPrecondition,
  DeviceRejected: FailureType.deviceRejected,
  OutcomeUnknown: FailureType.outcomeUnknown,
  ProtocolError: FailureType.protocol,
  LimitExceeded: FailureType.limitExceeded,
  CapabilityMissing: FailureType.capabilityMissing,
  Cancelled: FailureType.outcomeUnknown,
};

/** Outside `compute`, any other unexpected exception may be a defect too. Retrying it for ever would hold the workflow's locks for ever. */
const UNEXPECTED_ATTEMPTS = 20;

export function toApplicationFailure(error: unknown, attempt = 1): ApplicationFailure {
  if (error instanceof ApplicationFailure) return error;
  if (error instanceof RefusedError) return make(error.message, error.type, "never", error.diagnostics, error);
  if (isProviderError(error)) return ofProviderError(error);
  if (error instanceof CredentialsError && error.retryable)
    return make(error.message, FailureType.unreachable, "later", [], error);
  if (error instanceof CredentialsError)
    return make(error.message, FailureType.authenticationFailed, "never", [], error);
  if (isStoreError(error)) return ofStoreError(error);
  if (error instanceof ServerError) return make(error.message, FailureType.internal, "later", [], error);
  if (isDefect(error)) return make(defectText(error), FailureType.internal, "never", [], error);
  const message = error instanceof Error ? error.message : String(error);
  const mayPass = isOutOfSpace(error) || attempt < UNEXPECTED_ATTEMPTS;
  return make(message, FailureType.internal, mayPass ? "later" : "never", [], error);
}

/** Only what may pass by itself is worth another try; a wrong state or an unknown plan stays what it is. */
const PASSING: ReadonlySet<string> = new Set([
  "no-space",
  "stopped",
  "not-leader",
  "database-unavailable",
  "graph-unavailable",
  "data-lost",
]);

function ofStoreError(error: StoreError): ApplicationFailure {
  const passes = PASSING.has(error.code);
  return make(
    `${error.message} [${error.code}]`,
    passes ? FailureType.internal : FailureType.refused,
    passes ? "later" : "never",
    [],
    error,
  );
}

function ofProviderError(error: ProviderError): ApplicationFailure {
  const diagnostics: Diagnostic[] = [
    ...error.details.map((detail) => ({
      code: error.code,
      severity: "error" as const,
      message: detail.description,
      places: [{ kind: "field" as const, path: detail.fieldPath }],
    })),
    // A bare HTTP status is in the message already.
    ...error.reports
      .filter(({ type }) => type !== "http")
      .map((report) => ({
        code: report.tag,
        severity: report.severity,
        message: report.message ?? report.tag,
        places: report.path === undefined ? [] : [{ kind: "instance" as const, path: report.path }],
      })),
  ];
  return make(
    messageWithAdvice(error),
    typeOfCode[error.code],
    error.retryable ? "later" : "never",
    diagnostics,
    error,
  );
}

function make(
  message: string,
  type: FailureType,
  retry: "later" | "never",
  diagnostics: readonly Diagnostic[],
  cause: unknown,
): ApplicationFailure {
  const details: FailureDetails = {
    diagnostics: diagnostics.slice(0, MAX_FAILURE_DIAGNOSTICS),
    omitted: Math.max(0, diagnostics.length - MAX_FAILURE_DIAGNOSTICS),
    ...adviceOf(cause),
  };
  return ApplicationFailure.create({
    message: message.slice(0, 4000),
    type,
    nonRetryable: retry === "never",
    details: [details],
    ...(cause instanceof Error ? { cause } : {}),
  });
}

function adviceOf(error: unknown): FailureAdvice {
  if (error instanceof RefusedError) return error.advice;
  return isProviderError(error) ? { providerRemedy: error.remedy } : {};
}

/** Wraps every activity of an interface so that nothing but ApplicationFailure leaves it. */
export function translated<T extends object>(activities: T): T {
  return Object.fromEntries(
    Object.entries(activities).map(([name, activity]: [string, (...args: unknown[]) => Promise<unknown>]) => [
      name,
      async (...args: unknown[]): Promise<unknown> => {
        try {
          return await activity(...args);
        } catch (error) {
          if (isDefect(error)) logDefect(error);
          if (error instanceof DefectError && error.cause instanceof Error) logDefect(error.cause);
          throw toApplicationFailure(error, asyncLocalStorage.getStore()?.info.attempt);
        }
      },
    ]),
  ) as T;
}

export function logDefect(error: Error): void {
  asyncLocalStorage.getStore()?.log.error(defectText(error), { stack: error.stack });
}
