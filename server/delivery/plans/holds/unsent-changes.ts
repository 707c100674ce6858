/** A change is no longer held once it was sent, by its own plan or by a correction in its window. */
import { FINAL_PLAN_STATES } from "../../../../contract/plan-state.ts";
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";
import { isWritten } from "../../../../graph/plans/plan-index.ts";
import { type Moment, isAfter } from "../../../../graph/plans/plan-view.ts";
import { type NodeChange, isAmong } from "../../../../plan/approval/node-changes.ts";
import { touchesDevices } from "../plan-footprint.ts";
import { appliedDevices, planParts, unlessPruned } from "../../../base/stored/stored-plan.ts";
import type { Hold } from "./holds.ts";
import { type HoldContext, changesOn } from "./planned-changes.ts";

export type ChangesByDevice = ReadonlyMap<string, readonly NodeChange[]>;

export interface UnsentChange {
  readonly device: string;
  readonly path: string;
}

/** `changes` are among those of the held plan. */
export async function firstUnsent(
  context: HoldContext,
  { view, since }: Pick<Hold, "view" | "since">,
  changes: ChangesByDevice,
): Promise<UnsentChange | undefined> {
  const applied = await appliedDevices(context.store, view.plan.plan);
  const own = new Map([...changes].filter(([device]) => !applied.has(device)));
  const { unsent } = FINAL_PLAN_STATES.has(view.state) ? await sentSince(context, since, own) : { unsent: own };
  for (const [device, [first]] of unsent) if (first !== undefined) return { device, path: first.path };
  return undefined;
}

export interface Sent {
  /** The plans that have made some of the changes, in the order of their last change of state. */
  readonly senders: readonly string[];
  readonly unsent: ChangesByDevice;
}

/**
 * Which of the changes were written to their devices after that moment. The outcome of each device decides, because a
 * partial plan changes its state again when its last device catches up, long after it wrote to the others.
 */
export async function sentSince(context: HoldContext, since: Moment, changes: ChangesByDevice): Promise<Sent> {
  const later = changes.size === 0 ? [] : (await context.store.planIndex()).changedAfter(since);
  const senders: string[] = [];
  let unsent = changes;
  for (const { plan } of later.filter((view) => isWritten(view) && view.plan.direction !== "accept")) {
    const left = (await unlessPruned(notSentBy(context, plan, since, unsent))) ?? unsent;
    if (countOf(left) < countOf(unsent)) senders.push(plan.plan);
    unsent = left;
    if (unsent.size === 0) break;
  }
  return { senders, unsent };
}

async function notSentBy(
  context: HoldContext,
  plan: PlanRecord,
  since: Moment,
  changes: ChangesByDevice,
): Promise<ChangesByDevice> {
  if (!(await touchesDevices(context, plan, [...changes.keys()]))) return changes;
  const outcomes = await context.store.outcomes(plan.plan);
  const written = outcomes.filter(
    (each) => changes.has(each.device) && each.outcome.kind === "applied" && isAfter(each, since),
  );
  const parts = written.length === 0 ? undefined : await planParts(context.store, plan);
  if (parts === undefined) return changes;
  const unsent = new Map(changes);
  for (const { device } of written) {
    const isSent = isAmong(await changesOn(context, parts, device));
    const left = (changes.get(device) ?? []).filter((change) => !isSent(change));
    if (left.length === 0) unsent.delete(device);
    else unsent.set(device, left);
  }
  return unsent;
}

function countOf(changes: ChangesByDevice): number {
  return [...changes.values()].reduce((sum, { length }) => sum + length, 0);
}
