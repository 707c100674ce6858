import { loadTree } from "../../graph/documents/content-trees.ts";
import { type ReadDocument, must, readObservation } from "../../graph/documents/typed-documents.ts";
import type { Schema } from "../../model/schema.ts";
import type { DataTree } from "../../model/tree.ts";
import { operationsFromDocuments } from "../../plan/documents/operation-json.ts";
import type { PlanSection } from "../../plan/documents/plan-document.ts";
import type { Operation } from "../../plan/operation.ts";
import { type DeviceKnowledge, readKnowledge } from "../../graph/documents/device-knowledge.ts";

/** A plan section with its documents loaded, and what was known of the device when the plan was made. */
export interface SectionBase extends DeviceKnowledge {
  readonly section: PlanSection;
  readonly schema: Schema;
  readonly operations: readonly Operation[];
  readonly planned: DataTree;
  readonly expected: DataTree;
  /** Content digest of the observation that the plan was made on. */
  readonly plannedContent: string;
}

export type ParsedSection = Omit<SectionBase, "planned" | "expected">;

export async function loadSectionBase(read: ReadDocument, schema: Schema, section: PlanSection): Promise<SectionBase> {
  return withTrees(read, await parsedSection(read, schema, section));
}

export async function parsedSection(read: ReadDocument, schema: Schema, section: PlanSection): Promise<ParsedSection> {
  return {
    ...(await readKnowledge(read, section.profile)),
    section,
    schema,
    operations: must("operations", operationsFromDocuments(schema, section.operations)),
    plannedContent: (await readObservation(read, section.observation)).content,
  };
}

export async function withTrees(read: ReadDocument, parsed: ParsedSection): Promise<SectionBase> {
  const { schema, section, plannedContent } = parsed;
  const planned = await loadTree(read, schema, plannedContent);
  return { ...parsed, planned, expected: await loadTree(read, schema, section.expectedState, planned) };
}
