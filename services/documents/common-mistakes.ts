/** Hints for habits from Ansible and YAML 1.1. */
import type { ErrorObject } from "ajv";
import type { PositionedValue } from "../../codec/yaml/read-yaml.ts";
import type { Diagnostic } from "../../model/diagnostic.ts";
import { type FieldProblem, valueAt } from "../../codec/yaml/document-fields.ts";

export type MistakeDiagnosticCode = "template-jinja";

const JINJA = /\{\{[^{}]*\}\}|\{%[^{}]*%\}/u;

/** Only a warning: a banner or script may contain such braces. */
export function jinjaWarnings(value: PositionedValue): readonly Diagnostic<MistakeDiagnosticCode>[] {
  if (value.kind === "map") return value.entries.flatMap((entry) => jinjaWarnings(entry.value));
  if (value.kind === "sequence") return value.items.flatMap(jinjaWarnings);
  if (typeof value.value !== "string" || !JINJA.test(value.value.replaceAll("${{", ""))) return [];
  return [
    {
      code: "template-jinja",
      severity: "warning",
      message: "Jinja syntax is not evaluated; the braces become part of the value",
      places: [{ kind: "source", position: value.position }],
      expected: "${..} in a definition, such as ${params.NAME} or ${vars.NAME}",
    },
  ];
}

/** By the path of an unknown field. */
const FIELD_HINTS: readonly (readonly [RegExp, string])[] = [
  [/^rules\.\d+\.(?:state|ensure|operation|delete)$/u, "absent: true, to delete a node"],
  [/^(?:rules|definitions)\.\d+\.(?:loop|with_\w+|for_each)$/u, "for: NAME in EXPRESSION"],
  [/^rules\.\d+\.(?:(?:insert)?(?:before|after)|position)$/u, "insert: first, last, { before: KEY } or { after: KEY }"],
  [/^(?:definitions\.\d+\.)?(?:hosts|devices|selector)$/u, "targets"],
  [/^(?:definitions\.\d+\.)?(?:vars|params)$/u, "parameters"],
  [/^(?:includes?|imports?|uses|nested)$/u, "definitions, to nest other definitions"],
];

export function fieldHint(
  document: PositionedValue,
  { issue, path }: Pick<FieldProblem, "issue" | "path">,
): string | undefined {
  if (issue.code === "unrecognized_keys") return FIELD_HINTS.find(([pattern]) => pattern.test(path.join(".")))?.[1];
  if (issue.code !== "invalid_type" || issue.expected !== "string") return undefined;
  const given = valueAt(document, path);
  const isUnquoted = given?.kind === "scalar" && ["number", "bigint", "boolean"].includes(typeof given.value);
  return isUnquoted ? "the value in quotes" : undefined;
}

const TYPE_HINTS: Readonly<Record<string, string>> = {
  boolean: "true or false, without quotes; yes, no, on and off are strings",
  string: "a string; put a number or boolean in quotes, or convert an expression with string(..)",
  integer: "a whole number without quotes",
  number: "a whole number without quotes",
  array: "a list, such as [a, b]",
};

export function parameterHint({ keyword, params }: ErrorObject): string | undefined {
  if (keyword === "enum") return `one of ${JSON.stringify(params["allowedValues"])}`;
  return keyword === "type" ? TYPE_HINTS[String(params["type"])] : undefined;
}
