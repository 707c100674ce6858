/** The entries of `definitions` with their expressions read. Finds the errors that depend on no instance or device. */
import { type Diagnostic, type Result, allOk, failure, ok } from "../../model/diagnostic.ts";
import { getOrCreate } from "../../model/grouped.ts";
import { type DataTemplate, readDataTemplate } from "../compile/data-template.ts";
import { type Rounds, compileRounds } from "../compile/rounds.ts";
import type { DefinitionDocument, NestedRule } from "../documents/document-types.ts";
import { parameterNames } from "../documents/parameters.ts";
import { writtenTargets } from "./nested-targets.ts";

export interface NestedTemplate {
  readonly rule: NestedRule;
  readonly rounds: Rounds;
  readonly parameters: DataTemplate | undefined;
  readonly targets: DataTemplate | undefined;
}

const compiled = new WeakMap<DefinitionDocument, Result<readonly NestedTemplate[]>>();

export function nestedTemplates(definition: DefinitionDocument): Result<readonly NestedTemplate[]> {
  return getOrCreate(compiled, definition, () =>
    allOk((definition.nested ?? []).map((rule) => templateOf(rule, definition))),
  );
}

function templateOf(rule: NestedRule, definition: DefinitionDocument): Result<NestedTemplate> {
  const written = writtenTargets(rule.targets);
  const errors: Diagnostic[] = written.kind === "error" ? [...written.diagnostics] : [];
  const rounds = compileRounds(rule, parameterNames(definition), errors);
  const [parameters, targets] = [rule.parameters, rule.targets].map((data) => {
    const template = data && readDataTemplate(data, rounds.names);
    if (template?.kind !== "error") return template?.value;
    errors.push(...template.diagnostics);
    return undefined;
  });
  return errors.length > 0 ? failure(errors) : ok({ rule, rounds, parameters, targets });
}
