/**
 * Failure codes that cross the Temporal boundary: the `type` of an ApplicationFailure. Only
 * `activities/to-application-failure.ts` and workflows create such failures; everybody else matches on these words.
 */
import type { Diagnostic } from "../model/diagnostic.ts";
import type { Reason } from "../plan/review/reason.ts";

export const FailureType = {
  /** The submission or request is wrong: diagnostics say where. */
  refused: "Refused",
  /** A device without one complete import has no goal. */
  notImported: "NotImported",
  stale: "Stale",
  /** The request repeats a change that waits for its devices. */
  pending: "Pending",
  unreachable: "Unreachable",
  authenticationFailed: "AuthenticationFailed",
  hostKey: "HostKey",
  unsupportedField: "UnsupportedField",
  invalidArgument: "InvalidArgument",
  failedPrecondition: "FailedPrecondition",
  deviceRejected: "DeviceRejected",
  outcomeUnknown: "OutcomeUnknown",
  capabilityMissing: "CapabilityMissing",
  protocol: "ProtocolError",
  limitExceeded: "LimitExceeded",
  /** The fence said no: the lock is gone or the transaction is decided. Nothing was sent. */
  fenced: "Fenced",
  payloadTooLarge: "PayloadTooLarge",
  internal: "Internal",
} as const;
export type FailureType = (typeof FailureType)[keyof typeof FailureType];

/** The failures that leave Tenure without a session to a device. `hostKey` includes a TLS certificate. */
export const CONTACT_FAILURES = [
  FailureType.unreachable,
  FailureType.authenticationFailed,
  FailureType.hostKey,
] as const;
export type ContactFailure = (typeof CONTACT_FAILURES)[number];

/** What a failure's message says, as data. Absent in the failures of earlier versions. */
export interface FailureAdvice {
  readonly remedy?: string | undefined;
  /** It replaces the general remedy of `Unreachable`, which has many causes. */
  readonly providerRemedy?: string | undefined;
  readonly reasons?: readonly Reason[] | undefined;
}

/** `details[0]` of every ApplicationFailure of ours. At most `MAX_FAILURE_DIAGNOSTICS` entries; `omitted` counts the rest. */
export interface FailureDetails extends FailureAdvice {
  readonly diagnostics: readonly Diagnostic[];
  readonly omitted: number;
}

export const MAX_FAILURE_DIAGNOSTICS = 50;

/** The code of a read that was cancelled with its workflow. It says nothing about the device. */
export const CANCELLED_READ = "Cancelled";
