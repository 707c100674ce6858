/** The schema paths that an answer depends on. */
import { getOrCreate } from "../../model/grouped.ts";
import { type DataSchemaNode, type Schema, ancestorsOf, childSchemas, isParentSchema } from "../../model/schema.ts";
import { lookedAt } from "../../model/xpath/looked-at.ts";
import type { SchemaPaths } from "./subject.ts";

/** Beyond this many, reading the whole device costs less. */
const MAX_PATHS = 2000;
/** XPath for which `lookedAt` may miss nodes: deref(), wildcards, axes, and a step down followed by one up. */
const UNTRACEABLE = /deref|\/\/|\*|::|[\w\]]\s*\/\s*\.\./u;

export function schemaPathOfNode({ parent, module, name, id }: DataSchemaNode): string {
  return parent === undefined ? `/${id}` : `${schemaPathOfNode(parent)}/${parent.module === module ? name : id}`;
}

const subtrees = new WeakMap<DataSchemaNode, SchemaPaths>();

export function subtreePaths(node: DataSchemaNode): SchemaPaths {
  return getOrCreate(subtrees, node, () => pathsOf(subtreeOf(node)));
}

export function unionOf(all: Iterable<SchemaPaths>): SchemaPaths {
  const union = new Set<string>();
  for (const paths of new Set(all)) {
    if (paths === "all") return paths;
    for (const path of paths) union.add(path);
  }
  return union.size > MAX_PATHS ? "all" : union;
}

export function covers(have: SchemaPaths, needed: SchemaPaths): boolean {
  return have === "all" || have === needed || (needed !== "all" && [...needed].every((path) => have.has(path)));
}

/** The node's subtree and ancestors, and the nodes that decide whether a default among them is in effect. */
export function neededPaths(schema: Schema, target: DataSchemaNode): SchemaPaths {
  const needed = new Set<DataSchemaNode>();
  const open = new Set([target]);
  for (const wanted of open) {
    const below = subtreeOf(wanted);
    const nodes = [...ancestorsOf(wanted), ...below];
    for (const node of nodes) needed.add(node);
    if (needed.size > MAX_PATHS) return "all";
    if (wanted === target && !below.some(hasDefault)) break;
    for (const node of nodes.filter((each) => hasDefault(each) || (each.kind === "container" && !each.presence))) {
      if (node.whens.some(({ expression }) => UNTRACEABLE.test(expression.text))) return "all";
      for (const each of decidersOf(schema, node)) open.add(each);
    }
  }
  return pathsOf([...needed]);
}

function decidersOf(schema: Schema, node: DataSchemaNode): readonly DataSchemaNode[] {
  const choice = node.cases[0]?.choice;
  const siblings = choice === undefined ? [] : [...childSchemas(schema, node.parent).values()];
  return [
    ...siblings.filter(({ cases }) => cases[0]?.choice === choice),
    ...node.whens.flatMap(({ expression, context }) =>
      lookedAt(expression, schema, context === "self" ? node : node.parent).map((each) => each.node),
    ),
  ];
}

function hasDefault(node: DataSchemaNode): boolean {
  if (node.kind === "leaf") return !node.isKey && node.defaultText !== undefined;
  return node.kind === "leaf-list" && node.defaultTexts.length > 0;
}

/** Stops soon after `MAX_PATHS`. */
function subtreeOf(root: DataSchemaNode): readonly DataSchemaNode[] {
  const nodes = [root];
  for (const node of nodes) {
    if (nodes.length > MAX_PATHS) break;
    if (isParentSchema(node)) nodes.push(...[...node.children.values()].filter(({ config }) => config));
  }
  return nodes;
}

function pathsOf(nodes: readonly DataSchemaNode[]): SchemaPaths {
  return nodes.length > MAX_PATHS ? "all" : new Set(nodes.map(schemaPathOfNode));
}
