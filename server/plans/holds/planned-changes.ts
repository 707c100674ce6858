/** The changes that a plan makes on one device, node by node. */
import { entriesFor } from "../../../graph/documents/shared-documents.ts";
import { must } from "../../../graph/documents/typed-documents.ts";
import { isWithin } from "../../../model/path.ts";
import { type NodeChange, itemChanges, operationChanges } from "../../../plan/approval/node-changes.ts";
import { operationsFromDocuments } from "../../../plan/documents/operation-json.ts";
import type { CompileContext } from "../../changes/compile-context.ts";
import type { PlannedWrites } from "../../transactions/paused-writes.ts";
import { storedSection } from "../plan-document.ts";
import type { PlanParts } from "../plan-scope.ts";

export type HoldContext = Pick<CompileContext, "store" | "caches" | "schemaOf">;

export async function changesOn(
  context: HoldContext,
  { sections, unreachable = [], body }: PlanParts,
  device: string,
): Promise<readonly NodeChange[]> {
  const [read] = entriesFor(sections, [device]);
  if (read !== undefined) return sectionChanges(context, read.section);
  if (!unreachable.some((each) => each.device === device)) return [];
  const { put = [], remove = [] } = body?.devices.find((each) => each.device === device) ?? {};
  return itemChanges(
    put.map(({ item }) => item),
    remove,
  );
}

export async function pendingChanges(context: HoldContext, planned: PlannedWrites): Promise<readonly NodeChange[]> {
  if ("section" in planned) return sectionChanges(context, planned.section);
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
