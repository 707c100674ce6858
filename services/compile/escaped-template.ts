/** Templates for the path and the condition of a check, in which a parameter stays a value and never becomes syntax. */
import { type Result, type SourcePosition, allOk, failure, mapOk, ok } from "../../model/diagnostic.ts";
import type { KnownNames } from "./cel.ts";
import { type DataTemplate, scalarAt } from "./data-template.ts";
import { evaluate, readTemplate, scalarText } from "./expression.ts";
import { checkProblem } from "../documents/checks/check-problem.ts";

const SYNTAX = {
  path: { strings: /'[^']*'|"[^"]*"|(['"]).*/gsu, rule: "an expression in a path must be inside a quoted key value" },
  condition: {
    strings: /'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|(['"]).*/gsu,
    rule: "an expression in a condition is inserted as a literal; remove the quotes around it",
  },
};

export function readEscapedTemplate(
  field: keyof typeof SYNTAX,
  text: string,
  position: SourcePosition,
  names: KnownNames,
): Result<DataTemplate> {
  const template = readTemplate(text, position, names);
  if (template.kind === "error") return template;
  const refused = (message: string): Result<never> => failure([checkProblem("check-field", message, position)]);
  const { strings, rule } = SYNTAX[field];
  const parts = template.value.parts.map((part, index, all) => {
    const before = all
      .slice(0, index)
      .filter((each) => typeof each === "string")
      .join("");
    return { part, openQuote: [...before.matchAll(strings)].at(-1)?.[1] };
  });
  if (parts.some(({ part, openQuote }) => typeof part !== "string" && (openQuote === undefined) === (field === "path")))
    return refused(rule);
  return ok((scope, budget) => {
    const texts = parts.map(({ part, openQuote }): Result<string> => {
      if (typeof part === "string") return ok(part);
      const result = evaluate(part, scope, budget);
      if (result.kind === "error") return result;
      const scalar = scalarText(result.value);
      if (scalar === undefined) return refused(`\`${part.text}\` gives no string, number or boolean`);
      if (openQuote !== undefined) return ok(scalar.replaceAll(openQuote, openQuote + openQuote));
      return ok(typeof result.value === "string" ? JSON.stringify(scalar) : scalar);
    });
    return mapOk(allOk(texts), (all) => scalarAt(all.join(""), position));
  });
}
