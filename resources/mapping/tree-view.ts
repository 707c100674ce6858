/** A data tree as families see it, for reading resources from a running or expected configuration. */
import { formatSegment } from "../../model/path.ts";
import { type DataNode, type DataTree, findNode, hasChildren, pathText, segmentOf } from "../../model/tree.ts";
import type { Location } from "./location.ts";
import type { ConfigView } from "./mapping.ts";

export function treeView(tree: DataTree): ConfigView {
  const childrenAt = (path: Location["path"]): DataNode[] => {
    const node = findNode(tree, path);
    return [...(path.length === 0 ? tree.roots.values() : node && hasChildren(node) ? node.children.values() : [])];
  };
  return {
    get({ path }) {
      const node = findNode(tree, path);
      if (node === undefined) return undefined;
      const isDefault = node.kind === "leaf" && node.origin === "default";
      return { value: "value" in node ? pathText(node.value) : undefined, isDefault, isUnowned: true };
    },
    has: ({ path }) => findNode(tree, path) !== undefined,
    children: (parent, only) =>
      childrenAt(parent.path)
        .filter(({ schema }) => only === undefined || schema === only)
        .map((node) => ({
          path: [...parent.path, segmentOf(node)],
          text: `${parent.text}/${formatSegment(segmentOf(node), parent.schema?.module)}`,
          schema: node.schema,
        })),
  };
}
