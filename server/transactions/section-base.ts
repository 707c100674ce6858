import type { Schema } from "../../model/schema.ts";
import type { DataTree } from "../../model/tree.ts";
import type { PlanSection } from "../../plan/documents/plan-document.ts";
import type { Operation } from "../../plan/operation.ts";
import type { DeviceKnowledge } from "../devices/behaviour/device-knowledge.ts";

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
