/** Each late device of a rollout is a batch of its own, so that a failure can stop the others. */
import { compareNames } from "../review/device-ranges.ts";
import { type Change, type ChangePlan, type Clock, type Remainder, latePlans } from "./change.ts";
import { awaitsCarriedApprovals } from "./lasting-approvals.ts";
import { timestampText } from "../text/time-text.ts";

/** What the plan `late` waits for before it gets the approvals of `partial`. Undefined: it is its turn. */
export function awaitedTurn(
  change: Change,
  partial: ChangePlan,
  late: ChangePlan,
  { now, zone }: Clock,
): string | undefined {
  const remainder = change.remainders.get(partial.id);
  if (remainder?.rollout === undefined || late.lateDevice === undefined) return undefined;
  const first = firstInLine(change, partial, remainder);
  if (first !== undefined && first.id !== late.id) return `plan ${first.id}`;
  const resumesAt = endOfBatchWait(remainder);
  if (resumesAt !== undefined && resumesAt > now) return `the next batch at ${timestampText(resumesAt, zone)}`;
  return dueComparisons(remainder, now).length > 0 ? "the comparison of state after the batch wait" : undefined;
}

/** The ids of the plans whose batch wait is over, and whose state was not compared again. */
export function dueComparisons(remainder: Remainder, now: number): readonly string[] {
  const resumesAt = endOfBatchWait(remainder);
  if (resumesAt === undefined || resumesAt > now) return [];
  const due = [...remainder.results].filter(([, own]) => own.some((each) => each.secondComparison === "due"));
  return due.map(([plan]) => plan);
}

/** It counts from the last time that a device applied the change or failed. Undefined if there is no batch wait. */
export function endOfBatchWait({ rollout, results }: Remainder): number | undefined {
  if (rollout === undefined || rollout.waitSeconds === 0) return undefined;
  let last = -Infinity;
  // A second comparison replaces the time of the result.
  for (const own of results.values())
    for (const { kind, time, secondComparison } of own)
      if (kind !== "late" && secondComparison !== "done") last = Math.max(last, time);
  return last + rollout.waitSeconds * 1000;
}

/** In the order of the batches. Devices that could not be read for the plan are in none, and follow by name. */
function firstInLine(change: Change, partial: ChangePlan, { rollout, devices }: Remainder): ChangePlan | undefined {
  const plans = latePlans(change, partial);
  const started = plans.find(({ state }) => state === "held" || state === "applying");
  if (started !== undefined) return started;
  const places = new Map(rollout?.batches.flat().map((device, place) => [device, place]));
  const names = new Map(devices.map(({ id, name }) => [id, name]));
  const placeOf = ({ lateDevice = "" }: ChangePlan): number => places.get(lateDevice) ?? places.size;
  const nameOf = ({ lateDevice = "" }: ChangePlan): string => names.get(lateDevice) ?? lateDevice;
  const waiting = plans.filter((plan) => awaitsCarriedApprovals(change, plan));
  return waiting.sort((a, b) => placeOf(a) - placeOf(b) || compareNames(nameOf(a), nameOf(b)))[0];
}
