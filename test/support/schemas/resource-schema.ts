/** The JSON Schema of resource and providerConfig documents, for editors. */
import { z } from "zod";
import { FAMILIES, KINDS } from "../../../resources/families.ts";
import { providerConfigSchema, resourceSchema } from "../../../services/documents/document-schema.ts";

const EXPRESSION = { type: "string", pattern: "\\$\\{" };

export function resourceJsonSchema(): unknown {
  const specFor = (field: string, value: string, spec: unknown): object => ({
    if: { required: [field], properties: { [field]: { const: value } } },
    then: { properties: { spec } },
  });
  return {
    $schema: "https://json-schema.org/draft/2020-12/schema",
    description: "A resource, or the vendor settings that a providerConfigRef names.",
    type: "object",
    anyOf: [jsonSchemaOf(resourceSchema), jsonSchemaOf(providerConfigSchema)],
    allOf: [
      ...[...KINDS].map(([name, { schema }]) => specFor("kind", name, orExpression(jsonSchemaOf(schema)))),
      ...FAMILIES.map(({ name, configSchema }) => specFor("family", name, jsonSchemaOf(configSchema))),
    ],
    $defs: { expression: EXPRESSION },
  };
}

type JsonSchema = z.core.JSONSchema.JSONSchema;

function jsonSchemaOf(schema: z.ZodType): JsonSchema {
  const json = z.toJSONSchema(schema, {
    io: "input",
    unrepresentable: "any",
    override: ({ zodSchema, jsonSchema }) => {
      if (zodSchema._zod.def.type === "bigint") jsonSchema.type = "integer";
      // Each format comes with a pattern, and validators do not know all of Zod's formats.
      delete jsonSchema.format;
    },
  });
  delete json.$schema;
  return json;
}

/** Any value in a spec may be an expression instead. */
function orExpression(schema: JsonSchema | boolean): JsonSchema | boolean {
  if (typeof schema === "boolean") return schema;
  const { description, properties, items, oneOf, ...rest } = schema;
  const literal = {
    ...rest,
    ...(properties && {
      properties: Object.fromEntries(Object.entries(properties).map(([key, each]) => [key, orExpression(each)])),
    }),
    ...(typeof items === "object" && !Array.isArray(items) && { items: orExpression(items) }),
    ...(oneOf && { anyOf: oneOf.map(orExpression).filter((each) => typeof each === "object") }),
  };
  return { ...(description !== undefined && { description }), anyOf: [literal, { $ref: "#/$defs/expression" }] };
}
