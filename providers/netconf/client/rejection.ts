import type { ErrorRule } from "../../../plan/device/profile/error-rules.ts";
import { type DeviceReport, type ProviderError, ProviderErrorCode } from "../../error.ts";
import { RpcEffect, classifyErrorTags } from "../../transport/classify-error.ts";
import { deviceError } from "../../transport/device-error.ts";
import { describeReports } from "./rpc-error.ts";

export { RpcEffect };

export interface RejectedRpc {
  readonly target: string;
  readonly operation: string;
  readonly effect: RpcEffect;
  /** Of severity error, at least one. */
  readonly errors: readonly DeviceReport[];
}

/**
 * The error for a reply that holds rpc-errors (RFC 6241, appendix A): who may do what now, the device's words kept
 * as data.
 */
export function rejectionError(
  { target, operation, effect, errors }: RejectedRpc,
  rules?: readonly ErrorRule[],
): ProviderError {
  const code = classifyErrorTags(
    errors.map(({ tag }) => tag),
    effect,
  );
  const words = describeReports(errors);
  const partly = code === ProviderErrorCode.OutcomeUnknown ? ", and a part of it may be in effect" : "";
  const refusal = {
    code,
    message: `${target} rejected ${operation}${partly}: ${words}`,
    reports: errors,
    details: errors.flatMap((error) => [
      { fieldPath: error.path ?? "", description: describeReports([error]) },
      ...error.info
        .filter(({ name }) => name === "session-id")
        .map(({ text }) => ({ fieldPath: "session-id", description: text })),
    ]),
  };
  return deviceError(refusal, rules);
}
