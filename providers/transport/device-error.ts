/** The error for a device's refusal in any protocol, after the `errors` rules of its profile. */
import { type ErrorRule, findErrorRule } from "../../plan/device/profile/error-rules.ts";
import { ProviderErrorCode as Code, ProviderError, type ProviderErrorInput } from "../error.ts";

/** A rule never makes a write with an unknown outcome, or a rejected login, safe to repeat. */
const RECLASSIFIABLE: readonly Code[] = [Code.DeviceRejected, Code.FailedPrecondition, Code.LimitExceeded];

export function deviceError(input: ProviderErrorInput, rules: readonly ErrorRule[] = []): ProviderError {
  const matches = (input.reports ?? []).map(({ message = "" }) => findErrorRule(rules, message));
  const advice = matches.find((rule) => rule?.advice !== undefined)?.advice;
  // The remedy of an unknown outcome is to read the device, which a transaction does by itself and does not show.
  if (advice !== undefined && input.code === Code.OutcomeUnknown)
    return new ProviderError({ ...input, message: `${input.message} (${advice})` });
  return new ProviderError({
    ...input,
    code: RECLASSIFIABLE.includes(input.code) ? reclassified(input.code, matches) : input.code,
    ...(advice === undefined ? {} : { remedy: advice }),
  });
}

/** Waiting helps only if it cures every error of the reply. */
function reclassified(code: Code, matches: readonly (ErrorRule | undefined)[]): Code {
  if (matches.some((rule) => rule?.transient === false)) return Code.DeviceRejected;
  return matches.length > 0 && matches.every((rule) => rule?.transient === true) ? Code.FailedPrecondition : code;
}
