import { loadTree } from "../../../graph/documents/content-trees.ts";
import { type ReadDocument, must, readObservation } from "../../../graph/documents/typed-documents.ts";
import type { Schema } from "../../../model/schema.ts";
import type { DataTree } from "../../../model/tree.ts";
import { operationsFromDocuments } from "../../../plan/documents/operation-json.ts";
import type { PlanSection } from "../../../plan/documents/plan-document.ts";
import type { Operation } from "../../../plan/operation.ts";
import { type DeviceKnowledge, readKnowledge } from "../../../graph/documents/device-knowledge.ts";
import type { ObservationDocument } from "../../../contract/documents.ts";

/** A plan section with its documents loaded, and what was known of the device when the plan was made. */
export interface SectionBase extends DeviceKnowledge {
  readonly section: PlanSection;
  readonly schema: Schema;
  readonly operations: readonly Operation[];
  readonly planned: DataTree;
  readonly expected: DataTree;
  /** Content digest of the observation that the plan was made on. */
  readonly plannedContent: string;
  /** Digest of the scope report of that observation, if it has one. */
  readonly plannedScope?: string | undefined;
  readonly unread?: ObservationDocument["unread"];
}

export type SectionParts = Omit<SectionBase, "planned" | "expected">;

export async function loadSectionBase(read: ReadDocument, schema: Schema, section: PlanSection): Promise<SectionBase> {
  return withTrees(read, await loadSectionParts(read, schema, section));
}

export async function loadSectionParts(
  read: ReadDocument,
  schema: Schema,
  section: PlanSection,
): Promise<SectionParts> {
  const observation = await readObservation(read, section.observation);
  const knowledge = await readKnowledge(read, section.profile);
  return {
    ...knowledge,
    section,
    schema,
    operations: must("operations", operationsFromDocuments(schema, section.operations)),
    plannedContent: observation.content,
    plannedScope: observation.scopeReport,
    unread: observation.unread,
  };
}

export async function withTrees(read: ReadDocument, parts: SectionParts): Promise<SectionBase> {
  const { schema, plannedContent, section } = parts;
  const planned = await loadTree(read, schema, plannedContent);
  const expected = await loadTree(read, schema, section.expectedState, planned);
  return { ...parts, planned, expected };
}
