/**
 * A definition made ready to yield items: its expressions read and its names known. What is wrong with it whatever the
 * device is said here, once, and not for every target.
 */
import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";
import type { KnownNames } from "./cel.ts";
import { type Template, readTemplate } from "./expression.ts";
import { parameterNames, parameterSchema } from "../documents/parameters.ts";
import { compileCheckRules } from "./compile-checks.ts";
import { type DataTemplate, readDataTemplate } from "./data-template.ts";
import { type Rounds, compileRounds } from "./rounds.ts";
import { ruleProblem } from "./rule-problem.ts";
import { resourceTemplates } from "../resources/expand-resources.ts";
import type { DefinitionDocument, Rule } from "../documents/document-types.ts";
import { getOrCreate } from "../../model/grouped.ts";
import { nestedTemplates } from "../nested/nested-templates.ts";

export interface CompiledRule {
  readonly rule: Rule;
  readonly rounds: Rounds;
  readonly lines: Template | undefined;
  readonly value: DataTemplate | undefined;
  readonly anchor: DataTemplate | undefined;
  /** The template that a key value of the path is. */
  readonly keyTemplate: (text: string) => Result<Template>;
}

const compiled = new WeakMap<DefinitionDocument, Result<readonly CompiledRule[]>>();

/** Made once a definition. Errors of all rules at once: those of expressions, and the codes here and of parameters. */
export function compileDefinition(definition: DefinitionDocument): Result<readonly CompiledRule[]> {
  return getOrCreate(compiled, definition, () => compileRules(definition));
}

function compileRules(definition: DefinitionDocument): Result<readonly CompiledRule[]> {
  const schema = parameterSchema(definition);
  const errors: Diagnostic[] = schema.kind === "error" ? [...schema.diagnostics] : [];
  const parameters = parameterNames(definition);
  const rules = definition.rules.map((rule) => compileRule(rule, parameters, errors));
  const checks = compileCheckRules(definition);
  if (checks.kind === "error") errors.push(...checks.diagnostics);
  const resources = resourceTemplates(definition);
  if (resources.kind === "error") errors.push(...resources.diagnostics);
  const nested = nestedTemplates(definition);
  if (nested.kind === "error") errors.push(...nested.diagnostics);
  return errors.length > 0 ? failure(errors) : ok(rules.flatMap((rule) => rule ?? []));
}

function compileRule(rule: Rule, parameters: KnownNames["parameters"], errors: Diagnostic[]): CompiledRule | undefined {
  const before = errors.length;
  const take = <T>(read: Result<T>): T | undefined => {
    if (read.kind === "ok") return read.value;
    errors.push(...read.diagnostics);
    return undefined;
  };
  const rounds = compileRounds(rule, parameters, errors);
  const { names } = rounds;
  const value = rule.value && take(readDataTemplate(rule.value.data, names));
  const lines = rule.lines === undefined ? undefined : take(readTemplate(rule.lines, rule.pathPosition, names));
  const anchor = rule.insert?.anchor && take(readDataTemplate(rule.insert.anchor, names));
  if (rule.absent && rule.value !== undefined)
    errors.push(
      ruleProblem(
        "rule-value-not-taken",
        "a rule with absent: true takes no value",
        rule.value.position,
        "a leaf-list entry in the path, as [.='VALUE']",
      ),
    );
  if (rule.absent && rule.exclusive)
    errors.push(
      ruleProblem("rule-exclusive", "a rule cannot be both absent and exclusive", rule.position, "one of them"),
    );
  if (rule.insert !== undefined && (rule.absent || rule.relation === "depends"))
    errors.push(ruleProblem("rule-insert", "only a rule that owns an entry can place it", rule.insert.position));
  // Which node a key value belongs to is for the schema of a device to say.
  const literals = [...rule.path.matchAll(/'((?:[^']|'')*)'|"((?:[^"]|"")*)"/g)];
  if (/\$\{/.test(literals.reduce((text, [literal]) => text.replace(literal, () => ""), rule.path))) {
    const message = `\`${rule.path}\`: in a path, expressions are allowed only inside quoted key values`;
    errors.push(ruleProblem("rule-path-structure", message, rule.pathPosition, "[key='${..}']"));
  } else
    for (const [, single, double = ""] of literals)
      take(readTemplate(single?.replaceAll("''", "'") ?? double.replaceAll('""', '"'), rule.pathPosition, names));
  if (errors.length > before) return undefined;
  const templates = new Map<string, Result<Template>>();
  const keyTemplate = (text: string): Result<Template> => {
    const read = templates.get(text) ?? readTemplate(text, rule.pathPosition, names);
    templates.set(text, read);
    return read;
  };
  return { rule, rounds, lines, value, anchor, keyTemplate };
}
