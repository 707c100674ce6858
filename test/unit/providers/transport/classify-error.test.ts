import { describe, expect, it } from "vitest";
import { ProviderError, type ProviderErrorCode } from "../../../../providers/error.ts";
import { RpcEffect, classifyGrpcStatus, classifyHttpStatus } from "../../../../providers/transport/classify-error.ts";

/** The class of a failure on a read and on a write. */
function classes(classify: (effect: RpcEffect) => ProviderErrorCode): readonly string[] {
  return [RpcEffect.None, RpcEffect.MayChange].map(classify).map((code) => {
    if (code === "OutcomeUnknown") return "unknown";
    return new ProviderError({ code, message: "" }).retryable ? "retry" : "terminal";
  });
}

describe("error classification", () => {
  it.each([
    ["INVALID_ARGUMENT NOT_FOUND ALREADY_EXISTS PERMISSION_DENIED", "terminal", "terminal"],
    ["UNAUTHENTICATED OUT_OF_RANGE UNIMPLEMENTED DATA_LOSS", "terminal", "terminal"],
    ["FAILED_PRECONDITION", "terminal", "retry"],
    ["UNKNOWN", "terminal", "unknown"],
    ["ABORTED RESOURCE_EXHAUSTED", "retry", "terminal"],
    ["DEADLINE_EXCEEDED UNAVAILABLE CANCELLED INTERNAL", "retry", "unknown"],
  ])("gRPC %s: %s on a read, %s on a write (case 46, case 79)", (statuses, read, write) => {
    for (const status of statuses.split(" "))
      expect(classes((effect) => classifyGrpcStatus(status, "", effect))).toEqual([read, write]);
  });

  it.each([
    ["ABORTED", "failed to apply: MTU is not supported on this port", "DeviceRejected"],
    ["ABORTED", "/box/lock: invalid value", "DeviceRejected"],
    ["ABORTED", "the datastore is locked", "FailedPrecondition"],
    ["RESOURCE_EXHAUSTED", "rate limit reached, bucket size 10", "FailedPrecondition"],
    ["RESOURCE_EXHAUSTED", "message too large", "LimitExceeded"],
    ["RESOURCE_EXHAUSTED", "the ACL table is full", "DeviceRejected"],
  ])("a Set that ends with %s %j is %s (case 178)", (status, details, code) => {
    expect(classifyGrpcStatus(status, details, RpcEffect.MayChange)).toBe(code);
  });

  it.each([
    [302, [], "terminal", "terminal"],
    [400, ["invalid-value"], "terminal", "terminal"],
    [401, [], "terminal", "terminal"],
    [409, ["in-use"], "retry", "retry"],
    [409, ["data-exists"], "terminal", "terminal"],
    [412, ["operation-failed"], "terminal", "terminal"],
    [412, [], "terminal", "terminal"],
    [429, [], "retry", "retry"],
    [429, ["invalid-value"], "terminal", "terminal"],
    [503, ["in-use"], "retry", "retry"],
    [503, ["invalid-value"], "terminal", "terminal"],
    [500, ["rollback-failed"], "terminal", "unknown"],
    [500, [], "retry", "unknown"],
    [504, [], "retry", "unknown"],
  ])("HTTP %i %j: %s on a read, %s on a write", (status, tags, read, write) => {
    expect(classes((effect) => classifyHttpStatus(status, tags, effect))).toEqual([read, write]);
  });
});
