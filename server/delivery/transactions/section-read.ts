/** A stored read of a device beside a plan's section for it, and the paths at which they differ. */
import type { ObservationDocument } from "../../../contract/documents.ts";
import type { PlanOptions } from "../../../contract/workflows.ts";
import { loadTree } from "../../../graph/documents/content-trees.ts";
import { entriesFor } from "../../../graph/documents/shared-documents.ts";
import { isWithin, listPathText, pathsAndAncestors } from "../../../model/path.ts";
import type { Live } from "../../../plan/apply/verify-change.ts";
import type { PlanSection } from "../../../plan/documents/plan-document.ts";
import { type Finding, findingPaths } from "../../../plan/finding.ts";
import { type Operation, operationPath } from "../../../plan/operation.ts";
import { storedSection } from "../../base/stored/plan-document.ts";
import { planContents } from "../../base/stored/stored-plan.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { type SectionBase, loadSectionBase } from "../../inventory/transactions/section-base.ts";

export interface DeviceSection {
  readonly section: PlanSection;
  readonly options: PlanOptions;
}

/** Undefined if the plan has no section for the device. */
export async function sectionFor(store: GraphStore, plan: string, device: string): Promise<DeviceSection | undefined> {
  const view = await store.plan(plan);
  if (view === undefined || view.plan.isProcedure === true) return undefined;
  const { sections, options } = await planContents(store, view.plan);
  const [own] = entriesFor(sections, [device]);
  return own && { section: await storedSection(store, own.section), options };
}

/** Undefined if the read has other modules than the section. */
export async function loadBeside(
  context: ServerContext,
  section: PlanSection,
  read: ObservationDocument,
): Promise<{ readonly base: SectionBase; readonly live: Live } | undefined> {
  if (section.moduleSet !== read.moduleSet) return undefined;
  const base = await loadSectionBase(context.read, await context.schemaOf(read.moduleSet), section);
  const tree = await loadTree(context.read, base.schema, read.content, base.expected);
  return { base, live: { tree, basicMode: read.basicMode } };
}

/** One order can be reached by moving different entries, so a move stands for its list. */
export function placeOf(operation: Operation): string {
  return operation.op === "move" ? listPathText(operationPath(operation)) : operationPath(operation);
}

export function placesOf(finding: Finding): readonly string[] {
  return finding.kind === "drift" && finding.op === "move" ? [listPathText(finding.path)] : findingPaths(finding);
}

/** The paths of each list that are at or below one of the other. */
export function overlap(some: readonly string[], others: readonly string[]): readonly string[] {
  const [first, second] = [new Set(some), new Set(others)];
  return [...some.filter((path) => isWithin(path, second)), ...others.filter((path) => isWithin(path, first))];
}

/** Is a path at, above or below one of these? */
export function meets(paths: readonly string[]): (path: string) => boolean {
  const exact = new Set(paths);
  const above = pathsAndAncestors(paths);
  return (path) => above.has(path) || isWithin(path, exact);
}
