/** Resolves the soft references of a profile in a schema. */
import { type DataSchemaNode, type Schema, isParentSchema } from "../../model/schema.ts";
import { appendTo, getOrCreate } from "../../model/grouped.ts";
import { matchesWildcard } from "../../model/wildcard.ts";
import { nodeAtSchemaPath } from "../../model/yang/tree/schema-path.ts";

/** The schema paths of each referring leaf's targets. Only the schema nodes along the paths are built. */
export function softTargets(
  schema: Schema,
  soft: readonly Readonly<Record<"from" | "to", string>>[],
): ReadonlyMap<DataSchemaNode, readonly string[]> {
  const known = new Map<string, readonly DataSchemaNode[]>();
  const leafs = (path: string): readonly DataSchemaNode[] =>
    getOrCreate(known, path, () =>
      (isPattern(path)
        ? matches(schema.roots, path.split("/").slice(1))
        : [nodeAtSchemaPath(schema, path) ?? []].flat()
      ).filter((node) => node.config && "type" in node),
    );
  const targets = new Map<DataSchemaNode, string[]>();
  for (const { from, to } of soft)
    for (const target of leafs(to)) for (const leaf of leafs(from)) appendTo(targets, leaf, target.schemaPath);
  return targets;
}

/** A path without modules. A step may have `*`, alternatives `a|b`, and a final `?` if it is optional. */
export function isPattern(path: string): boolean {
  return !path.includes(":");
}

function matches(children: ReadonlyMap<string, DataSchemaNode>, [step, ...rest]: readonly string[]): DataSchemaNode[] {
  if (step === undefined) return [];
  const names = step.replace(/\?$/u, "").split("|");
  const found = [...children.values()].filter(({ name }) => names.some((each) => matchesWildcard(each, name)));
  return [
    ...(rest.every((each) => each.endsWith("?")) ? found : []),
    ...(rest.length === 0 ? [] : found.flatMap((node) => (isParentSchema(node) ? matches(node.children, rest) : []))),
    ...(step.endsWith("?") ? matches(children, rest) : []),
  ];
}
