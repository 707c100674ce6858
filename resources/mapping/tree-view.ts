/** A data tree as families see it, for reading resources from a running or expected configuration. */
import { type InstancePath, formatSegment, segmentKey } from "../../model/path.ts";
import {
  type DataNode,
  type DataTree,
  type EntryNode,
  hasChildren,
  packedOf,
  pathText,
  segmentOf,
} from "../../model/tree.ts";
import type { Location } from "./location.ts";
import type { ConfigView } from "./mapping.ts";
import { type DataSchemaNode, isParentSchema } from "../../model/schema.ts";

export type NodeFinder = (path: InstancePath) => DataNode | undefined;

/** Like `findNode`, but skips the segments that a path shares with the previous one, as a reader's paths mostly do. */
export function nodeFinder({ roots }: DataTree): NodeFinder {
  let previous: InstancePath = [];
  const nodes: (DataNode | undefined)[] = [];
  return (path) => {
    let depth = 0;
    while (depth < path.length && path[depth] === previous[depth]) depth += 1;
    for (let segment = path[depth]; segment !== undefined; segment = path[(depth += 1)]) {
      const parent = depth === 0 ? undefined : nodes[depth - 1];
      if (parent !== undefined && lacks(parent, path, depth)) {
        previous = path.slice(0, depth);
        return undefined;
      }
      const children = depth === 0 ? roots : parent && hasChildren(parent) ? parent.children : undefined;
      nodes[depth] = children?.get(segmentKey(segment));
    }
    previous = path;
    return path.length === 0 ? undefined : nodes[path.length - 1];
  };
}

/** Answers for a packed entry without unpacking it. The path continues below the entry at `depth`. */
function lacks(entry: DataNode, path: InstancePath, depth: number): boolean {
  const schemas = packedOf(entry)?.schemas;
  if (schemas === undefined) return false;
  let at: DataSchemaNode | undefined = entry.schema;
  for (const { module, name } of path.slice(depth)) {
    at = isParentSchema(at) ? at.children.get(`${module}:${name}`) : undefined;
    if (at === undefined || !schemas.has(at)) return true;
  }
  return false;
}

/** As `ConfigNode.key`. */
export function firstKey({ keys }: EntryNode): string {
  return keys[0] === undefined ? "" : pathText(keys[0]);
}

export function treeView(tree: DataTree, find = nodeFinder(tree)): ConfigView {
  const childrenAt = (path: Location["path"]): DataNode[] => {
    const node = find(path);
    return [...(path.length === 0 ? tree.roots.values() : node && hasChildren(node) ? node.children.values() : [])];
  };
  return {
    get({ path }) {
      const node = find(path);
      if (node === undefined) return undefined;
      const isDefault = node.kind === "leaf" && node.origin === "default";
      return { value: "value" in node ? pathText(node.value) : undefined, isDefault, isUnowned: true };
    },
    has: ({ path }) => find(path) !== undefined,
    children: (parent, only, isWanted = () => true) =>
      childrenAt(parent.path)
        .filter(({ schema }) => only === undefined || schema === only)
        .filter((node) => node.kind !== "entry" || isWanted(node))
        .map((node) => {
          const segment = segmentOf(node);
          const text = `${parent.text}/${formatSegment(segment, parent.schema?.module)}`;
          return { path: [...parent.path, segment], text, schema: node.schema };
        }),
  };
}
