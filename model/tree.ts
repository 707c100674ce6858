/**
 * A data tree: one configuration in typed form. Every codec reads into it and writes from it, compare works on it.
 *
 * Children stand in a map keyed by their segment (`segmentKey`), so a lookup never depends on document order, and a
 * list is a list with zero, one or many entries. Iteration order is document order; it carries meaning only for
 * `ordered-by user` lists and leaf-lists. Keys are properties of their entry and never children.
 * Equal nodes may be one object, also within one tree. So `===` proves equal content, and only a path identifies a node.
 * A non-presence container exists only through its children: trees never hold an empty one (`buildTree` drops them).
 */
import { type InstancePath, type KeyValue, type PathSegment, predicate, segmentKey } from "./path.ts";
import type {
  AnydataSchema,
  ContainerSchema,
  DataSchemaNode,
  LeafListSchema,
  LeafSchema,
  ListSchema,
  Schema,
} from "./schema.ts";
import type { Value } from "./value.ts";

export interface Children extends ReadonlyMap<string, DataNode> {
  /** Read it with `packedOf`. */
  readonly packed?: PackedEntry;
}

/** A list entry as text. Its children are parsed on first use; `packed-entries.ts` helps a walk to avoid that. */
export interface PackedEntry {
  /** Canonical JSON, as in a content document. It has no state data and no leaf of origin `default`. */
  readonly text: string;
  readonly keyValues: readonly Value[];
  /** Its `nodeKey`. */
  readonly key: string;
  /** At least the schema nodes of its keys and descendants. */
  readonly schemas: ReadonlySet<DataSchemaNode>;
  readonly isUnpacked: boolean;
  /** Drops the parsed children. The next use parses them again, as other objects. */
  repack(): void;
  /** At least the lists, its own included, of which it has an entry with no value besides keys and nested entries. */
  readonly bareLists: ReadonlySet<ListSchema>;
}

export function packedOf(node: DataNode): PackedEntry | undefined {
  if (node.kind !== "entry") return undefined;
  const { packed } = node.children;
  // A copy of the entry may have other keys.
  return packed?.keyValues === node.keys ? packed : undefined;
}

export interface ContainerNode {
  readonly kind: "container";
  readonly schema: ContainerSchema;
  readonly children: Children;
}
export interface EntryNode {
  readonly kind: "entry";
  readonly schema: ListSchema;
  /** Canonical values in schema order, one for each `schema.keys`; values keep their resolved types. */
  readonly keys: readonly Value[];
  readonly children: Children;
  /** Only in a list without keys (state data): the place among its entries, from 1. */
  readonly position?: number;
}
export interface LeafNode {
  readonly kind: "leaf";
  readonly schema: LeafSchema;
  readonly value: Value;
  /**
   * How the leaf came to stand there (RFC 6243): `set` explicitly by a client, `default` reported by the server as a
   * default, `unknown` when the read hides the difference (report-all without tags, trim, gNMI).
   */
  readonly origin: LeafOrigin;
}
export type LeafOrigin = "set" | "default" | "unknown";
export interface LeafListEntryNode {
  readonly kind: "leaf-list-entry";
  readonly schema: LeafListSchema;
  readonly value: Value;
  /** Only where state data repeats a value: the place among equal ones, from 2. */
  readonly position?: number;
}
export interface AnydataNode {
  readonly kind: "anydata";
  readonly schema: AnydataSchema;
  /** Opaque content; `encoding` says how to read it. Compared by bytes within one encoding. */
  readonly encoding: "xml" | "json";
  readonly content: string;
}
export type DataNode = ContainerNode | EntryNode | LeafNode | LeafListEntryNode | AnydataNode;
export type ParentNode = ContainerNode | EntryNode;

export interface DataTree {
  readonly schema: Schema;
  readonly roots: Children;
}

/** Value text as it stands in paths. Sealed values cannot be list keys or leaf-list entries in paths in clear. */
export function pathText(value: Value): string {
  return value.kind === "plain" ? value.text : `${value.keyId}:${value.hmac}`;
}

/** The path segment under which a node stands in its parent. */
export function segmentOf(node: DataNode): PathSegment {
  switch (node.kind) {
    case "container":
    case "leaf":
    case "anydata":
      return { kind: "node", module: node.schema.module, name: node.schema.name };
    case "entry":
      return {
        kind: "entry",
        module: node.schema.module,
        name: node.schema.name,
        keys: entryKeys(node),
        ...positionOf(node),
      };
    case "leaf-list-entry":
      return {
        kind: "leaf-list-entry",
        module: node.schema.module,
        name: node.schema.name,
        value: pathText(node.value),
        ...positionOf(node),
      };
  }
}

function positionOf({ position }: { readonly position?: number }): { readonly position?: number } {
  return position === undefined ? {} : { position };
}

/** The key of a node in its parent's children: `segmentKey(segmentOf(node))`, for most nodes a string that is there. */
export function nodeKey(node: DataNode): string {
  const { id } = node.schema;
  if (node.kind !== "entry" && node.kind !== "leaf-list-entry") return id;
  const packed = packedOf(node);
  if (packed !== undefined) return packed.key;
  const parts = [id];
  if (node.kind === "leaf-list-entry") parts.push(predicate(".", pathText(node.value)));
  else {
    for (const { name } of node.schema.keys) {
      const value = node.keys[parts.length - 1];
      if (value === undefined) throw new RangeError(`entry of ${node.schema.schemaPath} lacks key ${name}`);
      parts.push(predicate(name, pathText(value)));
    }
  }
  if (node.position !== undefined) parts.push(`[${String(node.position)}]`);
  // `join` makes one flat string. With `+`, V8 would keep all the pieces for as long as the tree lives.
  return parts.join("");
}

export function entryKeys(entry: EntryNode): readonly KeyValue[] {
  return entry.schema.keys.map((key, index) => {
    const value = entry.keys[index];
    if (value === undefined) throw new RangeError(`entry of ${entry.schema.schemaPath} lacks key ${key.name}`);
    return { name: key.name, value: pathText(value) };
  });
}

export function hasChildren(node: DataNode): node is ParentNode {
  return node.kind === "container" || node.kind === "entry";
}

export function emptyTree(schema: Schema): DataTree {
  return { schema, roots: new Map() };
}

/** A children map from nodes in document order; empty non-presence containers are left out; a later duplicate wins. */
export function childrenOf(nodes: Iterable<DataNode>): Children {
  const map = new Map<string, DataNode>();
  for (const node of nodes) {
    if (node.kind === "container" && !node.schema.presence && node.children.size === 0) continue;
    map.set(nodeKey(node), node);
  }
  return map;
}

/** The node at a path, or undefined. The empty path has no node of its own. */
export function findNode(tree: DataTree, path: InstancePath): DataNode | undefined {
  let children: Children | undefined = tree.roots;
  let node: DataNode | undefined;
  for (const segment of path) {
    node = children?.get(segmentKey(segment));
    if (node === undefined) return undefined;
    children = hasChildren(node) ? node.children : undefined;
  }
  return node;
}

/** Children of one list or leaf-list below a parent, in document order. */
export function instancesOf(
  children: Children,
  schema: ListSchema | LeafListSchema,
): readonly (EntryNode | LeafListEntryNode)[] {
  const found: (EntryNode | LeafListEntryNode)[] = [];
  for (const node of children.values()) {
    if ((node.kind === "entry" || node.kind === "leaf-list-entry") && node.schema === schema) found.push(node);
  }
  return found;
}

/** Every node with its path, parents before children, in document order. */
export function* walkTree(tree: DataTree): Generator<{ readonly path: InstancePath; readonly node: DataNode }> {
  yield* walkChildren(tree.roots, []);
}

/** A node that stands at this path, and every node below it, as `walkTree` gives them. */
export function* walkNode(
  path: InstancePath,
  node: DataNode,
): Generator<{ readonly path: InstancePath; readonly node: DataNode }> {
  yield { path, node };
  if (hasChildren(node)) yield* walkChildren(node.children, path);
}

function* walkChildren(
  children: Children,
  above: InstancePath,
): Generator<{ readonly path: InstancePath; readonly node: DataNode }> {
  for (const node of children.values()) {
    yield* walkNode([...above, segmentOf(node)], node);
  }
}

/** Is this list or leaf-list one whose order carries meaning? */
export function isUserOrdered(schema: DataSchemaNode): boolean {
  return (schema.kind === "list" || schema.kind === "leaf-list") && schema.orderedBy === "user";
}

export const NO_CHILDREN: Children = new Map();

/** Empty for an absent node or a leaf. */
export function childrenIn(node: DataNode | undefined): Children {
  return node !== undefined && hasChildren(node) ? node.children : NO_CHILDREN;
}

/** Empty if the path names nothing or a leaf. */
export function childrenAt(tree: DataTree, path: InstancePath): Children {
  return path.length === 0 ? tree.roots : childrenIn(findNode(tree, path));
}
