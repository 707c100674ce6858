import { treeFromItems } from "../../../../codec/items.ts";
import { parseGoal } from "../../../../codec/device-goal.ts";
import type { Schema } from "../../../../model/schema.ts";
import type { DataTree } from "../../../../model/tree.ts";
import { touchedBy } from "../../../../plan/apply/touched.ts";
import { compareSeen } from "../../../../plan/device/compare-device.ts";
import { operationsFromDocuments } from "../../../../plan/documents/operation-json.ts";
import { operationPath } from "../../../../plan/operation.ts";
import { must } from "../../../../graph/documents/typed-documents.ts";
import type { PlanSection } from "../../../../plan/documents/plan-document.ts";
import type { DesiredDevice } from "../../../../services/desired-state.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";

export type GoalContext = Pick<
  ServerContext,
  | "store"
  | "caches"
  | "read"
  | "schemaOf"
  | "desiredGoal"
  | "currentGoals"
  | "profileOf"
  | "access"
  | "approvalPolicy"
  | "validationPolicy"
  | "timeZone"
>;

/** Does the desired configuration, at `revision` or now, differ from this goal? */
export async function hasChangedGoal(
  context: GoalContext,
  { device, goalAfter, revision }: Pick<PlanSection, "device" | "goalAfter"> & { readonly revision?: number },
): Promise<boolean> {
  const known = await context.currentGoals.get(device);
  if (known !== undefined && known.written <= (revision ?? Infinity)) return known.goal !== goalAfter;
  const desired = await context.store.desiredDevice(device, revision === undefined ? undefined : { revision });
  return desired === undefined || (await context.desiredGoal(desired)) !== goalAfter;
}

/** A path that the section writes and whose desired configuration has changed since. */
export async function changedWrite(context: GoalContext, section: PlanSection): Promise<string | undefined> {
  if (section.operations.length === 0) return undefined;
  const known = await context.currentGoals.get(section.device);
  if (known?.moduleSet === section.moduleSet && known.goal === section.goalAfter) return undefined;
  const desired = await context.store.desiredDevice(section.device);
  if (desired?.moduleSet !== section.moduleSet) return "/";
  if (!(await hasChangedGoal(context, section))) return undefined;
  const schema = await context.schemaOf(section.moduleSet);
  const planned = must("goal", parseGoal(schema, await context.read(section.goalAfter), { source: "goal" }));
  const now = desiredTree(schema, desired);
  const isTouched = touchedBy(must("operations", operationsFromDocuments(schema, section.operations)));
  const change = compareSeen(now, planned, { defaultsMode: "explicit" }).operations.find(isTouched);
  return change && operationPath(change);
}

export function desiredTree(schema: Schema, desired: DesiredDevice): DataTree {
  const items = Array.from(desired.items.values(), ({ item }) => item);
  return must("desired state", treeFromItems(schema, items));
}
