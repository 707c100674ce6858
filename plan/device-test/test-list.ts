/** The edits with which a device test inserts and moves entries of an ordered list. They are never committed. */
import type { InstancePath, PathSegment } from "../../model/path.ts";
import {
  type DataSchemaNode,
  type LeafSchema,
  type ListSchema,
  type ParentSchemaNode,
  type Schema,
  ancestorsOf,
  childSchemas,
  isParentSchema,
} from "../../model/schema.ts";
import {
  type DataNode,
  type DataTree,
  NO_CHILDREN,
  childrenAt,
  childrenOf,
  entryKeys,
  instancesOf,
  isUserOrdered,
  segmentOf,
} from "../../model/tree.ts";
import { plainValue } from "../../model/value.ts";
import type { CreateOperation, Operation } from "../operation.ts";

export interface TestList {
  readonly name: string;
  /** Appends two entries. */
  readonly appends: readonly Operation[];
  /** Inserts a third between them, and moves the last to the front. */
  readonly placements: readonly Operation[];
  /** The keys after both edits. */
  readonly expected: readonly string[];
  readonly keysIn: (tree: DataTree) => readonly string[];
}

const OUTER_KEY = "tenure-test";
const FIRST = "tenure-1";
const SECOND = "tenure-2";
const THIRD = "tenure-3";

/**
 * `leafPath` has the local names down to a leaf of type empty, which each entry gets: a device may drop an empty entry.
 * The innermost list above it is tested. Undefined if the modules have no such leaf or list.
 */
export function testList(schema: Schema, leafPath: string): TestList | undefined {
  const leaf = nodeNamed(schema, leafPath);
  if (leaf?.kind !== "leaf" || leaf.type.kind !== "empty") return undefined;
  const parents = ancestorsOf(leaf).filter(isParentSchema);
  const lists = parents.filter((each) => each.kind === "list");
  const list = lists.at(-1);
  if (list === undefined || !isUserOrdered(list) || lists.some(({ keys }) => keys.length !== 1)) return undefined;
  const above = parents.slice(0, parents.indexOf(list)).map((each) => segmentFor(each, OUTER_KEY));
  const pathOf = (key: string): InstancePath => [...above, segmentFor(list, key)];
  const content = contentOf(parents.slice(parents.indexOf(list) + 1), leaf);
  const common = { causes: [], impact: "ordinary", implied: [] } as const;
  const create = (key: string): CreateOperation => ({
    ...common,
    op: "create",
    path: pathOf(key),
    after: entryOf(list, key, [content]),
  });
  return {
    name: list.name,
    appends: [create(FIRST), create(THIRD)],
    placements: [
      { ...create(SECOND), insert: { where: "after", anchor: pathOf(FIRST) } },
      { ...common, op: "move", path: pathOf(THIRD), insert: { where: "first" } },
    ],
    expected: [THIRD, FIRST, SECOND],
    keysIn: (tree) =>
      instancesOf(childrenAt(tree, above), list)
        .flatMap((entry) => (entry.kind === "entry" ? entryKeys(entry) : []))
        .map(({ value }) => value),
  };
}

function nodeNamed(schema: Schema, path: string): DataSchemaNode | undefined {
  let node: DataSchemaNode | undefined;
  for (const name of path.split("/").slice(1)) {
    if (node !== undefined && !isParentSchema(node)) return undefined;
    node = [...childSchemas(schema, node).values()].find((child) => child.name === name);
    if (node === undefined) return undefined;
  }
  return node;
}

function segmentFor(parent: ParentSchemaNode, key: string): PathSegment {
  if (parent.kind === "list") return segmentOf(entryOf(parent, key, []));
  return segmentOf({ kind: "container", schema: parent, children: NO_CHILDREN });
}

function entryOf(list: ListSchema, key: string, children: readonly DataNode[]): DataNode {
  return { kind: "entry", schema: list, keys: [plainValue("string", key)], children: childrenOf(children) };
}

/** The leaf inside its containers. */
function contentOf([container, ...inner]: readonly ParentSchemaNode[], leaf: LeafSchema): DataNode {
  if (container?.kind !== "container")
    return { kind: "leaf", schema: leaf, value: plainValue("empty", ""), origin: "set" };
  return { kind: "container", schema: container, children: childrenOf([contentOf(inner, leaf)]) };
}
