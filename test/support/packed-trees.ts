import { readContent } from "../../codec/json/content-reader.ts";
import { writeContent } from "../../codec/json/content-writer.ts";
import { type Children, type DataTree, hasChildren, packedOf } from "../../model/tree.ts";

/** The tree as it is read from its content document. */
export function packed(tree: DataTree, similar?: DataTree): DataTree {
  return readContent(tree.schema, writeContent(tree).text, similar)!;
}

/** A copy that shares no parent and has no packed entry, so that no shortcut applies to it. */
export function unpacked({ schema, roots }: DataTree): DataTree {
  const copy = (children: Children): Children =>
    new Map(
      [...children].map(([key, node]) => [key, hasChildren(node) ? { ...node, children: copy(node.children) } : node]),
    );
  return { schema, roots: copy(roots) };
}

/** The keys of the packed entries that something has looked into. */
export function openedEntries(children: Children): string[] {
  return [...children].flatMap(([key, node]) => {
    if (!hasChildren(node)) return [];
    return packedOf(node) === undefined ? openedEntries(node.children) : node.children.isUnpacked ? key : [];
  });
}
