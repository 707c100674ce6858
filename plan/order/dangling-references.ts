/** The leafrefs and soft references that a change leaves without a target. Targets are matched by leaf and value. */
import { getOrCreate, grouped } from "../../model/grouped.ts";
import type { InstancePath } from "../../model/path.ts";
import {
  type Children,
  type DataNode,
  type DataTree,
  childrenIn,
  findNode,
  hasChildren,
  pathText,
  segmentOf,
} from "../../model/tree.ts";
import { nodeAtSchemaPath } from "../../model/yang/tree/schema-path.ts";
import { leafInstances } from "./leaf-instances.ts";
import type { SchemaReferences, ValueSchema } from "./schema-references.ts";

export interface LostValue {
  readonly leaf: ValueSchema;
  readonly text: string;
  /** For a key, its entry. */
  readonly path: InstancePath;
}

export interface DanglingReference {
  /** For a key, its entry. */
  readonly from: InstancePath;
  readonly to: InstancePath;
  /** `optional`: a leafref with `require-instance false`. */
  readonly kind: "soft" | "optional" | "required";
}

/** The values and keys that are deleted or replaced. It skips the subtrees that both trees share. */
export function lostValues(before: DataTree, after: DataTree): readonly LostValue[] {
  const lost: LostValue[] = [];
  const visit = (old: Children, now: Children, above: InstancePath): void => {
    for (const [key, node] of old) {
      const other = now.get(key);
      if (other === node) continue;
      const path = [...above, segmentOf(node)];
      if ("value" in node && textOf(other) !== pathText(node.value))
        lost.push({ leaf: node.schema, text: pathText(node.value), path });
      if (node.kind === "entry" && other === undefined)
        for (const [index, leaf] of node.schema.keys.entries()) {
          const value = node.keys[index];
          if (value !== undefined) lost.push({ leaf, text: pathText(value), path });
        }
      if (hasChildren(node)) visit(node.children, childrenIn(other), path);
    }
  };
  visit(before.roots, after.roots, []);
  return lost;
}

/** A reference dangles only if none of its target leafs keeps the value anywhere. Defaults do not refer. */
export function danglingReferences(
  after: DataTree,
  lost: readonly LostValue[],
  references: SchemaReferences,
): readonly DanglingReference[] {
  const remaining = new Map<string, ReadonlySet<string>>();
  const remains = (target: string, text: string): boolean =>
    getOrCreate(remaining, target, () => {
      const leaf = nodeAtSchemaPath(after.schema, target);
      return new Set(
        leaf !== undefined && "type" in leaf ? Array.from(leafInstances(after, leaf), (each) => each.text) : [],
      );
    }).has(text);
  const named = lost.filter(({ leaf }) => references.to(leaf.schemaPath).length > 0);
  return [...grouped(named, ({ leaf }) => leaf.schemaPath)].flatMap(([target, values]) => {
    const gone = new Map(values.filter(({ text }) => !remains(target, text)).map(({ text, path }) => [text, path]));
    if (gone.size === 0) return [];
    return references.to(target).flatMap(({ leaf, targets, soft }) => {
      const kind = soft.includes(target) ? "soft" : targets.get(target) === "free" ? "optional" : "required";
      return [...leafInstances(after, leaf)].flatMap(({ path, text }): DanglingReference | [] => {
        const to = gone.get(text);
        if (to === undefined || [...targets.keys()].some((each) => remains(each, text))) return [];
        const from = leaf.kind === "leaf" && leaf.isKey ? path.slice(0, -1) : path;
        return findNode(after, from) === undefined ? [] : { from, to, kind };
      });
    });
  });
}

function textOf(node: DataNode | undefined): string | undefined {
  return node !== undefined && "value" in node ? pathText(node.value) : undefined;
}
