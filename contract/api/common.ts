/** Schemas that the routes of several nouns share. A schema with an `id` is a named component in OpenAPI. */
import { z } from "zod";
import type { Diagnostic } from "../../model/diagnostic.ts";
import { DURATION_FORM, parseDuration } from "../../model/duration.ts";
import type { Item } from "../../model/item.ts";
import type { PathDiagnostic } from "../../model/paths/path-diagnostic.ts";
import type { ValidationFinding } from "../../model/validation/finding.ts";
import { BUILT_IN_TYPES, type Value } from "../../model/value.ts";
import { RESOURCE_ERRORS } from "../../resources/mapping/errors.ts";
import type { ResourceCondition } from "../../services/resources/conditions.ts";
import type { DevicesRead } from "../workflows/read-progress.ts";
import { MAX_WAIT_SECONDS } from "./protocol.ts";
import { type Output, schemaOf } from "./schema.ts";
import { reasonList } from "./reasons.ts";

export const strings = z.array(z.string());

export const diagnostic = schemaOf<
  Diagnostic & Pick<PathDiagnostic, "offset"> & Partial<Omit<ValidationFinding, keyof Diagnostic>>
>()(
  z.object({
    code: z.string(),
    severity: z.enum(["error", "warning"]),
    message: z.string(),
    places: z.array(
      z.discriminatedUnion("kind", [
        z.object({
          kind: z.literal("source"),
          position: z.object({ source: z.string(), line: z.int(), column: z.int() }),
        }),
        z.object({ kind: z.literal("instance"), path: z.string() }),
        z.object({ kind: z.literal("field"), path: z.string() }),
      ]),
    ),
    expected: z.string().optional(),
    remedy: z.string().optional(),
    errorAppTag: z.string().optional(),
    missingField: z.string().optional().describe("A required parameter that the map at this place lacks."),
    invalidField: z
      .object({ path: z.string(), problem: z.string() })
      .optional()
      .describe("The document field that the message names, and the message without that name."),
    invalidValue: z
      .string()
      .optional()
      .describe("The value that a YANG type rejected. Absent if it is long or secret."),
    reason: z.string().optional().describe("A reason code, where `code` covers several causes."),
    offset: z.int().optional().describe("The position of the error in a path, in UTF-16 units from 0."),
    path: z.string().optional().describe("This and the following fields belong to findings of YANG validation."),
    schemaPath: z.string().optional(),
    module: z.string().optional(),
    condition: z.string().optional(),
    concerns: z
      .discriminatedUnion("kind", [
        z.object({ kind: z.literal("choice"), name: z.string() }),
        z.object({ kind: z.literal("leafs"), paths: strings }),
      ])
      .optional(),
    more: z.int().optional().describe("The number of further findings of this rule."),
  }),
).meta({ id: "Diagnostic" });

const builtInType = z.enum(BUILT_IN_TYPES).meta({ id: "BuiltInType" });

export const value = schemaOf<Value>()(
  z.discriminatedUnion("kind", [
    z.object({ kind: z.literal("plain"), type: builtInType, text: z.string() }),
    z.object({ kind: z.literal("sealed"), type: builtInType, keyId: z.string(), hmac: z.string() }),
  ]),
).meta({ id: "Value", description: "A value in canonical form, or the fingerprint of a secret." });

const path = z.string();

export const item = schemaOf<Item>()(
  z.discriminatedUnion("kind", [
    z.object({ kind: z.literal("container"), path }),
    z.object({ kind: z.literal("entry"), path, keyTypes: z.array(builtInType) }),
    z.object({ kind: z.literal("leaf"), path, value, origin: z.enum(["set", "default", "unknown"]) }),
    z.object({ kind: z.literal("leaf-list-entry"), path, value }),
    z.object({ kind: z.literal("anydata"), path, encoding: z.enum(["xml", "json"]), content: z.string() }),
    z.object({ kind: z.literal("order"), path, order: strings }),
  ]),
).meta({ id: "Item", description: "A data node, or the order of a list that the user orders." });

export const resourceConditionShape = {
  type: z.literal("Ready"),
  status: z.literal("false"),
  reason: z.enum(RESOURCE_ERRORS),
  terminal: z.boolean().describe("A terminal condition refuses the request. Any other is retried."),
  message: z.string(),
  path: z.string().describe("Field path, such as `spec.vrf`."),
  source: z.string().describe("`file:line:column`."),
};

const resourceCondition = schemaOf<ResourceCondition>()(z.object(resourceConditionShape)).meta({
  id: "ResourceCondition",
});

export const errorBody = z
  .object({
    code: z.string(),
    message: z.string(),
    remedy: z.string().optional(),
    diagnostics: z.array(diagnostic).optional(),
    omitted: z.int().optional().describe("The number of diagnostics that were left out."),
    reasons: reasonList.describe("The causes as data, where `code` covers several."),
    conditions: z.array(resourceCondition).optional().describe("The terminal errors of resources."),
  })
  .meta({ id: "Error", description: "Programs match on `code`, never on `message`." });
export type ApiErrorBody = Output<typeof errorBody>;

export const startedRun = z
  .object({ run: z.string().describe("The Temporal workflow id.") })
  .meta({ id: "StartedRun" });
export type StartedRun = Output<typeof startedRun>;

export const startedSubmission = startedRun
  .extend({ submission: z.string(), plan: z.string(), warnings: z.array(diagnostic).optional() })
  .meta({ id: "StartedSubmission" });
export type StartedSubmission = Output<typeof startedSubmission>;

export const retriedStep = z
  .object({
    step: z.string().describe("An activity, or a step on a device, such as `confirming r1`."),
    message: z.string().describe("The last error."),
  })
  .meta({ id: "RetriedStep" });
export type RetriedStep = Output<typeof retriedStep>;

/** The fields of a run or submission that has not ended. */
export const runningShape = {
  kind: z.literal("running"),
  retrying: z.array(retriedStep),
  waitsFor: z.string().optional(),
  progress: schemaOf<DevicesRead>()(
    z.object({
      done: z.int(),
      total: z.int(),
      step: z.string().optional().describe("Only in a discovery: the present device and step."),
    }),
  ).optional(),
};

export const conditionLine = z
  .object({
    type: z.string(),
    status: z.enum(["true", "false", "unknown"]),
    reason: z.string(),
    message: z.string(),
    path: z.string().optional(),
    revision: z.int().optional().describe("The revision at which it was found."),
    describes: z.enum(["current", "earlier"]).describe("`earlier`: its subject has changed since `revision`."),
    time: z.string(),
    internal: z
      .literal(true)
      .optional()
      .describe("The server's own bookkeeping. The CLI's text and the console omit it."),
  })
  .meta({ id: "Condition" });
export type ConditionLine = Output<typeof conditionLine>;

export const pageQuery = z.object({
  offset: z.coerce.number<number>().int().min(0).default(0),
  limit: z.coerce.number<number>().int().min(1).max(5000).default(500),
});
export type PageQuery = Output<typeof pageQuery>;

export const pageShape = { offset: z.int(), total: z.int().describe("The number of rows on all pages.") };

export interface Page<Row> {
  readonly offset: number;
  readonly total: number;
  readonly rows: readonly Row[];
}

export const deviceSelection = z
  .array(z.string().min(1))
  .optional()
  .describe("Names, ids or selectors. The default is all managed devices.");

/** A duration such as `15m`, parsed to milliseconds. */
export const durationField = z
  .string()
  .transform(parseDuration)
  .pipe(z.number({ error: `expected ${DURATION_FORM}` }));

export const waitQuery = z.object({
  wait: z.coerce.number<number>().min(0).max(MAX_WAIT_SECONDS).default(0).describe("Seconds to wait for a result."),
});
