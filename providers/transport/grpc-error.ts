/** Words a failed gRPC call as a ProviderError. */
import { status as Status } from "@grpc/grpc-js";
import type { ErrorRule } from "../../plan/device/profile/error-rules.ts";
import { ProviderError, ProviderErrorCode, isProviderError } from "../error.ts";
import { type ReplyFailure, RpcEffect, classifyGrpcStatus, classifyReplyFailure } from "./classify-error.ts";
import { deviceError } from "./device-error.ts";
import { deviceText } from "./device-text.ts";
import { timeoutError } from "./request-errors.ts";

export interface GrpcStatus {
  readonly code: Status;
  readonly details: string;
}

export interface SentCall {
  readonly target: string;
  /** For messages, such as `Get /interfaces`. */
  readonly name: string;
  readonly effect: RpcEffect;
  readonly secrets: readonly string[];
  readonly timeoutMs: number;
  readonly maxReplyBytes: number;
  /** Of the reply, once its headers have arrived. */
  readonly contentType: string | undefined;
  readonly cancelled: boolean;
}

export function grpcError(call: SentCall, { code, details }: GrpcStatus, rules?: readonly ErrorRule[]): ProviderError {
  const text = deviceText(details, call.secrets);
  if (call.cancelled) return replyError(call, "cancelled", "cancelled");
  if (code === Status.DEADLINE_EXCEEDED) return timeoutError(call);
  if (call.contentType?.startsWith("application/grpc") === false && !details.startsWith("Received HTTP status"))
    return malformedError(call, `content type ${deviceText(call.contentType, call.secrets)}`);
  if (LOCAL_SIZE_LIMIT.exec(details)?.[1] === String(call.maxReplyBytes)) return tooLargeError(call);
  if (MALFORMED_REPLY.test(details)) return malformedError(call, text);
  // Without a report: these do not show that the device has finished with the request.
  if (code === Status.UNAVAILABLE || code === Status.CANCELLED || RESET_STREAM.test(details))
    return replyError(call, "lost", `${Status[code]}: ${text}`);
  const tag = code in Status ? Status[code] : "UNKNOWN";
  const refusal = {
    code: classifyGrpcStatus(tag, details, call.effect),
    message: `${call.name} on ${call.target} failed: ${tag}${text === "" ? "" : `: ${text}`}`,
    reports: [{ type: "grpc", tag, severity: "error", message: text, info: [] }],
    ...(code === Status.INTERNAL && call.effect === RpcEffect.None ? { remedy: INTERNAL_REMEDY } : {}),
  } as const;
  return deviceError(refusal, rules);
}

const INTERNAL_REMEDY = "the device failed while it handled the request; check its log, and that its profile fits";

// grpc-js gives its own findings a status code, as if the server had refused. Only the text tells them apart.
const LOCAL_SIZE_LIMIT =
  /^Received message (?:larger than max \(\d+ vs|that decompresses to a size larger than) (\d+)/u;
const MALFORMED_REPLY =
  /^(Response message parsing error|No status information|Failed to decompress|Received message compressed|Received HTTP status code (?!429|50[234]))/u;
const RESET_STREAM = /^(Bandwidth exhausted|Protocol not secure enough|Received RST_STREAM|Write error)/u;

export function malformedError(call: SentCall, problem: string): ProviderError {
  return replyError(call, "malformed", `the reply is not valid gRPC (${problem})`);
}

export function tooLargeError(call: SentCall): ProviderError {
  return replyError(call, "too-large", `the reply exceeds ${String(call.maxReplyBytes / 2 ** 20)} MiB`);
}

const REMEDIES: Partial<Record<ProviderErrorCode, string>> = {
  [ProviderErrorCode.LimitExceeded]: "raise options.maxReplyMiB in the device profile",
  [ProviderErrorCode.ProtocolError]: "check that this port serves gNMI",
};

function replyError(call: SentCall, failure: ReplyFailure, reason: string): ProviderError {
  const code = classifyReplyFailure(failure, call.effect);
  const remedy = REMEDIES[code];
  return new ProviderError({
    code,
    message: `${call.name} on ${call.target} failed: ${reason}`,
    ...(remedy === undefined ? {} : { remedy }),
  });
}

/** The status that the server answered with, such as NOT_FOUND. Undefined for any other failure. */
export function grpcStatusOf(error: unknown): string | undefined {
  return isProviderError(error) ? error.reports.find(({ type }) => type === "grpc")?.tag : undefined;
}
