import { ApplicationFailure } from "@temporalio/common";
import { toApplicationFailure } from "../../activities/to-application-failure.ts";
import { ServerError } from "../../runtime/api/server-client.ts";
import type { ErrorCodec } from "../../runtime/threads/thread-calls.ts";

/** The kinds of errors that cross: of the Tenure server, and of an activity. */
type SentError =
  | { readonly message: string; readonly status: number | undefined }
  | { readonly message: string; readonly type: string; readonly nonRetryable: boolean; readonly details: unknown[] };

export const ACTIVITY_ERRORS: ErrorCodec = {
  encode: (error) => ({ error: toSent(error), cause: causeOf(error) }),
  decode(sent) {
    const { error, cause } = sent as { readonly error: SentError; readonly cause: unknown };
    return Object.defineProperty(fromSent(error), "cause", { value: cause });
  },
};

/** Only the message and the stack of an error are copied. */
function causeOf(error: unknown): Error | undefined {
  const cause = error instanceof Error ? error.cause : undefined;
  return cause instanceof Error
    ? Object.assign(new Error(cause.message, { cause: causeOf(cause) }), { stack: cause.stack })
    : undefined;
}

function toSent(error: unknown): SentError {
  if (error instanceof ServerError) return { message: error.message, status: error.status };
  const { message, type, nonRetryable, details } = toApplicationFailure(error);
  return { message, type: type ?? "", nonRetryable: nonRetryable === true, details: details ?? [] };
}

function fromSent(error: SentError): Error {
  return "status" in error ? new ServerError(error.message, error.status) : ApplicationFailure.create(error);
}
