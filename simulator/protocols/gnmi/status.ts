/** The device's errors as gRPC status codes. */
import { status as Status } from "@grpc/grpc-js";
import { formatInstancePath } from "../../../model/path.ts";
import type { Result } from "../../../model/diagnostic.ts";
import type { Handled } from "../../faults/request-gate.ts";
import { type ErrorTag, type RpcError, applicationError } from "../../rpc-error.ts";

export interface Failure {
  readonly code: Status;
  readonly details: string;
}

/** Every other tag gets the status for an invalid request. */
const CODES: Partial<Record<ErrorTag, Status>> = {
  "in-use": Status.FAILED_PRECONDITION,
  "lock-denied": Status.ABORTED,
  "too-big": Status.RESOURCE_EXHAUSTED,
  "resource-denied": Status.RESOURCE_EXHAUSTED,
  "access-denied": Status.PERMISSION_DENIED,
  "data-exists": Status.ALREADY_EXISTS,
  "data-missing": Status.NOT_FOUND,
  "operation-not-supported": Status.UNIMPLEMENTED,
  "rollback-failed": Status.INTERNAL,
};

export function failureOf({ tag, message, path }: RpcError, invalid: Status): Failure {
  const details = path === undefined ? message : `${formatInstancePath(path)}: ${message}`;
  return { code: CODES[tag] ?? invalid, details };
}

/** Ends the handling of a request. */
export class Refusal extends Error {
  readonly tag: ErrorTag;

  constructor(tag: ErrorTag, message: string) {
    super(message);
    this.tag = tag;
  }
}

export function catchRefusal<Value>(handle: () => Handled<Value>): Handled<Value> {
  try {
    return handle();
  } catch (error) {
    if (error instanceof Refusal) return { errors: [applicationError(error.tag, error.message)] };
    throw error;
  }
}

export function accepted<Value>(result: Result<Value>): Value {
  if (result.kind === "ok") return result.value;
  throw new Refusal("invalid-value", result.diagnostics.map(({ message }) => message).join("; "));
}
