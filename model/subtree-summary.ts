/**
 * What the configuration at and below a schema node contains. A cached schema stores the answers, so a search that asks
 * here first builds only the subtrees that it needs.
 */
import {
  type ChoiceSchema,
  type DataSchemaNode,
  type ParentSchemaNode,
  type TypeSchema,
  isParentSchema,
} from "./schema.ts";

const WHEN = 1;
const REFERENCE = 2;
const CONSTRAINT = 4;
const CHECKED_IF_ABSENT = 8;

const summaries = new WeakMap<ParentSchemaNode, number>();

export function hasWhen(node: DataSchemaNode): boolean {
  return (summaryOf(node) & WHEN) !== 0;
}

/** A leafref or an instance-identifier, also in a union. */
export function hasReference(node: DataSchemaNode): boolean {
  return (summaryOf(node) & REFERENCE) !== 0;
}

/** Anything that validation checks besides the types of values. */
export function hasConstraint(node: DataSchemaNode): boolean {
  return summaryOf(node) !== 0;
}

/** Whether a constraint can fail while the node has no instance. */
export function isCheckedIfAbsent(node: DataSchemaNode): boolean {
  return (summaryOf(node) & CHECKED_IF_ABSENT) !== 0;
}

/** All answers as bits. */
export function summaryOf(node: DataSchemaNode): number {
  if (!node.config) return 0;
  if (!isParentSchema(node)) return ownSummary(node);
  let summary = summaries.get(node);
  if (summary === undefined) {
    let below = 0;
    for (const child of node.children.values()) below |= summaryOf(child);
    for (const choice of node.choices.values()) below |= CONSTRAINT | (hasMandatory(choice) ? CHECKED_IF_ABSENT : 0);
    summary = ownSummary(node) | (existsImplicitly(node) ? below : below & ~CHECKED_IF_ABSENT);
    summaries.set(node, summary);
  }
  return summary;
}

function ownSummary(node: DataSchemaNode): number {
  const refers = "type" in node && isReference(node.type);
  const evaluated = refers || node.musts.length > 0;
  const required = "minElements" in node ? node.minElements > 0 : "mandatory" in node && node.mandatory;
  const bounded = "maxElements" in node && node.maxElements !== undefined;
  const unique = node.kind === "list" && node.uniques.length > 0;
  return (
    (node.whens.length > 0 ? WHEN : 0) |
    (refers ? REFERENCE : 0) |
    (evaluated || required || bounded || unique ? CONSTRAINT : 0) |
    (required || (evaluated && existsImplicitly(node)) ? CHECKED_IF_ABSENT : 0)
  );
}

function existsImplicitly(node: DataSchemaNode): boolean {
  if (node.kind === "leaf") return node.defaultText !== undefined;
  if (node.kind === "leaf-list") return node.defaultTexts.length > 0;
  return node.kind === "container" && !node.presence;
}

function hasMandatory(choice: ChoiceSchema): boolean {
  return choice.mandatory || choice.cases.some((each) => each.choices.some(hasMandatory));
}

/** For a node read from a schema document. */
export function restoreSummary(node: ParentSchemaNode, summary: number): void {
  summaries.set(node, summary);
}

function isReference(type: TypeSchema): boolean {
  if (type.kind === "union") return type.members.some(isReference);
  return type.kind === "leafref" || type.kind === "instance-identifier";
}
