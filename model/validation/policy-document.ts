/** The file form of a validation policy (YAML or JSON), described by `docs/schemas/validation-policy.schema.json`. */
import { z } from "zod";
import { type Diagnostic, type Result, ok } from "../diagnostic.ts";
import { type PolicyDiagnosticCode, type PositionOf, readFields } from "../document-fields.ts";
import type { ValidationPolicy, FindingSelector, PolicyRule } from "./policy.ts";
import { VALIDATION_RULES } from "./finding.ts";

const texts = (description: string, text: z.ZodString = z.string().min(1)): z.ZodOptional<z.ZodArray<z.ZodString>> =>
  z.array(text).min(1).optional().describe(description);

const selector = {
  codes: texts("Codes of findings, such as must-false or mandatory-missing."),
  modules: texts("Modules of the affected nodes; * is a wildcard."),
  schemaPaths: texts(
    "Schema paths, including their descendants: /module:name/name. Give a module only where it changes.",
    z.string().regex(/^\/[^/:]+:[^/:]+(\/([^/:]+:)?[^/:]+)*$/, "expected /module:name/name"),
  ),
  paths: texts(
    "Instance paths as shown in findings, including their descendants.",
    z.string().regex(/^\//, "expected /module:name/..."),
  ),
};

export const exemptionSchema = z
  .strictObject({ ...selector, reason: z.string().min(1).describe("The reason for the exemption.") })
  .refine(
    ({ codes, modules, schemaPaths, paths }) => (codes ?? modules ?? schemaPaths ?? paths) !== undefined,
    "an exemption needs codes, modules, schemaPaths or paths",
  )
  .transform(given);

/** The codes with which the readers in `codec/` report data. */
const READER_CODES = [
  "unknown-node",
  "unqualified-node",
  "missing-key",
  "duplicate-node",
  "unexpected-text",
  "unexpected-element",
  "edit-attribute",
  "attribute-ignored",
  "deactivated-node",
  "no-data",
  "wrong-json-type",
  "opaque-content",
  "sealed-value",
  "device-deviation",
  "more-findings",
  "unmanaged",
  "key-mismatch",
  "order-unknown",
  "value-syntax",
  "value-range",
  "value-length",
  "value-pattern",
  "value-character",
  "value-enum",
  "value-bits",
  "value-identity",
  "value-instance",
  "value-union",
  "value-type",
  "pattern-not-readable",
];

const NAME = String.raw`[A-Za-z_][\w.-]*`;
const KEYS = String.raw`(?:\[(?:\d+|(?:${NAME}|\.)=(?:(?:'[^']*')+|"[^"']*'[^"]*"))\])*`;

/** The form that a text needs to match any finding, and an example of it. */
const USABLE = [
  ["modules", /^[\w.*-]+$/u, "one module name without a revision, such as openconfig-*"],
  ["schemaPaths", new RegExp(`^(?:/(?:${NAME}:)?${NAME})+$`, "u"), "/module:name/name, without keys or wildcards"],
  [
    "paths",
    new RegExp(`^/(?:${NAME}:${NAME}${KEYS}(?:/(?:${NAME}:)?${NAME}${KEYS})*)?$`, "u"),
    "/module:name/list[key='value']",
  ],
] as const;

type GivenRule = { readonly [Field in keyof PolicyRule]: PolicyRule[Field] | undefined };

/** A rule for errors that matches nothing would let every change pass. A mistake in another rule only refuses more. */
function refuseUnusable(rule: GivenRule, context: z.RefinementCtx): void {
  if (rule.severity !== "error") return;
  const refuse = (field: keyof FindingSelector, isUsable: (text: string) => boolean, expected: string): void => {
    for (const [index, text] of (rule[field] ?? []).entries()) {
      if (isUsable(text)) continue;
      context.addIssue({
        code: "custom",
        path: [field, index],
        message: `${text} matches no finding; expected ${expected}`,
      });
    }
  };
  const codes = Object.keys(VALIDATION_RULES);
  refuse("codes", (code) => codes.includes(code) || READER_CODES.includes(code), `a code such as ${codes.join(", ")}`);
  for (const [field, form, expected] of USABLE) refuse(field, (text) => form.test(text), expected);
}

const policySchema = z
  .strictObject({
    kind: z.literal("validation-policy"),
    name: z
      .string()
      .regex(/^[a-z][a-z0-9-]{0,62}$/, "expected lower-case letters, digits and hyphens, at most 63, a letter first"),
    description: z.string().optional(),
    rules: z
      .array(
        z
          .strictObject({
            ...selector,
            severity: z.enum(["error", "warning", "ignore"]).describe("The severity of matching findings."),
          })
          .superRefine(refuseUnusable),
      )
      .default([])
      .describe(
        "The first matching rule applies. By default a violated constraint is a warning, and data that does not match the schema is an error.",
      ),
    exemptions: z
      .array(exemptionSchema)
      .default([])
      .describe("Accepted findings. Exemptions take precedence over rules."),
  })
  .describe("A validation policy: sets the severity of validation findings.");

/**
 * Reads a policy from plain data. Errors: `policy-field`, one for each field that is not as the JSON Schema says, with
 * its path and, where `positionOf` tells, its place in the text.
 */
export function parseValidationPolicy(
  document: unknown,
  positionOf: PositionOf = () => undefined,
): Result<ValidationPolicy, Diagnostic<PolicyDiagnosticCode>> {
  const read = readFields(policySchema, document, positionOf);
  if (read.kind === "error") return read;
  const { name, rules, exemptions } = read.value;
  return ok({ name, rules: rules.map(given), exemptions }) as Result<
    ValidationPolicy,
    Diagnostic<PolicyDiagnosticCode>
  >;
}

/** JSON Schema (2020-12) of the file. */
export function validationPolicyJsonSchema(): unknown {
  return z.toJSONSchema(policySchema, { io: "input" });
}

/** The same without the parts that are absent. */
function given<T extends object>(value: T): { [K in keyof T]: Exclude<T[K], undefined> } {
  return Object.fromEntries(Object.entries(value).filter(([, each]) => each !== undefined)) as {
    [K in keyof T]: Exclude<T[K], undefined>;
  };
}
