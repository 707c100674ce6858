/** Lists whose key is a secret, such as SNMP communities, are unmanaged. A version keeps their text, which is read again here. */
import type { UnmanagedText } from "../../../codec/unmanaged-content.ts";
import { parseInstancePath } from "../../../model/paths/parse-path.ts";
import type { DataSchemaNode, Schema } from "../../../model/schema.ts";
import { type Children, type DataTree, childrenIn, hasChildren } from "../../../model/tree.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import { readData } from "../../../plan/device/read-data-file.ts";
import { schemaAlong } from "../../../plan/schema-along.ts";

/** The tree with the list at `path`. Undefined if its text does not fit the modules, or it is inside another list. */
export function withSecretKeys(
  tree: DataTree,
  profile: DeviceProfile,
  path: string,
  texts: readonly UnmanagedText[],
): DataTree | undefined {
  const text = texts.flatMap((each) => (each.path === path ? each.text : [])).join("");
  const steps = stepsOf(tree.schema, path);
  if (text === "" || steps.length === 0 || steps.slice(0, -1).some(({ kind }) => kind !== "container"))
    return undefined;
  const format = text.startsWith("<") ? "xml" : "json";
  const file = { name: path, text: format === "xml" ? inElements(steps.slice(0, -1), text) : inMembers(steps, text) };
  const read = readData(tree.schema, file, { format, nodes: "config", encoding: profile });
  return read.kind === "ok" ? { ...tree, roots: merged(tree.roots, read.value.roots) } : undefined;
}

function stepsOf(schema: Schema, path: string): readonly DataSchemaNode[] {
  const parsed = parseInstancePath(schema, path);
  return parsed.kind === "ok" ? schemaAlong(schema, parsed.value.path) : [];
}

function inElements(steps: readonly DataSchemaNode[], xml: string): string {
  return steps.reduceRight((inner, { name, namespace }) => `<${name} xmlns="${namespace}">${inner}</${name}>`, xml);
}

function inMembers(steps: readonly DataSchemaNode[], json: string): string {
  return steps.reduceRight(
    (inner, { id, name, module, parent }) => `{"${parent?.module === module ? name : id}":${inner}}`,
    json,
  );
}

function merged(own: Children, added: Children): Children {
  const all = new Map(own);
  for (const [key, node] of added)
    all.set(key, hasChildren(node) ? { ...node, children: merged(childrenIn(own.get(key)), node.children) } : node);
  return all;
}
