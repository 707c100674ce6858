/** Status texts that say nothing beside the list of a plan's devices. The terminal and the console omit them. */
import { staleReasonOf, type ExplainedOutcome } from "./brief/stale-reasons.ts";
import { type Reason, reasonsLine } from "./reason.ts";

interface Ending<Each> {
  readonly reason?: string | undefined;
  readonly reasons?: readonly Reason[] | undefined;
  readonly staleSummary?: readonly string[] | undefined;
  readonly outcomes: readonly Each[];
}

/**
 * A transaction stores its reason with the plan and with each device. It is shown once: beside the device that failed,
 * or else with the plan.
 */
export function distinctReasons<Each extends ExplainedOutcome>({
  reason,
  reasons = [],
  staleSummary,
  outcomes,
}: Ending<Each>): {
  readonly reasons: readonly string[];
  readonly outcomes: readonly Each[];
} {
  const [first, ...others] = reasons;
  const opening = first?.message ?? reason;
  const hasFailed = ({ name, message = "" }: Each): boolean => `${name}: ${message}` === opening;
  const failed = staleSummary === undefined ? outcomes.find(hasFailed) : undefined;
  const rest = failed === undefined ? reason : reasonsLine(others);
  const isCopy = (each: Each): boolean =>
    each.message === reason ||
    each.message === opening ||
    hasFailed(each) ||
    (staleSummary !== undefined && staleReasonOf(each) !== undefined);
  return {
    reasons: staleSummary ?? (rest ? [rest] : []),
    outcomes: outcomes.map((each) => (each !== failed && isCopy(each) ? { ...each, message: undefined } : each)),
  };
}

interface Wait {
  readonly waitingFor?: string | undefined;
  readonly waitsOnlyForItself?: boolean | undefined;
}

/** What a running plan waits for, unless that is only its own transactions. */
export function distinctWait({ waitingFor, waitsOnlyForItself }: Wait = {}): string | undefined {
  return waitsOnlyForItself === true ? undefined : waitingFor;
}
