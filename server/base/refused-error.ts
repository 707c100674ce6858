import { FailureType, type FailureAdvice } from "../../contract/failure.ts";
import type { Diagnostic } from "../../model/diagnostic.ts";
import { type Reason, fewReasons, reasonsLine } from "../../plan/review/reason.ts";

/** A step of a workflow refuses its input. It is not retried. */
export class RefusedError extends Error {
  readonly type: FailureType;
  readonly diagnostics: readonly Diagnostic[];
  readonly advice: FailureAdvice;
  constructor(
    message: string,
    diagnostics: readonly Diagnostic[],
    type: FailureType = FailureType.refused,
    advice: FailureAdvice = {},
  ) {
    super(message);
    this.name = "RefusedError";
    this.type = type;
    this.advice = advice;
    this.diagnostics = diagnostics;
  }
}

export function refusedBecause(all: readonly Reason[], opening = ""): RefusedError {
  const reasons = fewReasons(all);
  const remedy = reasons[0]?.remedy;
  return new RefusedError(opening + reasonsLine(reasons), [], FailureType.refused, { reasons, remedy });
}

/** A command may name a whole fleet, and a failure must fit in a payload. */
const MAX_COMMAND_CHARACTERS = 2_000;

/** A refusal that one command resolves. */
export function refusedUntil(command: string, problem: string, type: FailureType): RefusedError {
  const advice = command.length > MAX_COMMAND_CHARACTERS ? {} : { remedy: command };
  return new RefusedError(`${problem}. Run: ${command}`, [], type, advice);
}
