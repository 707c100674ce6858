/** The order of writes and compensations on devices whose commits are final at once. */
import { MOST_IN_FIRST_WRITE } from "../../contract/transaction-record.ts";
import { groupBy } from "../../model/grouped.ts";
import { batchesOf } from "./batches.ts";
import type { DeviceRun } from "./transaction-state.ts";

type Runs = readonly DeviceRun[];

function groupOf({ linkGroup, device }: DeviceRun): string {
  return linkGroup ?? device;
}

/**
 * The first write and the rest, for one commit class. A change that is rejected or blocks logins should harm one device
 * and not all. But a link is down while only one end has changed, and some routers do not recover from that.
 */
export function writeSteps(runs: Runs): readonly [first: Runs, rest: Runs] {
  const groups = groupBy(runs, groupOf);
  const [smallest = []] = groups.toSorted((a, b) => a.length - b.length);
  const first = smallest.length <= MOST_IN_FIRST_WRITE ? smallest : smallest.slice(0, 1);
  return [first, groups.flat().filter((run) => !first.includes(run))];
}

/**
 * The batches of each step. The order is the reverse of `written`, because a write may have cut off an earlier device.
 * The ends of a link share a step.
 */
export function undoSteps(written: Runs): readonly (readonly Runs[])[] {
  const steps = new Set<Runs[]>();
  const stepOfGroup = new Map<string, Runs[]>();
  for (const batch of batchesOf(groupBy(written.toReversed(), groupOf).flat())) {
    const groups = batch.map(groupOf);
    const step = groups.map((group) => stepOfGroup.get(group)).find((each) => each !== undefined) ?? [];
    step.push(batch);
    steps.add(step);
    for (const group of groups) stepOfGroup.set(group, step);
  }
  return [...steps];
}
