/** Unmanaged nodes that a device deletes implicitly: by a change of case or a false `when` (RFC 7950, 7.9 and 8.2). */
import {
  type InstancePath,
  formatInstancePath,
  listPathText,
  parentPathText,
  segmentKey,
} from "../../../model/path.ts";
import { parseInstancePath } from "../../../model/paths/parse-path.ts";
import type { DataSchemaNode, Schema } from "../../../model/schema.ts";
import { type Children, type DataNode, type DataTree, findNode, hasChildren, nodeKey } from "../../../model/tree.ts";
import type { UnmanagedNode } from "../../../model/unmanaged.ts";
import { settleRefused } from "../../../model/validation/refused-nodes.ts";
import { plainValue } from "../../../model/value.ts";
import { activeCases, replacingChoice } from "../../compare/set-content.ts";
import { schemaAlong } from "../../schema-along.ts";

/** An unmanaged node, with the longest part of its path that the schema knows. */
interface Located {
  readonly node: UnmanagedNode;
  readonly path: InstancePath;
  readonly schemas: readonly DataSchemaNode[];
}

export function* implicitlyDeleted(
  before: DataTree,
  after: DataTree,
  unmanaged: readonly UnmanagedNode[],
): Generator<[UnmanagedNode, string]> {
  const located = unmanaged.map((node) => locate(before.schema, node));
  for (const each of located) {
    const choice = displacingChoice(after, each);
    if (choice !== undefined && displacingChoice(before, each) === undefined) {
      yield [each.node, `it selects another case of choice ${choice}`];
    }
  }
  const conditional = located.filter(({ schemas }) => schemas.some(({ whens }) => whens.length > 0));
  if (conditional.length === 0) return;
  const [falseBefore, falseAfter] = [falseConditions(before, conditional), falseConditions(after, conditional)];
  for (const { node, path } of conditional) {
    for (let length = 1; length <= path.length; length += 1) {
      const at = listPathText(formatInstancePath(path.slice(0, length)));
      const when = falseAfter.get(at);
      if (when !== undefined && !falseBefore.has(at)) yield [node, `it makes the condition ${when} false`];
    }
  }
}

function locate(schema: Schema, node: UnmanagedNode): Located {
  for (let text = listPathText(node.path); text !== "/"; text = parentPathText(text)) {
    const parsed = parseInstancePath(schema, text);
    if (parsed.kind === "ok") return { node, path: parsed.value.path, schemas: schemaAlong(schema, parsed.value.path) };
  }
  return { node, path: [], schemas: [] };
}

function displacingChoice(tree: DataTree, { path, schemas }: Located): string | undefined {
  for (const [depth, schema] of schemas.entries()) {
    if (schema.cases.length === 0) continue;
    const parent = findNode(tree, path.slice(0, depth));
    const siblings =
      depth === 0 ? tree.roots : parent !== undefined && hasChildren(parent) ? parent.children : undefined;
    const choice = siblings && replacingChoice(schema, activeCases(siblings));
    if (choice !== undefined) return choice;
  }
  return undefined;
}

/** Evaluates conditions with a placeholder for each unmanaged node. Returns the false ones by path. */
function falseConditions(tree: DataTree, located: readonly Located[]): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  settleRefused({ schema: tree.schema, roots: withPlaceholders(tree.roots, located, 0) }, ({ path, node, when }) => {
    found.set(listPathText(formatInstancePath(path)), when.expression.text);
    return node;
  });
  return found;
}

function withPlaceholders(children: Children, located: readonly Located[], depth: number): Children {
  const groups = new Map<string, { readonly schema: DataSchemaNode; readonly members: Located[] }>();
  for (const each of located) {
    const [segment, schema] = [each.path[depth], each.schemas[depth]];
    if (segment === undefined || schema === undefined) continue;
    const key = segmentKey(segment);
    if (segment.kind !== "node" && !children.has(key)) continue;
    if (groups.get(key)?.members.push(each) === undefined) groups.set(key, { schema, members: [each] });
  }
  const result = new Map(children);
  for (const [key, { schema, members }] of groups) {
    const node = children.get(key) ?? placeholder(schema);
    result.set(
      nodeKey(node),
      hasChildren(node) ? { ...node, children: withPlaceholders(node.children, members, depth + 1) } : node,
    );
  }
  return result;
}

function placeholder(schema: DataSchemaNode): DataNode {
  const value = plainValue("string", "?");
  switch (schema.kind) {
    case "container":
      return { kind: "container", schema, children: new Map() };
    case "list":
      return { kind: "entry", schema, keys: schema.keys.map(() => value), children: new Map() };
    case "leaf":
      return { kind: "leaf", schema, value, origin: "set" };
    case "leaf-list":
      return { kind: "leaf-list-entry", schema, value };
    case "anydata":
    case "anyxml":
      return { kind: "anydata", schema, encoding: "json", content: "{}" };
  }
}
