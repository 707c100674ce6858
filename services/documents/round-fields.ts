/** The `for` and `when` of a rule, a resource or a check. */
import { type PositionedValue, positionAt } from "../../codec/yaml/read-yaml.ts";
import type { SourcePosition } from "../../model/diagnostic.ts";
import { LOOP } from "./document-schema.ts";
import type { Rule, RuleLoop } from "./document-types.ts";

export function roundsOf(
  rule: { readonly for?: string | readonly string[] | undefined; readonly when?: string | undefined },
  document: PositionedValue,
  path: readonly (string | number)[],
): Pick<Rule, "for" | "when" | "position"> {
  const at = (...field: readonly (string | number)[]): SourcePosition => positionAt(document, [...path, ...field]);
  return {
    for:
      typeof rule.for === "string"
        ? [loopOf(rule.for, at("for"))]
        : (rule.for ?? []).map((loop, nth) => loopOf(loop, at("for", nth))),
    when: rule.when === undefined ? undefined : { expression: rule.when, position: at("when") },
    position: at(),
  };
}

function loopOf(text: string, position: SourcePosition): RuleLoop {
  const [, variable = "", expression = ""] = LOOP.exec(text) ?? [];
  return { variable, expression, position };
}
