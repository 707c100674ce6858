/**
 * What the configuration at and below a schema node contains. A cached schema stores the answers, so a search that asks
 * here first builds only the subtrees that it needs.
 */
import { type DataSchemaNode, type ParentSchemaNode, type TypeSchema, isParentSchema } from "./schema.ts";

const WHEN = 1;
const REFERENCE = 2;

const summaries = new WeakMap<ParentSchemaNode, number>();

export function hasWhen(node: DataSchemaNode): boolean {
  return (summaryOf(node) & WHEN) !== 0;
}

/** A leafref or an instance-identifier, also in a union. */
export function hasReference(node: DataSchemaNode): boolean {
  return (summaryOf(node) & REFERENCE) !== 0;
}

/** All answers as bits. */
export function summaryOf(node: DataSchemaNode): number {
  if (!node.config) return 0;
  const own = node.whens.length > 0 ? WHEN : 0;
  if (!isParentSchema(node)) return "type" in node && isReference(node.type) ? own | REFERENCE : own;
  let summary = summaries.get(node);
  if (summary === undefined) {
    summary = own;
    for (const child of node.children.values()) summary |= summaryOf(child);
    summaries.set(node, summary);
  }
  return summary;
}

/** For a node read from a schema document. */
export function restoreSummary(node: ParentSchemaNode, summary: number): void {
  summaries.set(node, summary);
}

function isReference(type: TypeSchema): boolean {
  if (type.kind === "union") return type.members.some(isReference);
  return type.kind === "leafref" || type.kind === "instance-identifier";
}
