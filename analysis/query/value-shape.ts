/** What a model says about `value`, so that a condition can be checked without data. */
import { z } from "zod";
import { type DataSchemaNode, isParentSchema } from "../../model/schema.ts";
import type { BuiltInType } from "../../model/value.ts";
import { simpleTypesOf } from "../../model/values/canonical-value.ts";

/** `identity` is a string without its module; `secret` is never present; `any` is not known. */
export type ValueType = "number" | "string" | "identity" | "bool" | "list" | "map" | "secret" | "any";

export interface ValueShape {
  /** The value has one of these. */
  readonly types: readonly ValueType[];
  /** Of a map. A name may occur more than once. */
  readonly members?: () => readonly (readonly [string, ValueShape])[];
  /** Of a list. */
  readonly element?: ValueShape | undefined;
}

export const ANY_SHAPE: ValueShape = { types: ["any"] };

/** The alternatives of each union. Unions are kept flat, because nested ones would double at each level. */
const alternatives = new WeakMap<ValueShape, readonly ValueShape[]>();

export function eitherShape(given: readonly ValueShape[]): ValueShape {
  const shapes = [...new Set([...new Set(given)].flatMap((each) => alternatives.get(each) ?? each))];
  const elements = shapes.flatMap(({ element }) => element ?? []);
  const union: ValueShape = {
    types: [...new Set(shapes.flatMap(({ types }) => types))],
    members: () => shapes.flatMap(({ members }) => members?.() ?? []),
    element: elements.length === 0 ? undefined : eitherShape(elements),
  };
  alternatives.set(union, shapes);
  return union;
}

/** Of one instance of the node. */
export function schemaShape(node: DataSchemaNode, isHidden: (node: DataSchemaNode) => boolean): ValueShape {
  if (!isParentSchema(node))
    return "type" in node ? { types: simpleTypesOf(node.type).map(({ kind }) => typeOf(kind)) } : ANY_SHAPE;
  const memberShape = (child: DataSchemaNode): ValueShape => {
    if (isHidden(child)) return { types: ["secret"] };
    const shape = schemaShape(child, isHidden);
    return child.kind === "list" || child.kind === "leaf-list" ? { types: ["list"], element: shape } : shape;
  };
  let members: readonly (readonly [string, ValueShape])[] | undefined;
  return {
    types: ["map"],
    members: () =>
      (members ??= [...node.children.values()]
        .filter(({ config }) => config)
        .map((child) => [child.name, memberShape(child)])),
  };
}

function typeOf(type: BuiltInType): ValueType {
  if (/^(?:u?int\d|decimal)/u.test(type)) return "number";
  if (type === "boolean" || type === "empty") return "bool";
  return type === "identityref" ? "identity" : "string";
}

type JsonSchema = z.core.JSONSchema.JSONSchema;

/** Of the spec of a resource kind. */
export function specShape(schema: z.ZodType): ValueShape {
  return jsonShape(z.toJSONSchema(schema, { io: "output", unrepresentable: "any" }));
}

const JSON_TYPES: Readonly<Record<string, ValueType>> = {
  integer: "number",
  number: "number",
  string: "string",
  boolean: "bool",
};

function jsonShape(schema: JsonSchema | boolean | undefined): ValueShape {
  if (typeof schema !== "object") return ANY_SHAPE;
  const { type, properties, items, anyOf = schema.oneOf } = schema;
  if (anyOf !== undefined) return eitherShape(anyOf.map(jsonShape));
  if (properties !== undefined)
    return { types: ["map"], members: () => Object.entries(properties).map(([name, each]) => [name, jsonShape(each)]) };
  if (type === "array") return { types: ["list"], element: Array.isArray(items) ? ANY_SHAPE : jsonShape(items) };
  return { types: [JSON_TYPES[String(type)] ?? "any"] };
}
