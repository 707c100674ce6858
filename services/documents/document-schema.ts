/**
 * The form of service documents, once for reading them and for the JSON Schemas that are published of them
 * (`docs/schemas/service-definition.schema.json`, `service-instance.schema.json`).
 */
import { z } from "zod";
import { checkRuleShape } from "./checks/check-rule.ts";
import { SERVICE_LIMITS } from "../limits.ts";
import { devicesSchema, selectorSchema, targetsSchema } from "./targets.ts";
import { FAMILIES, KINDS } from "../../resources/families.ts";
import { DELETE_OBJECT } from "../instance-details.ts";

/** Numbers come as bigint: YAML is read without losing digits. */
const integer = z.bigint();
const name = z
  .string()
  .regex(/^[a-z][a-z0-9-]{0,62}$/, "expected up to 63 lower-case letters, digits and hyphens, starting with a letter");
export const documentName = name;
const version = z.union([z.string().min(1).max(40), integer.transform(String)]);
const description = z.string().optional().describe("Free text.");
const key = z.union([z.string(), integer, z.boolean()]);
const value = z.union(
  [
    key,
    z.strictObject({
      secretRef: z.string().min(1).describe("env:NAME, file:/PATH or command:/PATH on the Tenure server."),
    }),
    z.array(z.unknown()),
    z.record(z.string().regex(/^(?!secretRef$)/), z.unknown()),
  ],
  "a scalar, a map, a list or { secretRef: REF }",
);
const anchor = z.union([key, z.record(z.string(), key)]);
const insert = z.union(
  [z.enum(["first", "last"]), z.strictObject({ before: anchor }), z.strictObject({ after: anchor })],
  "first, last, { before: KEY } or { after: KEY }",
);

/** A variable may not hide what every expression sees, nor begin as our own names do. */
export const LOOP = /^\s*((?!(?:params|device)\b|__)[A-Za-z_][A-Za-z0-9_]*)\s+in\s+(\S[\s\S]*)$/;
const loop = z.string().regex(LOOP, "expected NAME in EXPRESSION, where NAME is not params or device");

const lines = z.string().regex(/\S/, "expected configuration lines").max(SERVICE_LIMITS.textLength).optional();

const rule = z.strictObject({
  path: z
    .string()
    .min(1)
    .max(SERVICE_LIMITS.textLength)
    .optional()
    .describe("Path of the data node. `${..}` is allowed only in quoted key values; `$$` is one dollar sign."),
  lines: lines.describe(
    "For CLI devices, Junos and SR Linux, in place of path and value: configuration lines as on the device.",
  ),
  value: value
    .optional()
    .describe(
      "A scalar or { secretRef: REF } for a leaf, a map for a container or entry, a list for a list or leaf-list. `${..}` is an expression.",
    ),
  absent: z.boolean().optional().describe("Nothing may exist at or below the path."),
  exclusive: z.boolean().optional().describe("The list or leaf-list may have no entries but those of this service."),
  insert: insert.optional().describe("Position in a user-ordered list or leaf-list."),
  relation: z
    .enum(["owns", "depends"])
    .default("owns")
    .describe("Whether the service owns the node or only depends on it."),
  for: z
    .union(
      [loop, z.array(loop).min(1).max(SERVICE_LIMITS.loops)],
      `NAME in EXPRESSION, where NAME is not params or device, or a list of up to ${String(SERVICE_LIMITS.loops)} such loops`,
    )
    .optional()
    .describe("Repeat the rule for each element of a list. Several loops are nested."),
  when: z.string().min(1).optional().describe("Apply the rule only if this expression is true."),
  scope: z
    .enum(["node", "subtree"])
    .optional()
    .describe("subtree: removal also deletes unowned children. The default if the service created the entry."),
  onRemove: z
    .enum(["delete", "keep"])
    .default("delete")
    .describe("Whether to delete the node when no service uses it."),
});

const pathOrLines = rule
  .superRefine(
    (given, context) => {
      if (given.lines === undefined && given.path === undefined)
        context.addIssue({ code: "invalid_type", expected: "string", input: undefined, path: ["path"] });
      for (const field of given.lines === undefined ? [] : ["path", "value", "insert"].filter((each) => each in given))
        context.addIssue({ code: "custom", path: [field], message: `a rule with lines takes no ${field}` });
    },
    { when: ({ value }) => typeof value === "object" && value !== null },
  )
  .meta({
    oneOf: [
      { properties: { path: true, lines: false }, required: ["path"] },
      { properties: { lines: true, path: false, value: false, insert: false }, required: ["lines"] },
    ],
  });

const family = z.enum(FAMILIES.map((each) => each.name));
const fields = z.record(z.string(), z.unknown());

const resourceRule = rule.pick({ for: true, when: true }).extend({
  kind: z.string().meta({ enum: [...KINDS.keys()] }),
  spec: z.union([fields, z.string()], "a map of the kind's fields"),
  native: z
    .partialRecord(family, fields)
    .optional()
    .describe("By model family, the settings that have no field: a map from path to value."),
  layout: z
    .partialRecord(family, fields)
    .optional()
    .describe("By model family, the names and indexes of the parts that a put creates for the object."),
  notation: z
    .partialRecord(family, z.strictObject({ use: fields.optional(), omit: fields.optional() }))
    .optional()
    .describe(
      "By model family, the device's own notation for a new object: nodes to use, and supporting nodes to omit.",
    ),
  providerConfigRef: z
    .union([name, z.partialRecord(family, name)], "the name of a providerConfig, or { FAMILY: NAME }")
    .optional()
    .describe("The name of a providerConfig document, or one name for each model family."),
  exclusive: z
    .boolean()
    .optional()
    .describe("true: the lists that the spec gives replace the present ones. false: they add to them."),
  allRoutes: z
    .boolean()
    .optional()
    .describe("A new external peer passes all routes in each direction for which it has no policy."),
  wait: z
    .boolean()
    .optional()
    .describe("Where a target lacks configuration that the resource needs, wait for a later put to supply it."),
});

const nestedRule = rule.pick({ for: true, when: true }).extend({
  definition: name.describe("Name of the nested definition."),
  version: version.optional().describe("Its version. Default: the newest."),
  parameters: z
    .union([fields, z.string()], "a map of its parameters")
    .optional()
    .describe("Its parameters, or one expression that gives them."),
  parametersAsTyped: fields.optional().describe("Added on storing: the spellings of numbers that JSON would lose."),
  targets: z
    .union(
      [z.array(z.string().min(1)).min(1), z.string().min(1), selectorSchema],
      "a list of device names and selectors",
    )
    .optional()
    .describe("Apply it only to these of the instance's targets."),
});

const team = name
  .optional()
  .describe("A group of the approval policy. With an `owners` rule, it approves changes to the service and its nodes.");

const intents = {
  renamedFrom: name.optional().describe("Its former name. It takes over that service's nodes and pool values."),
  adopt: z.boolean().optional().describe("Refuse to create the service if that would change a device."),
  onRemove: z
    .enum(["delete", DELETE_OBJECT, "keep", "restore"])
    .optional()
    .describe(
      "When the service is removed: delete what it created (default), also delete the objects that existed before it, keep its nodes, or restore the earlier values.",
    ),
};

export const resourceSchema = resourceRule.extend({
  name,
  description,
  team,
  ...intents,
  targets: targetsSchema,
});

export const providerConfigSchema = z.strictObject({
  kind: z.literal("providerConfig"),
  name,
  description,
  family,
  spec: fields,
});

const upTo = (highest: number): z.ZodBigInt =>
  z
    .bigint(`expected an integer from 0 to ${String(highest)}, without quotes`)
    .min(0n)
    .max(BigInt(highest));
const poolNumber = upTo(Number.MAX_SAFE_INTEGER);

export const poolSchema = z
  .strictObject({
    kind: z.literal("pool"),
    name,
    description,
    range: z
      .strictObject({ from: poolNumber, to: poolNumber })
      .optional()
      .describe("The first and the last number of the pool."),
    prefix: z.string().optional().describe("The IPv4 or IPv6 prefix that the pool divides into subnets."),
    length: upTo(128).optional().describe("The prefix length of each value."),
    exclude: z
      .array(z.union([poolNumber, z.string().max(100)], "expected a number, an address, a prefix or FIRST-LAST"))
      .max(100)
      .optional()
      .describe("Values that no service gets: numbers, addresses, prefixes, or ranges FIRST-LAST."),
    space: name
      .optional()
      .describe("What the values identify, such as vlan or a VRF. Pools of different spaces may overlap."),
    inUse: z
      .array(z.string().min(1).max(1000))
      .max(100)
      .optional()
      .describe("Paths whose values on any device are skipped. A list without keys means all its entries."),
    allowExisting: z
      .boolean()
      .optional()
      .describe("Also give out values that a service's targets have, as a pool of port numbers must."),
  })
  .meta({
    oneOf: [
      { properties: { range: true, prefix: false, length: false }, required: ["range"] },
      { properties: { range: false, prefix: true, length: true }, required: ["prefix", "length"] },
    ],
  })
  .describe("A pool of numbers or prefixes, from which allocate() gives values to service instances.");

const expression = z.string().min(1).optional();
const nodePath = z.string().min(1).max(1000).optional();

const waiver = z.strictObject({
  devices: devicesSchema.describe("The devices that are exempt."),
  path: nodePath.describe("Only nodes at or below this path are exempt. For a resource: its kind and id."),
  reason: z.string().regex(/\S/u, "expected a reason"),
  expires: z
    .union(
      [
        z.iso.date("expected a date such as 2030-01-31, or a time such as 2030-01-31T12:00:00Z"),
        z.iso.datetime({ offset: true }),
      ],
      "a date such as 2030-01-31, or a time such as 2030-01-31T12:00:00Z",
    )
    .describe("The last day (UTC) on which the waiver holds, or the time at which it ends."),
});

export const complianceSchema = z
  .strictObject({
    kind: z.literal("compliance"),
    name,
    description,
    devices: devicesSchema.describe('Device names and selectors. "*" means all devices.'),
    path: nodePath.describe("The nodes to check. A list without keys means all its entries."),
    resource: z
      .string()
      .meta({ enum: [...KINDS.keys()] })
      .optional()
      .describe("A resource kind, in place of `path`."),
    lines: lines.describe(
      "For CLI devices, Junos and SR Linux, in place of `path`: lines that must be there. `*` matches any text.",
    ),
    forbidden: z.boolean().optional().describe("None of the lines may be there."),
    having: lines.describe("For CLI devices: of the outermost blocks in `lines`, check only those with these lines."),
    noOther: lines.describe("Lines that are forbidden, except for those that `lines` requires."),
    where: expression.describe("A CEL condition on `value`. The rule ignores nodes for which it is false."),
    condition: expression.describe("A CEL condition on `value` that each node must satisfy."),
    required: z.boolean().optional().describe("A device without such a node fails."),
    unique: z.boolean().optional().describe("No two nodes of the rule's devices may have the same value."),
    uniqueBy: expression.describe(
      "A CEL expression for the part of `value` that must be unique, or a list of such parts.",
    ),
    shared: expression.describe("Like `uniqueBy`, for values that may repeat if every node that has them shares them."),
    severity: z.enum(["error", "warning"]).default("error").describe("A plan that adds an error is refused."),
    waivers: z.array(waiver).max(1000).optional(),
    fix: z
      .strictObject({
        definition: name.describe("Name of the definition."),
        parameters: z.record(z.string(), z.unknown()).optional(),
      })
      .optional()
      .describe("`tenure compliance --fix` puts a service of this definition on each violating device."),
  })
  .meta({
    oneOf: [
      { properties: { path: true, resource: false }, required: ["path"] },
      { properties: { path: false, resource: true }, required: ["resource"] },
      { properties: { lines: true, path: false, resource: false }, required: ["lines"] },
    ],
  })
  .describe("A compliance rule: a requirement on the desired configuration of devices.");

export const definitionSchema = z
  .strictObject({
    kind: z.literal("definition"),
    name,
    version,
    description,
    parameters: z
      .record(z.string(), z.unknown())
      .default({ type: "object" })
      .describe(
        "JSON Schema (2020-12) of the parameters. With `properties`, `additionalProperties` defaults to false.",
      ),
    rules: z
      .array(pathOrLines)
      .min(1)
      .max(SERVICE_LIMITS.rules)
      .optional()
      .describe("The rules to apply on each target."),
    resources: z
      .array(resourceRule)
      .min(1)
      .max(SERVICE_LIMITS.rules)
      .optional()
      .describe("The resources that an instance has on each of its targets."),
    definitions: z
      .array(nestedRule)
      .min(1)
      .max(SERVICE_LIMITS.rules)
      .optional()
      .describe("Other definitions that an instance includes."),
    checks: z
      .array(rule.pick({ for: true, when: true }).extend(checkRuleShape))
      .max(SERVICE_LIMITS.rules)
      .optional()
      .describe("Health checks that must pass on each target before a change is confirmed."),
  })
  .refine(({ rules, resources, definitions }) => (rules ?? resources ?? definitions) !== undefined, {
    path: ["rules"],
    error: "a definition needs rules, resources or definitions",
  })
  .meta({
    anyOf: ["rules", "resources", "definitions"].map((field) => ({ properties: { [field]: true }, required: [field] })),
  })
  .describe("A service definition: rules for the data nodes that an instance owns or depends on.");

export const instanceSchema = z
  .strictObject({
    kind: z.literal("service"),
    name,
    definition: name.describe("Name of the definition."),
    version: version.optional().describe("Version of the definition. Default: the newest."),
    pinned: z
      .literal(false)
      .optional()
      .describe("With `version`: a refresh still moves the instance to the newest version."),
    description,
    team,
    ...intents,
    parameters: z.record(z.string(), z.unknown()).default({}),
    targets: targetsSchema,
  })
  .describe("A service instance: a definition, its parameters and its target devices.");
