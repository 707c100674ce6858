/** gRPC messages as the events of a trace. */
import type { TraceListener } from "../../model/trace.ts";
import type { GrpcStatus } from "./grpc-error.ts";

export interface CallTrace {
  readonly received: (message: unknown) => void;
  readonly failed: (status: GrpcStatus) => void;
}

/** The request is reported with the first answer, so that calls which overlap stay in pairs. */
export function traceCall(
  trace: TraceListener,
  path: string,
  request: unknown,
  secrets: readonly string[] | undefined,
): CallTrace {
  let isReported = false;
  const answer = (text: string): void => {
    if (!isReported) trace({ kind: "sent", text: `${path.replace(/.*\//u, "")} ${jsonOf(request)}`, secrets });
    isReported = true;
    trace({ kind: "received", text });
  };
  return {
    received: (message) => answer(jsonOf(message)),
    failed: ({ code, details }) => answer(`status ${JSON.stringify({ code, details })}`),
  };
}

/** Bytes that hold JSON are shown as text, and other bytes in base64. */
function jsonOf(message: unknown): string {
  return JSON.stringify(message, function (this: Record<string, unknown>, name, value: unknown) {
    const original = this[name];
    if (!(original instanceof Uint8Array)) return value;
    return Buffer.from(original).toString(name.startsWith("json") ? "utf8" : "base64");
  });
}
