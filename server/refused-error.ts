import { FailureType } from "../contract/failure.ts";
import type { Diagnostic } from "../model/diagnostic.ts";

/** A step of a workflow refuses its input. It is not retried. */
export class RefusedError extends Error {
  readonly type: FailureType;
  readonly diagnostics: readonly Diagnostic[];
  constructor(message: string, diagnostics: readonly Diagnostic[], type: FailureType = FailureType.refused) {
    super(message);
    this.name = "RefusedError";
    this.type = type;
    this.diagnostics = diagnostics;
  }
}
