/** Status texts that say nothing beside the list of a plan's devices. The terminal and the console omit them. */
import { staleReasonOf } from "./brief/stale-reasons.ts";

interface Outcome {
  readonly name: string;
  readonly message?: string | undefined;
}

interface Ending<Each> {
  readonly reason?: string | undefined;
  readonly staleSummary?: readonly string[] | undefined;
  readonly outcomes: readonly Each[];
}

/**
 * A transaction stores its reason with the plan and with each device. It is shown once: beside the device that failed,
 * or else with the plan.
 */
export function distinctReasons<Each extends Outcome>({
  reason,
  staleSummary,
  outcomes,
}: Ending<Each>): {
  readonly reasons: readonly string[];
  readonly outcomes: readonly Each[];
} {
  const opensReason = (text: string): boolean => reason === text || reason?.startsWith(`${text}; `) === true;
  const ownText = ({ name, message = "" }: Each): string =>
    message.startsWith(`${name}: `) ? message : `${name}: ${message}`;
  const failed = staleSummary === undefined ? outcomes.find((each) => opensReason(ownText(each))) : undefined;
  const rest = failed === undefined ? reason : reason?.slice(ownText(failed).length + 2);
  const isCopy = (each: Each): boolean =>
    opensReason(each.message ?? "") ||
    opensReason(ownText(each)) ||
    (staleSummary !== undefined && staleReasonOf(each) !== undefined);
  return {
    reasons: staleSummary ?? (rest ? [rest] : []),
    outcomes: outcomes.map((each) => (each !== failed && isCopy(each) ? { ...each, message: undefined } : each)),
  };
}

/** What a running plan waits for, unless that is only its own transactions. */
export function distinctWait(waitingFor: string | undefined): string | undefined {
  return /^\d+ transactions?$/u.test(waitingFor ?? "") ? undefined : waitingFor;
}
