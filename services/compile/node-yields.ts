/** Types a path and its value against a schema. Maps and lists follow RFC 7951, with optional module names. */
import { childrenNamed } from "../../codec/path/short-path.ts";
import type { PositionedEntry, PositionedValue } from "../../codec/yaml/read-yaml.ts";
import { type Result, type SourcePosition, allOk, failure, mapOk, ok } from "../../model/diagnostic.ts";
import { nearNames } from "../../model/near-names.ts";
import { type InstancePath, formatInstancePath, segmentsEqual } from "../../model/path.ts";
import {
  type DataSchemaNode,
  type LeafListSchema,
  type ListSchema,
  type ParentSchemaNode,
  childSchemas,
} from "../../model/schema.ts";
import { isUserOrdered } from "../../model/tree.ts";
import { entrySegment, isKeyMember } from "./entry-keys.ts";
import { isRefusedKey, leafYield, secretProblem } from "./leaf-yield.ts";
import { ruleProblem } from "./rule-problem.ts";
import type { CompileTarget, Yield } from "./yield.ts";

export interface NodePlace<Node = DataSchemaNode> {
  readonly path: InstancePath;
  readonly schema: Node;
  readonly position: SourcePosition;
}

/** The fields that all yields of one value share. */
export type YieldBase = Pick<Yield, "service" | "relation" | "scope" | "onRemove" | "writer" | "isLinePath">;
export interface YieldContext {
  readonly base: YieldBase;
  readonly target: CompileTarget;
}

type Yields = Result<readonly Yield[]>;

const SHOWN_NAMES = 12;

/** One yield for each leaf, entry and presence container, parents first. */
export function nodeYields(place: NodePlace, data: PositionedValue | undefined, context: YieldContext): Yields {
  const refused = refusedNode(place, context.target);
  if (refused !== undefined) return refused;
  const { schema, path, position } = place;
  const made = bareYield(place, { ...context.base, writer: data?.position ?? context.base.writer });
  const isWhole = path.at(-1)?.kind === "node";
  switch (schema.kind) {
    case "leaf":
    case "leaf-list":
      if (schema.kind === "leaf-list" && isWhole && data?.kind === "sequence")
        return listYields({ ...place, schema }, data.items, context);
      return mapOk(leafYield(made, schema, data, context.target), (leaf) => [leaf]);
    case "list":
      if (!isWhole) return parentYields(made, schema, data, context);
      if (data !== undefined && data.kind !== "scalar")
        return listYields({ ...place, schema }, data.kind === "map" ? [data] : data.items, context);
      return failure([
        ruleProblem(
          "rule-key",
          `${schema.schemaPath} needs its keys, or a list of entries as value`,
          position,
          schema.keys.map((key) => `[${key.name}='..']`).join(""),
        ),
      ]);
    case "container":
      if (schema.presence || data?.kind === "map") return parentYields(made, schema, data, context);
      return failure([
        ruleProblem(
          "rule-path",
          `${schema.schemaPath} is a non-presence container`,
          position,
          "a map of its children as value",
        ),
      ]);
    case "anydata":
    case "anyxml":
      return failure([ruleProblem("rule-path", `${schema.schemaPath} is opaque; set it with tenure load`, position)]);
  }
}

export function absentYield(place: NodePlace, { base, target }: YieldContext): Yields {
  return refusedNode(place, target) ?? ok([{ ...bareYield(place, base), absent: true }]);
}

export function bareYield({ path, schema }: Omit<NodePlace, "position">, base: YieldBase): Yield {
  return { ...base, path, text: formatInstancePath(path), schema, value: undefined };
}

function refusedNode({ schema, path, position }: NodePlace, target: CompileTarget): Result<never> | undefined {
  // A key that is a secret would appear in every path.
  let depth = path.length;
  for (let node: DataSchemaNode | undefined = schema; node !== undefined; node = node.parent) {
    const segment = path[(depth -= 1)];
    const given = segment?.kind === "entry" ? segment.keys : [];
    const key =
      node.kind === "list" ? node.keys.find((each, at) => isRefusedKey(each, given[at]?.value, target)) : undefined;
    if (key !== undefined) return secretProblem(key, position);
  }
  if (!schema.config)
    return failure([
      ruleProblem(
        "rule-not-writable",
        `${schema.schemaPath} is state, not configuration`,
        position,
        "a config true node",
      ),
    ]);
  if (schema.kind !== "leaf" || !schema.isKey) return undefined;
  const expected = "the path of the list entry itself: keys are set by naming the entry";
  return failure([ruleProblem("rule-key-leaf", `${schema.name} is a key of its list entry`, position, expected)]);
}

function listYields(
  list: NodePlace<ListSchema | LeafListSchema>,
  items: readonly PositionedValue[],
  context: YieldContext,
): Yields {
  const { schema } = list;
  const entries = items.map((item): Yields => {
    const place = { ...list, position: item.position };
    if (schema.kind === "leaf-list") return nodeYields(place, item, context);
    const segment = entrySegment(schema, item, context.target);
    if (segment.kind === "error") return segment;
    return nodeYields(
      { ...place, path: [...list.path.slice(0, -1), segment.value] },
      item.kind === "map" ? item : undefined,
      context,
    );
  });
  return mapOk(allOk(entries), (all) =>
    all.flat().map((each) => (each.schema === schema ? inListedOrder(each) : each)),
  );
}

export function inListedOrder(entry: Yield): Yield {
  return entry.relation === "owns" && isUserOrdered(entry.schema) ? { ...entry, insert: { where: "listed" } } : entry;
}

function parentYields(
  made: Yield,
  schema: ParentSchemaNode,
  data: PositionedValue | undefined,
  context: YieldContext,
): Yields {
  if (data === undefined) return ok([made]);
  if (data.kind !== "map")
    return failure([
      ruleProblem(
        "rule-value-not-taken",
        `${made.text} takes no ${data.kind === "scalar" ? "scalar" : "list"} value`,
        data.position,
        "a map of its children",
      ),
    ]);
  const last = made.path.at(-1);
  if (schema.kind === "list" && last?.kind === "entry") {
    const named = entrySegment(schema, data, context.target, last.keys);
    if (named.kind === "error") return named;
    if (!segmentsEqual(named.value, last))
      return failure([
        ruleProblem("rule-key", `the keys in the value differ from those of ${made.text}`, data.position),
      ]);
  }
  const members = data.entries.filter(
    (member) => schema.kind !== "list" || !schema.keys.some((key) => isKeyMember(member, key)),
  );
  const own = schema.kind === "list" || schema.presence ? [made] : [];
  return mapOk(memberYields({ path: made.path, schema }, members, context), (below) => [...own, ...below]);
}

/** The children of a container or entry, or with the empty path the top-level nodes. */
export function memberYields(
  parent: Omit<NodePlace<ParentSchemaNode | undefined>, "position">,
  members: readonly PositionedEntry[],
  context: YieldContext,
): Yields {
  const yields = members.map((member): Yields => {
    const child = childOf(parent.schema, member, context.target);
    if (child.kind === "error") return child;
    const { module, name } = child.value;
    const path: InstancePath = [...parent.path, { kind: "node", module, name }];
    return nodeYields({ path, schema: child.value, position: member.position }, member.value, context);
  });
  return mapOk(allOk(yields), (all) => all.flat());
}

function childOf(
  parent: ParentSchemaNode | undefined,
  { key, position }: PositionedEntry,
  { schema }: CompileTarget,
): Result<DataSchemaNode> {
  const colon = key.indexOf(":");
  const name = key.slice(colon + 1);
  const found = childrenNamed(schema, parent, { qualifier: colon < 0 ? undefined : key.slice(0, colon), name });
  const [only, second] = found;
  if (second !== undefined)
    return failure([
      ruleProblem("rule-path", `${key} exists in several modules`, position, found.map(({ id }) => id).join(" or ")),
    ]);
  if (only !== undefined) return ok(only);
  const names = [...childSchemas(schema, parent).values()].filter(({ config }) => config).map((child) => child.name);
  const near = nearNames(name, names);
  const expected = (near.length > 0 ? near : names.slice(0, SHOWN_NAMES)).join(", ");
  return failure([
    ruleProblem("rule-path", `no node ${JSON.stringify(key)} below ${parent?.schemaPath ?? "/"}`, position, expected),
  ]);
}
