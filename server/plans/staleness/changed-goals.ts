import { treeFromItems } from "../../../codec/items.ts";
import { parseGoal } from "../../../goal/device-goal.ts";
import { touchedBy } from "../../../plan/apply/touched.ts";
import { compareSeen } from "../../../plan/device/compare-device.ts";
import { operationsFromDocuments } from "../../../plan/documents/operation-json.ts";
import { operationPath } from "../../../plan/operation.ts";
import { must } from "../../../graph/documents/typed-documents.ts";
import type { PlanSection } from "../../../plan/documents/plan-document.ts";
import type { ServerContext } from "../../server-context.ts";

/**
 * Which devices are wanted otherwise than these sections of an enforcing plan say. Such a plan has no body whose basis
 * could be judged: the goal itself is what was approved, and an import or another plan may have made it an earlier one.
 */
export async function movedGoals(
  context: ServerContext,
  sections: readonly { readonly device: string; readonly section: string }[],
): Promise<readonly string[]> {
  const reasons: string[] = [];
  for (const { device, section } of sections) {
    const { goalAfter } = JSON.parse(await context.read(section)) as Pick<PlanSection, "goalAfter">;
    if (!(await hasMovedGoal(context, { device, goalAfter }))) continue;
    const { name } = await context.device(device);
    reasons.push(`the desired configuration of ${name} has changed since the plan was made`);
  }
  return reasons;
}

/** For a plan whose revision is committed already: has desired state changed since, at a path that a section writes? */
export async function unwantedWrites(
  context: ServerContext,
  sections: readonly { readonly device: string; readonly section: string }[],
): Promise<readonly string[]> {
  const reasons: string[] = [];
  for (const { device, section } of sections) {
    const path = await changedPath(context, JSON.parse(await context.read(section)) as PlanSection);
    if (path === undefined) continue;
    const { name } = await context.device(device);
    reasons.push(
      `the desired configuration of ${name} changed at ${path}. Nothing was sent. Run: tenure plan create --device ${name}`,
    );
  }
  return reasons;
}

async function changedPath(context: ServerContext, section: PlanSection): Promise<string | undefined> {
  if (section.operations.length === 0) return undefined;
  const desired = await context.store.desiredDevice(section.device);
  if (desired?.moduleSet !== section.moduleSet) return "/";
  if (!(await hasMovedGoal(context, section))) return undefined;
  const schema = await context.schemaOf(section.moduleSet);
  const planned = must("goal", parseGoal(schema, await context.read(section.goalAfter), { source: "goal" }));
  const now = must(
    "desired state",
    treeFromItems(
      schema,
      [...desired.items.values()].map(({ item }) => item),
    ),
  );
  const isTouched = touchedBy(must("operations", operationsFromDocuments(schema, section.operations)));
  const change = compareSeen(now, planned, { defaultsMode: "explicit" }).operations.find(isTouched);
  return change && operationPath(change);
}

export interface PlannedGoal extends Pick<PlanSection, "device" | "goalAfter"> {
  /** Of desired state; now, where it is absent. */
  readonly revision?: number;
}

/** Is the device wanted otherwise than its section of a plan says? */
export async function hasMovedGoal(
  context: ServerContext,
  { device, goalAfter, revision }: PlannedGoal,
): Promise<boolean> {
  const desired = await context.store.desiredDevice(device, revision === undefined ? undefined : { revision });
  return desired === undefined || (await context.desiredGoal(desired)) !== goalAfter;
}
