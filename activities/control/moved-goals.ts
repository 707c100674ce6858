import type { PlanSection } from "../../plan/documents/plan-document.ts";
import type { GraphContext } from "./graph-context.ts";

/**
 * Which devices are wanted otherwise than these sections of an enforcing plan say. Such a plan has no body whose basis
 * could be judged: the goal itself is what was approved, and an import or another plan may have made it an earlier one.
 */
export async function movedGoals(
  context: GraphContext,
  sections: readonly { readonly device: string; readonly section: string }[],
): Promise<readonly string[]> {
  const reasons: string[] = [];
  for (const { device, section } of sections) {
    const { goalAfter } = JSON.parse(await context.read(section)) as Pick<PlanSection, "goalAfter">;
    if (!(await hasMovedGoal(context, { device, goalAfter }))) continue;
    const { name } = await context.device(device);
    reasons.push(`what is wanted of ${name} has changed since the plan was made`);
  }
  return reasons;
}

export interface PlannedGoal extends Pick<PlanSection, "device" | "goalAfter"> {
  /** Of desired state; now, where it is absent. */
  readonly revision?: number;
}

/** Is the device wanted otherwise than its section of a plan says? */
export async function hasMovedGoal(
  context: GraphContext,
  { device, goalAfter, revision }: PlannedGoal,
): Promise<boolean> {
  const desired = await context.store.desiredDevice(device, revision === undefined ? undefined : { revision });
  if (desired === undefined) return true;
  const items = [...desired.items.values()].map((each) => each.item);
  return (await context.goalOf(desired.moduleSet, items)) !== goalAfter;
}
