/** Finds configuration by paths such as `module:a/b/c`. A name without a module matches any module, and `*` any name. */
import { type DataNode, type DataTree, entryKeys, hasChildren, pathText } from "../../model/tree.ts";

type Start = DataTree | DataNode | undefined;

export function nodesAt(start: Start, path: string): readonly DataNode[] {
  const [name, ...rest] = path.split("/");
  const found = childNodes(start).filter(({ schema }) => name === "*" || name === schema.name || name === schema.id);
  return rest.length === 0 ? found : found.flatMap((node) => nodesAt(node, rest.join("/")));
}

export function textsAt(start: Start, path: string): readonly string[] {
  return nodesAt(start, path).map(textOf);
}

export function textAt(start: Start, path: string): string | undefined {
  return textsAt(start, path)[0];
}

export function entryAt(start: Start, path: string, key: string | undefined): DataNode | undefined {
  return nodesAt(start, path).find((entry) => textOf(entry) === key);
}

/** The value of a leaf, or the last key of an entry. */
export function textOf(node: DataNode): string {
  if (node.kind === "entry") return entryKeys(node).at(-1)?.value ?? "";
  return "value" in node ? pathText(node.value) : "";
}

function childNodes(start: Start): readonly DataNode[] {
  if (start === undefined) return [];
  if ("roots" in start) return [...start.roots.values()];
  return hasChildren(start) ? [...start.children.values()] : [];
}
