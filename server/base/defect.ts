/** Errors caused by a bug in Tenure. A retry would hit the same one. */

const DEFECTS = [TypeError, SyntaxError, RangeError, ReferenceError, URIError, EvalError];

export function isDefect(error: unknown): error is Error {
  // `fetch` reports a lost connection as a TypeError with a cause.
  return error instanceof Error && error.cause === undefined && DEFECTS.some((kind) => error instanceof kind);
}

export function defectText({ name, message }: Error): string {
  return `internal error (${name}): ${message}`;
}
