/** Keeps a list entry and the leafs that its keys refer to (`config/name` in OpenConfig) together in an edit. */
import { type Result, allOk, mapOk } from "../../model/diagnostic.ts";
import { type InstancePath, formatInstancePath, isInSubtree } from "../../model/path.ts";
import type { Schema } from "../../model/schema.ts";
import { scalarAt } from "../compile/data-template.ts";
import { type YieldContext, nodeYields } from "../compile/node-yields.ts";
import type { Yield } from "../compile/yield.ts";
import type { EditTarget } from "./file-yields.ts";
import type { CompiledEdit } from "./edit.ts";
import { targetsAlong } from "../compile/key-yields.ts";

/** The entry if deleting `path` would leave it without the target of a key; else `path`. */
export function deletedWith(schema: Schema, path: InstancePath): InstancePath {
  const root = formatInstancePath(path);
  return targetsAlong(schema, path).find((each) => isInSubtree(formatInstancePath(each.path), root))?.entry ?? path;
}

/** Adds the key targets that the entries of the edit would lack. */
export function withKeyTargets(
  { yields, clear }: CompiledEdit,
  context: YieldContext & { readonly target: EditTarget },
): Result<CompiledEdit> {
  const { schema, desired } = context.target;
  const written = new Set(yields.map(({ text }) => text));
  const added: Result<readonly Yield[]>[] = [];
  for (const { path: yielded, writer: position } of yields) {
    for (const { path, leaf, value } of targetsAlong(schema, yielded)) {
      const text = formatInstancePath(path);
      if (written.has(text) || (desired.items.has(text) && !clear.some((root) => isInSubtree(text, root)))) continue;
      written.add(text);
      added.push(nodeYields({ path, schema: leaf, position }, scalarAt(value, position), context));
    }
  }
  return mapOk(allOk(added), (more) => ({ yields: [...yields, ...more.flat()], clear }));
}
