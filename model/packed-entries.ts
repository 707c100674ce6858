/** Questions about list entries that are answered without unpacking them. For any other node, the answer is the cautious one. */
import type { DataSchemaNode } from "./schema.ts";
import { type Children, type DataNode, type PackedEntry, hasChildren, packedOf } from "./tree.ts";

/** True only if both are packed and have the same content. */
export function haveSameText(a: DataNode, b: DataNode | undefined): boolean {
  const text = packedOf(a)?.text;
  return text !== undefined && a.schema === b?.schema && text === packedOf(b)?.text;
}

/** The returned test is false only if no key or descendant of the node is of a schema node that `matches`. */
export function mayContain(matches: (schema: DataSchemaNode) => boolean): (node: DataNode) => boolean {
  let last: ReadonlySet<DataSchemaNode> | undefined;
  let answer = true;
  return (node) => {
    const schemas = packedOf(node)?.schemas;
    if (schemas === undefined) return true;
    if (schemas !== last) [last, answer] = [schemas, [...schemas].some(matches)];
    return answer;
  };
}

/** False only if the node's JSON does not match. */
export function mayMatch(node: DataNode, pattern: string | RegExp): boolean {
  const text = packedOf(node)?.text;
  return text === undefined || (typeof pattern === "string" ? text.includes(pattern) : pattern.test(text));
}

/** The entries at any depth whose children have not been parsed. */
export function stillPacked(children: Children, into: PackedEntry[] = []): readonly PackedEntry[] {
  for (const node of children.values()) {
    const packed = packedOf(node);
    if (packed?.isUnpacked === false) into.push(packed);
    else if (packed === undefined && hasChildren(node)) stillPacked(node.children, into);
  }
  return into;
}
