import type { InstancePath } from "../../model/path.ts";
import type { LeafSchema } from "../../model/schema.ts";
import { type DataTree, findNode, pathText } from "../../model/tree.ts";
import { parseValue } from "../../model/values/canonical-value.ts";
import type { EditNode } from "./edit.ts";
import { editAt } from "./path-edit.ts";

/** Leafs of different models that show one setting, such as a native and an OpenConfig description. */
export type Mirror = readonly { readonly path: InstancePath; readonly leaf: LeafSchema }[];

/** The edits that carry a change of one leaf over to the others. A leaf whose type refuses the value is not changed. */
export function mirrorEdits(mirror: Mirror, before: DataTree, after: DataTree): readonly EditNode[] {
  const changed = mirror.find(({ path }) => valueAt(before, path) !== valueAt(after, path));
  if (changed === undefined) return [];
  const { schema } = after;
  const text = valueAt(after, changed.path);
  return mirror.flatMap(({ path, leaf }) => {
    if (valueAt(after, path) === text) return [];
    if (text === undefined) return [editAt(schema, { operation: "remove", path })];
    const parsed = parseValue(leaf.type, text, { schema, form: { kind: "canonical" } });
    if (parsed.kind === "error") return [];
    const node = { kind: "leaf", schema: leaf, value: parsed.value, origin: "set" } as const;
    return [editAt(schema, { operation: "merge", path, node })];
  });
}

function valueAt(tree: DataTree, path: InstancePath): string | undefined {
  const node = findNode(tree, path);
  return node?.kind === "leaf" ? pathText(node.value) : undefined;
}
