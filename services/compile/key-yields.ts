/** Fills the leafs that the keys of a list entry refer to: `config/name` in OpenConfig. */
import { type Result, allOk, mapOk } from "../../model/diagnostic.ts";
import { type InstancePath, formatInstancePath } from "../../model/path.ts";
import type { Schema } from "../../model/schema.ts";
import { type KeyTarget, keyTargets } from "../../model/key-targets.ts";
import { schemaAlong } from "../../plan/schema-along.ts";
import { scalarAt } from "./data-template.ts";
import { nodeYields } from "./node-yields.ts";
import type { CompileTarget, Yield } from "./yield.ts";

export interface FoundTarget extends Pick<KeyTarget, "leaf" | "path"> {
  readonly entry: InstancePath;
  /** Of the key. */
  readonly value: string;
}

/** Of every entry along the path. */
export function targetsAlong(schema: Schema, path: InstancePath): readonly FoundTarget[] {
  return schemaAlong(schema, path).flatMap((list, depth) => {
    const segment = path[depth];
    if (list.kind !== "list" || segment?.kind !== "entry") return [];
    return keyTargets(list).flatMap(({ key, leaf, path: below }) => {
      const entry = path.slice(0, depth + 1);
      return segment.keys
        .filter(({ name }) => name === key.name)
        .map(({ value }) => ({ entry, leaf, value, path: [...entry, ...below] }));
    });
  });
}

/** Adds the key targets that the owned nodes need and do not state. That of an entry which is only an ancestor is `implied`. */
export function withKeyYields(yields: readonly Yield[], target: CompileTarget): Result<readonly Yield[]> {
  const owned = yields.filter(({ relation, absent }) => relation === "owns" && absent !== true);
  const stated = new Map(owned.map((each) => [each.text, each]));
  const added = new Map<string, Result<readonly Yield[]>>();
  for (const each of owned)
    for (const { entry, path, leaf, value } of targetsAlong(target.schema, each.path)) {
      const text = formatInstancePath(path);
      if (stated.has(text) || added.has(text)) continue;
      const named = stated.get(formatInstancePath(entry));
      const { service, relation, writer } = named ?? each;
      const base = { service, relation, writer, scope: undefined, onRemove: named?.onRemove ?? "delete" };
      const made = nodeYields({ path, schema: leaf, position: writer }, scalarAt(value, writer), { base, target });
      added.set(text, named ? made : mapOk(made, (all) => all.map((one): Yield => ({ ...one, implied: true }))));
    }
  return mapOk(allOk([...added.values()]), (all) => [...yields, ...all.flat()]);
}
