import { UnknownProfileError } from "./profile-of.ts";
import type { ApiErrorBody } from "../../contract/api/common.ts";
import { type FailureDetails, FailureType } from "../../contract/failure.ts";
import { type StoreErrorCode, isStoreError } from "../../graph/store-error.ts";
import type { Diagnostic } from "../../model/diagnostic.ts";
import { TemporalUnavailableError } from "../../runtime/temporal/temporal-port.ts";
import { terminalConditions } from "../../services/resources/conditions.ts";
import { isOutOfSpace, spaceRemedy } from "../../graph/disk/free-space.ts";
import { errorMessage } from "../../runtime/error-message.ts";

/** A refused request, with its HTTP status. */
export class RequestError extends Error {
  readonly status: number;
  readonly body: ApiErrorBody;

  constructor(status: number, body: ApiErrorBody) {
    super(body.message);
    this.name = "RequestError";
    this.status = status;
    this.body = body;
  }
}

export function badRequest(message: string, diagnostics: readonly Diagnostic[] = []): RequestError {
  return new RequestError(400, { code: "bad-request", message, ...(diagnostics.length === 0 ? {} : { diagnostics }) });
}

export function notFound(code: string, message: string, remedy?: string): RequestError {
  return new RequestError(404, { code, message, ...(remedy === undefined ? {} : { remedy }) });
}

export function conflict(code: string, message: string, remedy?: string): RequestError {
  return new RequestError(409, { code, message, ...(remedy === undefined ? {} : { remedy }) });
}

/** Any other code is a 500. */
const STORE_STATUS: Readonly<Partial<Record<StoreErrorCode, number>>> = {
  "unknown-device": 404,
  "unknown-plan": 404,
  "unknown-revision": 404,
  "unknown-document": 404,
  "document-missing": 404,
  "name-taken": 409,
  "address-taken": 409,
  "not-empty": 409,
  "key-conflict": 409,
  "stale-basis": 409,
  "wrong-digest": 409,
  "wrong-state": 409,
  "wrong-approver": 409,
  "lock-lost": 409,
  "bad-body": 409,
  "not-canonical": 400,
  "record-too-large": 413,
  "not-leader": 503,
  "database-unavailable": 503,
};

/** Undefined for an unexpected error, which the caller logs. */
export function errorAnswer(error: unknown): { readonly status: number; readonly body: ApiErrorBody } | undefined {
  if (error instanceof RequestError) return error;
  if (isStoreError(error, "graph-unavailable")) {
    const remedy = "try again later. Confirms, rollbacks and recovery continue meanwhile";
    return { status: 503, body: { code: error.code, message: error.message, remedy } };
  }
  if (isStoreError(error, "data-lost")) {
    const remedy = "see what is lost with tenure status, then run: tenure store accept-loss";
    return { status: 409, body: { code: error.code, message: error.message, remedy } };
  }
  if (isStoreError(error, "pruned")) {
    const remedy = "use a later revision, make the change with a new plan, or read the history from a backup";
    return { status: 410, body: { code: error.code, message: error.message, remedy } };
  }
  if (isOutOfSpace(error))
    return { status: 507, body: { code: "no-space", message: errorMessage(error), remedy: spaceRemedy(error) } };
  if (isStoreError(error)) {
    return { status: STORE_STATUS[error.code] ?? 500, body: { code: error.code, message: error.message } };
  }
  if (error instanceof TemporalUnavailableError) {
    return {
      status: 503,
      body: {
        code: "temporal-unavailable",
        message: error.message,
        remedy: "start the Temporal server; interrupted work resumes automatically",
      },
    };
  }
  if (error instanceof UnknownProfileError) {
    const remedy = "put its file into profiles/ in the data directory, and restart the server";
    return { status: 409, body: { code: "unknown-profile", message: error.message, remedy } };
  }
  const status = statusOfFastify(error);
  return status === undefined
    ? undefined
    : { status, body: { code: "bad-request", message: (error as Error).message } };
}

/** Fastify's own refusals (malformed JSON, too large, ..) carry a status. */
function statusOfFastify(error: unknown): number | undefined {
  if (!(error instanceof Error) || !("statusCode" in error)) return undefined;
  const { statusCode } = error;
  return typeof statusCode === "number" && statusCode >= 400 && statusCode < 500 ? statusCode : undefined;
}

/** For a failure without a remedy of its own. */
const REMEDIES: Readonly<Record<string, string>> = {
  [FailureType.notImported]: "import it first: tenure import NAME",
  [FailureType.stale]: "create a new plan, or run: tenure plan refresh PLAN",
  [FailureType.authenticationFailed]:
    "correct the credentials, or give the device others: --credentials REF of device add or device set",
  [FailureType.unreachable]: "check the address and the network between worker and device",
};

/** The error reply for a failed workflow. */
export function failureBody(failure: {
  readonly code: string;
  readonly message: string;
  readonly details: FailureDetails;
}): ApiErrorBody {
  const { code, message, details } = failure;
  const own = details.remedy ?? (code === FailureType.unreachable ? details.providerRemedy : undefined);
  const remedy = code === FailureType.hostKey ? hostKeyRemedy(details) : (own ?? REMEDIES[code]);
  return {
    code,
    message,
    ...(details.diagnostics.length === 0 ? {} : { diagnostics: details.diagnostics }),
    ...(details.reasons && { reasons: details.reasons }),
    ...terminalConditions(details.diagnostics),
    ...(details.omitted === 0 ? {} : { omitted: details.omitted }),
    ...(remedy === undefined ? {} : { remedy }),
  };
}

function hostKeyRemedy({ diagnostics }: FailureDetails): string | undefined {
  const presented = diagnostics.find(({ places }) =>
    places.some((place) => place.kind === "field" && place.path === "hostKey.presented"),
  );
  return presented === undefined
    ? undefined
    : `verify the fingerprint on the device, then accept it with: --host-key ${presented.message}`;
}
