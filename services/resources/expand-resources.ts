/** Evaluates the `resources` of a definition for one device. */
import { type PositionedValue, roundedData } from "../../codec/yaml/read-yaml.ts";
import { type Diagnostic, type Result, allOk, failure, mapOk, ok } from "../../model/diagnostic.ts";
import { KINDS } from "../../resources/families.ts";
import type { Kind } from "../../resources/kinds/kind.ts";
import { replaceableLists, valuesAt } from "../../resources/lists.ts";
import { CompileBudget } from "../compile/compile-budget.ts";
import { type DataTemplate, readDataTemplate } from "../compile/data-template.ts";
import { type Scope, scopeOn } from "../compile/expression.ts";
import { RoundRunner, type Rounds, compileRounds } from "../compile/rounds.ts";
import type { CompileTarget } from "../compile/yield.ts";
import type { ResourceSummary } from "../instance-details.ts";
import { parameterNames } from "../documents/parameters.ts";
import { type NativeTemplate, expandNative, readNativeTemplate } from "./native/native-template.ts";
import { type NotationTemplate, expandNotation, readNotationTemplate } from "./notation/notation-template.ts";
import type { ExpandedResource } from "./resource-edit.ts";
import { emptyLoopWarnings } from "./empty-loops.ts";
import { readLayouts } from "./resource-layout.ts";
import { readSpec } from "./resource-spec.ts";
import type { DefinitionDocument, ResourceRule } from "../documents/document-types.ts";
import type { PreparedInstance } from "../compile/prepare-instances.ts";
import { type Part, overParts } from "../nested/parts.ts";
import type { Steps } from "../../model/steps.ts";

type Instance = PreparedInstance["instance"];

interface ResourceTemplate {
  readonly rule: ResourceRule;
  readonly rounds: Rounds;
  readonly spec: DataTemplate;
  readonly layout: DataTemplate | undefined;
  readonly native?: NativeTemplate | undefined;
  readonly notation?: NotationTemplate | undefined;
}

const compiled = new WeakMap<DefinitionDocument, Result<readonly ResourceTemplate[]>>();

export function resourceTemplates(definition: DefinitionDocument): Result<readonly ResourceTemplate[]> {
  const templates =
    compiled.get(definition) ?? allOk((definition.resources ?? []).map((rule) => templateOf(rule, definition)));
  compiled.set(definition, templates);
  return templates;
}

function templateOf(rule: ResourceRule, definition: DefinitionDocument): Result<ResourceTemplate> {
  const errors: Diagnostic[] = [];
  const rounds = compileRounds(rule, parameterNames(definition), errors);
  if (errors.length > 0) return failure(errors);
  const layout = rule.layout && readDataTemplate(rule.layout, rounds.names);
  if (layout?.kind === "error") return layout;
  const spec = readDataTemplate(rule.spec, rounds.names);
  if (spec.kind === "error") return spec;
  const native = rule.native && readNativeTemplate(rule.native, rounds.names);
  if (native?.kind === "error") return native;
  const notation = rule.notation && readNotationTemplate(rule.notation, rounds.names);
  if (notation?.kind === "error") return notation;
  return ok({
    rule,
    rounds,
    spec: spec.value,
    layout: layout?.value,
    native: native?.value,
    notation: notation?.value,
  });
}

/** Adds its warnings to `warnings`. */
export function expandResources(
  prepared: PreparedInstance,
  target: CompileTarget,
  warnings?: Diagnostic[],
): Steps<Result<readonly ExpandedResource[]>> {
  return overParts(prepared, target, (part) => partResources(prepared.instance, part, target, warnings));
}

function* partResources(
  instance: Instance,
  { definition, parameters }: Part,
  target: CompileTarget,
  warnings: Diagnostic[] | undefined,
): Steps<Result<readonly ExpandedResource[]>> {
  const templates = resourceTemplates(definition);
  if (templates.kind === "error") return templates;
  const budget = target.budget ?? new CompileBudget();
  const runner = new RoundRunner(scopeOn(target, parameters), budget);
  const results: Result<ExpandedResource>[] = [];
  const idle: ResourceTemplate[] = [];
  const exclusiveKinds = new Set<string>();
  for (const template of templates.value) {
    const { rule, rounds } = template;
    const earlier = results.length;
    for (const scope of runner.scopes(rounds)) {
      if (scope === undefined) {
        yield;
        continue;
      }
      const made = scope.kind === "ok" ? expandOne(instance, template, scope.value, budget) : scope;
      const more = made.kind === "ok" ? 0 : made.diagnostics.length - 1;
      results.push((more > 0 ? runner.count(rounds, more) : undefined) ?? made);
    }
    if (results.length === earlier) idle.push(template);
    else if (rule.exclusive === true) exclusiveKinds.add(rule.kind);
  }
  // Another exclusive resource of the kind may delete what the warning would call kept.
  for (const { rule, rounds } of idle)
    if (!exclusiveKinds.has(rule.kind)) warnings?.push(...emptyLoopWarnings(rule, rounds, runner, budget));
  return allOk(results);
}

function expandOne(
  instance: Instance,
  { rule, spec, layout, native, notation }: ResourceTemplate,
  scope: Scope,
  budget: CompileBudget,
): Result<ExpandedResource> {
  const source = spec(scope, budget);
  const fields = source.kind === "ok" ? checked(instance, rule, source.value) : source;
  const made = fields.kind === "ok" && layout !== undefined ? withLayouts(fields.value, layout(scope, budget)) : fields;
  if (made.kind === "error") return made;
  const object = { kind: rule.kind, spec: made.value.spec };
  const resource = notation ? { ...made.value, notation: expandNotation(notation, object, scope, budget) } : made.value;
  if (native === undefined) return ok(resource);
  return mapOk(expandNative(native, object, scope, budget), (all) => ({ ...resource, native: all }));
}

function withLayouts(resource: ExpandedResource, source: Result<PositionedValue>): Result<ExpandedResource> {
  if (source.kind === "error") return source;
  return mapOk(readLayouts(resource.rule.kind, source.value), (layouts) => ({ ...resource, layouts }));
}

function checked(
  { name, renamedFrom }: Instance,
  rule: ResourceRule,
  source: PositionedValue,
): Result<ExpandedResource> {
  const kind = KINDS.get(rule.kind);
  if (kind === undefined) throw new RangeError(`unknown kind ${rule.kind}`);
  return mapOk(readSpec(kind.schema, source), (spec) => ({
    service: name,
    renamedFrom: renamedFrom?.name,
    rule,
    source,
    spec,
    // The spec cannot tell an omitted list from an empty one, but its source can.
    replaced:
      rule.exclusive === true
        ? replaceableLists(kind).filter((field) => valuesAt(roundedData(source), field).length > 0)
        : undefined,
    summary: summaryOf(rule, kind, spec),
  }));
}

function summaryOf({ kind: name, allRoutes }: ResourceRule, kind: Kind, spec: unknown): ResourceSummary {
  const bridge = kind.statedBridge?.(spec);
  return { kind: name, ...kind.identify(spec), ...(bridge && { bridge }), ...(allRoutes && { allRoutes }) };
}
