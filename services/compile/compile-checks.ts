/** Evaluates the `checks` of a definition for one instance and device. */
import { type PositionedEntry, type PositionedValue, positionAt } from "../../codec/yaml/read-yaml.ts";
import { compareText } from "../../model/compare-text.ts";
import { type Diagnostic, type Result, allOk, failure, mapOk, ok } from "../../model/diagnostic.ts";
import type { KnownNames } from "./cel.ts";
import { CompileBudget } from "./compile-budget.ts";
import { type DataTemplate, readDataTemplate } from "./data-template.ts";
import { scopeOn } from "./expression.ts";
import { RoundRunner, type Rounds, compileRounds } from "./rounds.ts";
import type { CompileTarget } from "./yield.ts";
import { parameterNames } from "../documents/parameters.ts";
import type { PutInstance } from "../ownership/propose.ts";
import { readFields } from "../documents/checks/check-file.ts";
import { type CheckSpec, checkSpecSchema } from "../documents/checks/check-spec.ts";
import { readEscapedTemplate } from "./escaped-template.ts";
import { parseStatePath } from "../documents/checks/state-path.ts";
import type { CheckRule, DefinitionDocument } from "../documents/document-types.ts";
import type { PreparedInstance } from "./prepare-instances.ts";
import { hasAny, overParts } from "../nested/parts.ts";
import type { Steps } from "../../model/steps.ts";
import { onDevices } from "../device-prefix.ts";

interface CompiledCheck {
  readonly rounds: Rounds;
  readonly template: DataTemplate;
}

const compiled = new WeakMap<DefinitionDocument, Result<readonly CompiledCheck[]>>();

/** Finds the errors that do not depend on an instance or device. */
export function compileCheckRules(definition: DefinitionDocument): Result<readonly CompiledCheck[]> {
  const result =
    compiled.get(definition) ??
    allOk((definition.checks ?? []).map((rule) => compileRule(rule, parameterNames(definition))));
  compiled.set(definition, result);
  return result;
}

/** Adds the checks of each target to the instance's details. Reports the errors of the first target that has any. */
export function* withChecks(
  change: PutInstance,
  prepared: PreparedInstance,
  targets: readonly (CompileTarget & { readonly id: string })[],
): Steps<Result<PutInstance>> {
  if (!hasAny(prepared, "checks")) return ok(change);
  const checks: { readonly device: string; readonly checks: readonly CheckSpec[] }[] = [];
  for (const target of [...targets].sort((a, b) => compareText(a.id, b.id))) {
    const specs = yield* overParts(prepared, target, function* ({ definition, parameters }) {
      return mapOk(yield* instanceChecks(definition, parameters, target), (all) => all.map((spec) => ({ spec })));
    });
    if (specs.kind === "error") return failure(specs.diagnostics.map((each) => onDevices(target.device, each)));
    checks.push({ device: target.id, checks: specs.value.map(({ spec }) => spec) });
  }
  return ok({ ...change, details: { ...change.details, checks } });
}

export function* instanceChecks(
  definition: DefinitionDocument,
  parameters: unknown,
  target: CompileTarget,
): Steps<Result<readonly CheckSpec[]>> {
  const rules = compileCheckRules(definition);
  if (rules.kind === "error") return rules;
  const budget = target.budget ?? new CompileBudget();
  const runner = new RoundRunner(scopeOn(target, parameters), budget);
  const specs: CheckSpec[] = [];
  for (const { rounds, template } of rules.value) {
    for (const scope of runner.scopes(rounds)) {
      yield;
      if (scope === undefined) continue;
      const data = scope.kind === "ok" ? template(scope.value, budget) : scope;
      const spec = data.kind === "ok" ? validated(data.value, target) : data;
      if (spec.kind === "error") return spec;
      specs.push(spec.value);
    }
  }
  return ok(specs);
}

function compileRule(rule: CheckRule, parameters: KnownNames["parameters"]): Result<CompiledCheck> {
  const errors: Diagnostic[] = [];
  const rounds = compileRounds(rule, parameters, errors);
  if (errors.length > 0) return failure(errors);
  const fields = rule.fields.map((entry) => mapOk(fieldTemplate(entry, rounds.names), (fill) => ({ entry, fill })));
  return mapOk(allOk(fields), (all) => ({
    rounds,
    template: (scope, budget) => {
      const filled = all.map(({ entry, fill }) => mapOk(fill(scope, budget), (value) => ({ ...entry, value })));
      return mapOk(allOk(filled), (entries) => ({ kind: "map", position: rule.position, entries }));
    },
  }));
}

function fieldTemplate({ key, value }: PositionedEntry, names: KnownNames): Result<DataTemplate> {
  return (key === "path" || key === "condition") && value.kind === "scalar"
    ? readEscapedTemplate(key, String(value.value), value.position, names)
    : readDataTemplate(value, names);
}

function validated(data: PositionedValue, target: CompileTarget): Result<CheckSpec> {
  const spec = readFields(checkSpecSchema, data);
  if (spec.kind === "error" || spec.value.check !== "path") return spec;
  const path = parseStatePath(spec.value.path, { ...target, roots: [] });
  if (path.kind === "ok") return spec;
  return failure(
    path.diagnostics.map((each) => ({ ...each, places: [{ kind: "source", position: positionAt(data, ["path"]) }] })),
  );
}
