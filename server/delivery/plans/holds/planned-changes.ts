/** The changes that a plan makes on one device, node by node. */
import { entriesFor } from "../../../../graph/documents/shared-documents.ts";
import { must } from "../../../../graph/documents/typed-documents.ts";
import { isWithin } from "../../../../model/path.ts";
import { type NodeChange, itemChanges, operationChanges } from "../../../../plan/approval/node-changes.ts";
import { operationsFromDocuments } from "../../../../plan/documents/operation-json.ts";
import type { CompileContext } from "../../../inventory/compile-context.ts";
import type { PlannedWrites } from "../../transactions/paused-writes.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import type { PlanParts } from "../../../base/stored/plan-scope.ts";
import { presentSection } from "../../../inventory/dialects/present-section.ts";
import { cliDevice } from "../../../inventory/dialects/present-modules.ts";
import { namedPathOf } from "../../../../services/dialects/text-paths.ts";
import type { Schema } from "../../../../model/schema.ts";

export type HoldContext = Pick<CompileContext, "store" | "caches" | "schemaOf" | "profileOf">;

export async function changesOn(
  context: HoldContext,
  { sections, unreachable = [], body }: PlanParts,
  device: string,
): Promise<readonly NodeChange[]> {
  const read = entriesFor(sections, [device]);
  if (read.length > 0) return (await Promise.all(read.map((each) => pendingChanges(context, each)))).flat();
  if (!unreachable.some((each) => each.device === device)) return [];
  const { put = [], remove = [] } = body?.devices.find((each) => each.device === device) ?? {};
  const changes = itemChanges(
    put.map(({ item }) => item),
    remove,
  );
  const moduleSet = (await cliDevice(context, device))?.record.moduleSet;
  if (moduleSet === undefined) return changes;
  const schema = await context.schemaOf(moduleSet);
  return changes.flatMap((change) => namedChanges(schema, change));
}

/** The line may have got a pattern since the plan was made. */
function namedChanges(schema: Schema, change: NodeChange): readonly NodeChange[] {
  const line = namedPathOf(schema, change.path)?.lines.at(-1);
  if (line === undefined) return [change];
  const common = { path: line.path, causes: [], implied: [], impact: "ordinary" } as const;
  return operationChanges(
    change.effect === "delete"
      ? { ...common, op: "delete", before: line.node }
      : { ...common, op: "create", after: line.node },
  );
}

export async function pendingChanges(context: HoldContext, planned: PlannedWrites): Promise<readonly NodeChange[]> {
  if ("section" in planned) return sectionChanges(context, await presentSection(context, planned));
  const { put = [], remove = [] } = planned.desired ?? {};
  const changed = new Set(planned.changes.map(({ path }) => path));
  return itemChanges(
    put.map(({ item }) => item),
    remove,
  ).filter(({ path }) => isWithin(path, changed));
}

async function sectionChanges({ store, schemaOf }: HoldContext, digest: string): Promise<readonly NodeChange[]> {
  const { moduleSet, operations } = await storedSection(store, digest);
  return must("plan section", operationsFromDocuments(await schemaOf(moduleSet), operations)).flatMap(operationChanges);
}
