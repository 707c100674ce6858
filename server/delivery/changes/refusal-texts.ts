/** Redacts every text of a refusal, and keeps its codes and subjects. */
import { type FailureAdvice, MAX_FAILURE_DIAGNOSTICS } from "../../../contract/failure.ts";
import type { Diagnostic } from "../../../model/diagnostic.ts";
import type { Reason } from "../../../plan/review/reason.ts";
import { RefusedError } from "../../base/refused-error.ts";

type Redact = (text: string) => string;

export function redactRefusal(error: RefusedError, redact: Redact): RefusedError {
  // Later ones are only counted.
  const diagnostics = error.diagnostics.map((each, index) =>
    redactDiagnostic(each, index < MAX_FAILURE_DIAGNOSTICS ? redact : (): string => ""),
  );
  return new RefusedError(redact(error.message), diagnostics, error.type, redactAdvice(error.advice, redact));
}

function redactDiagnostic(diagnostic: Diagnostic, redact: Redact): Diagnostic {
  const { message, expected, remedy, invalidField, invalidValue, ...rest } = diagnostic;
  return {
    ...rest,
    message: redact(message),
    ...(expected && { expected: redact(expected) }),
    ...(remedy && { remedy: redact(remedy) }),
    ...(invalidField && { invalidField: { path: redact(invalidField.path), problem: redact(invalidField.problem) } }),
    ...(invalidValue !== undefined && !hasSecret(invalidValue, redact) && { invalidValue }),
  };
}

/** A short secret is recognised only in quotes. */
function hasSecret(value: string, redact: Redact): boolean {
  const quoted = JSON.stringify(value);
  return redact(quoted) !== quoted;
}

function redactAdvice({ remedy, providerRemedy, reasons }: FailureAdvice, redact: Redact): FailureAdvice {
  return {
    ...(remedy && { remedy: redact(remedy) }),
    ...(providerRemedy && { providerRemedy: redact(providerRemedy) }),
    ...(reasons && { reasons: reasons.map((each) => redactReason(each, redact)) }),
  };
}

function redactReason({ message, remedy, ...rest }: Reason, redact: Redact): Reason {
  return { ...rest, message: redact(message), ...(remedy && { remedy: redact(remedy) }) };
}
