/** Identifies a list entry by its key values: in a list value, and as the anchor of `insert`. */
import type { PositionedEntry, PositionedValue } from "../../codec/yaml/read-yaml.ts";
import { type Result, allOk, failure, mapOk, ok } from "../../model/diagnostic.ts";
import { type KeyValue, type PathSegment, segmentKey } from "../../model/path.ts";
import type { DataSchemaNode, LeafListSchema, LeafSchema, ListSchema } from "../../model/schema.ts";
import type { RuleInsert } from "../documents/rule-fields.ts";
import { typedValue } from "./leaf-yield.ts";
import { ruleProblem } from "./rule-problem.ts";
import type { CompileTarget, Yield } from "./yield.ts";
import { keyTargets } from "../../model/key-targets.ts";

export function isKeyMember({ key }: PositionedEntry, leaf: LeafSchema): boolean {
  return key === leaf.name || key === leaf.id;
}

/** `data` is a map that contains the keys, or the value of the only key. Omitted keys come from `known`. */
export function entrySegment(
  list: ListSchema | LeafListSchema,
  data: PositionedValue,
  target: CompileTarget,
  known: readonly KeyValue[] = [],
): Result<PathSegment> {
  const { module, name, schemaPath } = list;
  if (list.kind === "leaf-list")
    return mapOk(typedValue(list, data, schemaPath, target), ({ text }) => ({
      kind: "leaf-list-entry",
      module,
      name,
      value: text,
    }));
  const keys = list.keys.map((key, index): Result<KeyValue> => {
    const alone = index === 0 ? data : undefined;
    const given = data.kind === "map" ? keyIn(data.entries, list, key, known[index] === undefined) : alone;
    if (given !== undefined)
      return mapOk(typedValue(key, given, key.schemaPath, target), ({ text }) => ({ name: key.name, value: text }));
    const fallback = known[index];
    if (fallback !== undefined) return ok(fallback);
    const expected = `{ ${list.keys.map((each) => `${each.name}: ..`).join(", ")} }`;
    return failure([
      ruleProblem("rule-key", `an entry of ${schemaPath} lacks its key ${key.name}`, data.position, expected),
    ]);
  });
  return mapOk(allOk(keys), (all) => ({ kind: "entry", module, name, keys: all }));
}

/** With `orTarget`, the leaf that the key refers to stands in for a missing key. */
function keyIn(
  members: readonly PositionedEntry[],
  list: ListSchema,
  key: LeafSchema,
  orTarget: boolean,
): PositionedValue | undefined {
  const given = members.find((member) => isKeyMember(member, key))?.value;
  if (given !== undefined || !orTarget) return given;
  const leaf = keyTargets(list).find((each) => each.key === key)?.leaf;
  const config = members.find((member) => member.key === leaf?.parent?.name || member.key === leaf?.parent?.id)?.value;
  return leaf && config?.kind === "map" ? config.entries.find((member) => isKeyMember(member, leaf))?.value : undefined;
}

/** Gives the yielded entries of `list` a position. */
export function withPlacement(
  yields: readonly Yield[],
  list: DataSchemaNode,
  { where, anchor, position }: RuleInsert,
  target: CompileTarget,
): Result<readonly Yield[]> {
  if ((list.kind !== "list" && list.kind !== "leaf-list") || list.orderedBy !== "user") {
    const message = `cannot place ${list.schemaPath}: it is not a user-ordered list or leaf-list`;
    return failure([ruleProblem("rule-insert", message, position, "an entry of a list with ordered-by user")]);
  }
  const key: Result<string | undefined> =
    anchor === undefined ? ok(undefined) : mapOk(entrySegment(list, anchor, target), segmentKey);
  return mapOk(key, (text) =>
    yields.map((each) => (each.schema === list ? { ...each, insert: { where, anchor: text } } : each)),
  );
}
