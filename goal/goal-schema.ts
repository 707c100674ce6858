import { BUILT_IN_TYPES } from "../model/value.ts";

/** YANG identifiers (RFC 7950 section 6.2) as RFC 7951 section 4 names members; `module:` where it differs from the parent's. */
const identifier = "[A-Za-z_][A-Za-z0-9_.-]*";

/**
 * JSON Schema (2020-12) of the form that every device goal file has, whatever modules the device has: what RFC 7951 makes
 * of a configuration, sealed secrets, opaque content. `docs/schemas/device-goal.schema.json` has it for programs elsewhere.
 * Which nodes and values there can be only the modules know; canonical writing is no matter of a schema.
 */
export const goalJsonSchema = {
  $schema: "https://json-schema.org/draft/2020-12/schema",
  title: "Device goal file",
  description:
    "One device's desired configuration as RFC 7951 JSON in canonical form (RFC 8785). Top-level names include the module.",
  type: "object",
  patternProperties: { [`^${identifier}:${identifier}$`]: { $ref: "#/$defs/data" } },
  additionalProperties: false,
  $defs: {
    data: {
      anyOf: [
        { $ref: "#/$defs/value" },
        { $ref: "#/$defs/secret" },
        { $ref: "#/$defs/opaque" },
        { $ref: "#/$defs/node" },
        { $ref: "#/$defs/entries" },
      ],
    },
    value: {
      description:
        "A leaf value. Integers of up to 32 bits are numbers; larger ones and decimals are strings. Type empty is [null], the only use of null.",
      anyOf: [
        { type: ["string", "boolean"] },
        { type: "integer", minimum: -(2 ** 31), maximum: 2 ** 32 - 1 },
        { const: [null] },
      ],
    },
    secret: {
      description:
        "A secret's HMAC-SHA-256 and key id, and its type if the schema allows several. Goal files never contain the clear text.",
      type: "object",
      properties: {
        keyId: { type: "string", minLength: 1 },
        hmac: { type: "string", pattern: "^[0-9a-f]+$" },
        type: { enum: [...BUILT_IN_TYPES] },
      },
      required: ["keyId", "hmac"],
      additionalProperties: false,
    },
    opaque: {
      description: "Content of an anydata or anyxml node, as a string in its original encoding.",
      type: "object",
      properties: { encoding: { enum: ["xml", "json"] }, content: { type: "string" } },
      required: ["encoding", "content"],
      additionalProperties: false,
    },
    node: {
      description: "A container, or an entry of a list.",
      type: "object",
      patternProperties: { [`^(${identifier}:)?${identifier}$`]: { $ref: "#/$defs/data" } },
      additionalProperties: false,
    },
    entries: {
      description: "Entries of a list or leaf-list, sorted unless they are ordered by the user.",
      type: "array",
      minItems: 1,
      items: { anyOf: [{ $ref: "#/$defs/value" }, { $ref: "#/$defs/secret" }, { $ref: "#/$defs/node" }] },
    },
  },
} as const;
