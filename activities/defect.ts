/** Errors that only a fault in Tenure's own code explains. Another attempt would meet the same one. */
import { asyncLocalStorage } from "@temporalio/activity";

const DEFECTS = [TypeError, SyntaxError, RangeError, ReferenceError, URIError, EvalError];

export function isDefect(error: unknown): error is Error {
  // `fetch` reports a lost connection as a TypeError with a cause.
  return error instanceof Error && error.cause === undefined && DEFECTS.some((kind) => error instanceof kind);
}

export function defectText({ name, message }: Error): string {
  return `internal error (${name}): ${message}`;
}

export function logDefect(error: Error): void {
  asyncLocalStorage.getStore()?.log.error(defectText(error), { stack: error.stack });
}
