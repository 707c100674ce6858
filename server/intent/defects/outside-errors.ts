/** The errors that a computation gets from the store, a device, Temporal or the machine. Another attempt may succeed. */
import { GraphReadError } from "../../../graph/database/read-error.ts";
import { StoreError } from "../../../graph/store-error.ts";
import { ProviderError } from "../../../providers/error.ts";
import { ServerError } from "../../../runtime/api/server-client.ts";
import { UnansweredError } from "../../../runtime/api/server-group.ts";
import { CredentialsError } from "../../../runtime/secrets/credentials.ts";
import { SecretError } from "../../../runtime/secrets/secret-keys.ts";
import { TemporalUnavailableError } from "../../../runtime/temporal/temporal-port.ts";
import { ThreadEnded } from "../../../runtime/threads/thread.ts";

/** Other work changed what this attempt had read. */
export class OvertakenError extends Error {}

const CLASSES = [
  CredentialsError,
  GraphReadError,
  OvertakenError,
  ProviderError,
  SecretError,
  ServerError,
  StoreError,
  TemporalUnavailableError,
  ThreadEnded,
  UnansweredError,
];

/** Of Temporal's SDK and of an AbortSignal. */
const NAMES = new Set(["ApplicationFailure", "CancelledFailure", "AbortError", "TimeoutError"]);

/** Such as EMFILE, or a lost connection of `fetch`. Node's codes for wrong arguments start with ERR_. */
const SYSTEM_CODE = /^(?:E(?!RR_)|UND_ERR_)[A-Z_\d]+$/u;

export function isOutsideError(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  if (CLASSES.some((kind) => error instanceof kind) || NAMES.has(error.name)) return true;
  return ("code" in error && SYSTEM_CODE.test(String(error.code))) || isOutsideError(error.cause);
}
