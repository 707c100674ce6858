/** A requirement for a value is met by a leaf that is not set, if that value is its default and the default is in use (RFC 7950, 7.6.1). */
import { isConfigured } from "../../../model/item.ts";
import { type InstancePath, formatInstancePath } from "../../../model/path.ts";
import type { DataSchemaNode, ParentSchemaNode, Schema } from "../../../model/schema.ts";
import { parseCanonicalPath } from "../../../model/values/canonical-value.ts";
import { isInEffect } from "../../../plan/compare/set-content.ts";
import { schemaAlong } from "../../../plan/schema-along.ts";
import type { ServiceLink } from "../../desired-state.ts";
import { existsByItself } from "./assert-yields.ts";
import type { DeviceDraft } from "./device-draft.ts";

type Requirement = Pick<ServiceLink, "path" | "value">;

export function requiresDefault(schema: Schema, requirement: Requirement): boolean {
  return defaultedPath(schema, requirement) !== undefined;
}

/** Needs a draft without an item at the path. A default under a `when` that no existing node shares does not count. */
export function isDefaultInEffect(draft: DeviceDraft, requirement: Requirement): boolean {
  const path = defaultedPath(draft.schema, requirement);
  if (path === undefined) return false;
  return schemaAlong(draft.schema, path).every((node, depth) => {
    if (hasNode(draft, path.slice(0, depth + 1))) return true;
    if (node.whens.length > 0 || (depth < path.length - 1 && existsByItself(node))) return false;
    return node.cases.length === 0 || isCaseInEffect(draft, path.slice(0, depth), node);
  });
}

function defaultedPath(schema: Schema, { path, value }: Requirement): InstancePath | undefined {
  if (value?.kind !== "plain") return undefined;
  const parsed = parseCanonicalPath(schema, path);
  if (parsed.kind === "error") return undefined;
  const leaf = schemaAlong(schema, parsed.value.path).at(-1);
  return leaf?.kind === "leaf" && leaf.defaultText === value.text ? parsed.value.path : undefined;
}

function isCaseInEffect(draft: DeviceDraft, above: InstancePath, node: DataSchemaNode): boolean {
  const { roots, rootChoices } = draft.schema;
  const level: Pick<ParentSchemaNode, "children" | "choices"> = node.parent ?? {
    children: roots,
    choices: rootChoices,
  };
  const active = [...level.children.values()]
    .filter(({ module, name, cases }) => cases.length > 0 && hasNode(draft, [...above, { kind: "node", module, name }]))
    .flatMap(({ cases }) => cases.map((each) => [each.choice, each.case] as const));
  return isInEffect(node, new Map(active), level.choices);
}

function hasNode(draft: DeviceDraft, path: InstancePath): boolean {
  const text = formatInstancePath(path);
  return (
    isConfigured(draft.item(text)?.item) || draft.subtree(text).some((each) => isConfigured(draft.item(each)?.item))
  );
}
