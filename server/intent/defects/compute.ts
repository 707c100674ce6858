/**
 * Ends a request whose computation throws. The same input would throw again, so only outside errors are retried.
 * The steps of a transaction are no computations in this sense: they must go on until its devices are resolved.
 */
import { FailureType } from "../../../contract/failure.ts";
import { type ErrorSubject, subjectOf } from "../../../model/error-subject.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { RefusedError } from "../../base/refused-error.ts";
import { RequestError } from "../../base/request-error.ts";
import { isOutsideError } from "./outside-errors.ts";

const REMEDY = "report it, with the stack trace from Tenure's log";

export class DefectError extends RefusedError {
  constructor(doing: string, error: unknown, subject: ErrorSubject) {
    super(`${defectIn(doing, subject)}: ${String(error)}`, [], FailureType.internal, { remedy: REMEDY });
    this.name = "DefectError";
    this.cause = error;
  }
}

/**
 * `doing` is a phrase such as "compiling". `requested` gives the services and devices of the whole request, for an error
 * that names none. Throws DefectError, RefusedError, or an outside error.
 */
export async function compute<T>(
  doing: string,
  work: () => Promise<T>,
  requested: () => Promise<ErrorSubject> = () => Promise.resolve({}),
): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof RefusedError || isOutsideError(error)) throw error;
    if (error instanceof RequestError) throw error.status < 500 ? refusalOf(error) : error;
    // The same defect may hide them.
    const whole = await requested().catch(() => ({}));
    throw new DefectError(doing, error, { ...whole, ...subjectOf(error) });
  }
}

function refusalOf({ body: { message, diagnostics = [], remedy } }: RequestError): RefusedError {
  return new RefusedError(message, diagnostics, FailureType.refused, { remedy });
}

/** The reply to an HTTP request that threw. The error's own text is only logged. */
export function internalErrorText(error: unknown, requested: ErrorSubject = {}): string {
  const cause = isOutsideError(error)
    ? "internal error"
    : defectIn("the request", { ...requested, ...subjectOf(error) });
  return `${cause}; see the Tenure server's log`;
}

function defectIn(doing: string, { services = [], devices = [] }: ErrorSubject): string {
  const named = [listed("service", services), listed("device", devices)].filter((each) => each !== "");
  return `${doing} failed${named.length === 0 ? "" : ` for ${named.join(" on ")}`} because of a defect in Tenure`;
}

function listed(noun: string, names: readonly string[]): string {
  if (names.length === 0) return "";
  return `${noun}${names.length === 1 ? "" : "s"} ${namesText(names)}`;
}
