/**
 * Classifies the errors of gRPC, HTTP and NETCONF. The resulting code says whether a failure is terminal, retryable or
 * of unknown outcome (see error.ts). Clients word the message; none decides the class itself.
 */
import { ProviderErrorCode as Code } from "../error.ts";

/** What a request may have done when it fails. */
export const RpcEffect = {
  /** Nothing that outlives the session, or nothing in a datastore that a device acts on. */
  None: "none",
  /** Running, startup or a pending commit may have changed. */
  MayChange: "may-change",
  /** As MayChange, and even a rejection may leave a part in effect (edits of running without rollback-on-error). */
  MayChangeInPart: "may-change-in-part",
} as const;
export type RpcEffect = (typeof RpcEffect)[keyof typeof RpcEffect];

/** Why a request that was sent has no usable reply. `lost` covers a time-out and a broken connection. */
export type ReplyFailure = "lost" | "cancelled" | "malformed" | "too-large";

const REPLY_FAILURES: Readonly<Record<ReplyFailure, Code>> = {
  lost: Code.Unreachable,
  cancelled: Code.Cancelled,
  malformed: Code.ProtocolError,
  "too-large": Code.LimitExceeded,
};

export function classifyReplyFailure(failure: ReplyFailure, effect: RpcEffect): Code {
  return effect === RpcEffect.None ? REPLY_FAILURES[failure] : Code.OutcomeUnknown;
}

/** By the error-tags of a NETCONF or RESTCONF reply (RFC 6241, appendix A). Needs at least one tag. */
export function classifyErrorTags(tags: readonly string[], effect: RpcEffect): Code {
  if (tags.includes("lock-denied")) return Code.LockDenied;
  const isPartial =
    effect === RpcEffect.MayChangeInPart || tags.includes("rollback-failed") || tags.includes("partial-operation");
  if (effect !== RpcEffect.None && isPartial) return Code.OutcomeUnknown;
  return tags.every((tag) => tag === "in-use" || tag === "resource-denied")
    ? Code.FailedPrecondition
    : Code.DeviceRejected;
}

/**
 * An HTTP status that is no success, with the error-tags of its body if it has any (RFC 8040, 7). The tags outrank the
 * status, except `operation-failed`, which names no cause. `mayConflict`: the request had a precondition that may
 * have failed. Without one, 412 is only the status of `operation-failed`.
 */
export function classifyHttpStatus(
  status: number,
  tags: readonly string[],
  effect: RpcEffect,
  mayConflict = false,
): Code {
  if (status === 401) return Code.AuthenticationFailed;
  if (status === 413 || status === 414) return Code.LimitExceeded;
  if (tags.some((tag) => tag !== "operation-failed")) return classifyErrorTags(tags, effect);
  if (status === 408 || status === 429 || (status === 412 && mayConflict)) return Code.FailedPrecondition;
  // A proxy answers these without knowing what the server behind it did.
  if (status >= 502 && status <= 504) return classifyReplyFailure("lost", effect);
  if (tags.length > 0) return classifyErrorTags(tags, effect);
  if (status >= 500 && status !== 501) return classifyReplyFailure("lost", effect);
  if (status < 300) return classifyReplyFailure("malformed", effect);
  return status >= 400 ? Code.DeviceRejected : Code.ProtocolError;
}

// gRPC has no error-tags, so only the message tells the causes of one status apart.
const BUSY =
  /\b(is busy|(device|server|system) busy|(datastore|database|configuration|candidate|running) is locked|locked by|lock\b.* is (already )?held|holds the lock|(commit|transaction|session|set) (is )?(already )?in progress|try again)\b/iu;
const RATE_LIMIT = /\brate\b|ratelimit|throttl|too many (\w+ )?(requests|calls|rpcs|sessions|connections)/iu;
const SIZE_LIMIT = /larger than|too (large|big)|\bsize\b/iu;

/** Does the message of RESOURCE_EXHAUSTED name a load, which a smaller request would not cure? */
export function isOverloaded(details: string): boolean {
  return RATE_LIMIT.test(details) || BUSY.test(details);
}

/** By the name of a gRPC status code other than OK. `details` is the status message. */
export function classifyGrpcStatus(status: string, details: string, effect: RpcEffect): Code {
  const isRead = effect === RpcEffect.None;
  switch (status) {
    case "UNAUTHENTICATED":
      return Code.AuthenticationFailed;
    case "INVALID_ARGUMENT":
    case "NOT_FOUND":
    case "ALREADY_EXISTS":
    case "PERMISSION_DENIED":
    case "OUT_OF_RANGE":
    case "UNIMPLEMENTED":
    case "DATA_LOSS":
      return Code.DeviceRejected;
    case "UNKNOWN":
      return isRead ? Code.DeviceRejected : Code.OutcomeUnknown;
    case "FAILED_PRECONDITION":
      // The answer to a Set while another client's commit is pending.
      return isRead ? Code.DeviceRejected : Code.FailedPrecondition;
    case "ABORTED":
      // The status of a Set in which any operation failed (gNMI, 3.4.7).
      return isRead || BUSY.test(details) ? Code.FailedPrecondition : Code.DeviceRejected;
    case "RESOURCE_EXHAUSTED":
      // A rate limit passes. A size limit stays, and so does a table that is too full for a Set.
      if (isOverloaded(details)) return Code.FailedPrecondition;
      if (SIZE_LIMIT.test(details)) return Code.LimitExceeded;
      return isRead ? Code.FailedPrecondition : Code.DeviceRejected;
    default:
      return classifyReplyFailure("lost", effect);
  }
}
