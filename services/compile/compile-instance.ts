/**
 * From a definition and an instance to what it yields on one target device: items to own or to depend on, typed
 * against the device's schema. Unknown path, wrong type, missing key, not writable: an error with the line that says it.
 */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { parseShortPath } from "../../codec/path/short-path.ts";
import { type Diagnostic, type Result, allOk, failure, mapOk, ok } from "../../model/diagnostic.ts";
import { type InstancePath, type PathSegment, listPath } from "../../model/path.ts";
import { canonicalisePath } from "../../model/paths/canonical-path.ts";
import { CompileBudget } from "./compile-budget.ts";
import { type CompiledRule, compileDefinition } from "./compile-definition.ts";
import { withPlacement } from "./entry-keys.ts";
import { type Scope, fill, scopeOn } from "./expression.ts";
import { readAsTyped } from "./leaf-yield.ts";
import { type NodePlace, type YieldContext, absentYield, nodeYields } from "./node-yields.ts";
import { RoundRunner } from "./rounds.ts";
import { atRule, ruleProblem, withInvalidValue } from "./rule-problem.ts";
import type { CompileTarget, Yield } from "./yield.ts";
import type { DefinitionDocument, InstanceDocument, Rule } from "../documents/document-types.ts";
import { claimScopes, claimYields, computesEntries } from "../exclusive/rule-claims.ts";
import { withKeyYields } from "./key-yields.ts";
import type { Steps } from "../../model/steps.ts";
import { linesYields } from "../lines/line-yields.ts";
import { StatedLists } from "../lines/stated-lists.ts";
import { withNamedLines } from "../dialects/named-yields.ts";

interface Compilation {
  readonly service: string;
  readonly target: CompileTarget;
  readonly budget: CompileBudget;
  readonly runner: RoundRunner;
  readonly lists: StatedLists;
}

type Yields = Result<readonly Yield[]>;
/** A function is called after the last round. */
type Round = Yields | (() => Yields);

/**
 * Everything the instance yields on one device, typed against the device's schema. Needs `parameters` as
 * `checkParameters` gives them. Errors of all rules are gathered, each at the line of the path or value it is about and
 * at the instance; one error of a rule stands once, however often the rule is gone through.
 */
export function* compileInstance(
  definition: DefinitionDocument,
  instance: InstanceDocument,
  parameters: unknown,
  target: CompileTarget,
): Steps<Result<readonly Yield[]>> {
  const rules = compileDefinition(definition);
  if (rules.kind === "error") return rules;
  const budget = target.budget ?? new CompileBudget();
  const runner = new RoundRunner(scopeOn(target, parameters), budget);
  const compilation = { service: instance.name, target, budget, runner, lists: new StatedLists() };
  const made: Round[] = [];
  for (const rule of rules.value)
    for (const rounds of [ruleYields(rule, compilation), ruleClaims(rule, compilation)])
      for (const result of rounds)
        if (result === undefined) yield;
        else made.push(result);
  const results: Yields[] = [];
  for (const round of made) {
    if (typeof round === "function") yield;
    results.push(typeof round === "function" ? round() : round);
  }
  const stated = allOk(results);
  const all = stated.kind === "ok" ? withKeyYields(withNamedLines(stated.value.flat(), target.schema), target) : stated;
  if (all.kind === "ok") return all;
  const distinct = new Map(all.diagnostics.map((each) => [JSON.stringify(each), each]));
  return failure(
    [...distinct.values()].map(
      (each): Diagnostic => ({ ...each, places: [...each.places, { kind: "source", position: instance.position }] }),
    ),
  );
}

function* ruleYields(compiled: CompiledRule, compilation: Compilation): Generator<Round | undefined> {
  const { runner, target, budget, lists } = compilation;
  const { rule, lines } = compiled;
  let place: Result<NodePlace> | undefined;
  let isEmpty = true;
  const yieldsIn = (scope: Scope): Round => {
    if (lines !== undefined)
      return linesYields(lines, { base: baseOf(rule, compilation), target, rule, scope, budget }, lists);
    place ??= placeOf(rule, target);
    return place.kind === "ok" ? roundYields(compiled, place.value, scope, compilation) : place;
  };
  const counted = (made: Yields): Yields => {
    const more = Math.max((made.kind === "ok" ? made.value : made.diagnostics).length - 1, 0);
    return runner.count(compiled.rounds, more) ?? made;
  };
  for (const scope of runner.scopes(compiled.rounds)) {
    if (scope?.kind !== "ok") {
      yield scope;
      continue;
    }
    const made = yieldsIn(scope.value);
    isEmpty = false;
    yield typeof made === "function" ? () => counted(made()) : counted(made);
  }
  // Only a round shows which list the lines are in, so a list without entries would go unclaimed.
  if (lines !== undefined && rule.exclusive && rule.for.length > (isEmpty || rule.when !== undefined ? 0 : 1))
    yield failure([
      ruleProblem(
        "rule-exclusive",
        "exclusive lines allow one loop, which is not empty and has no condition",
        rule.position,
        "a rule with the path of the list",
      ),
    ]);
}

function* ruleClaims(
  compiled: CompiledRule,
  compilation: Compilation,
): Generator<Result<readonly Yield[]> | undefined> {
  const { rule, rounds } = compiled;
  const { runner, target, budget } = compilation;
  if (rule.exclusive !== true || rule.lines !== undefined) return;
  const isComputed = computesEntries(compiled);
  const claims = (template: NodePlace, scope: Scope): Result<readonly Yield[]> => {
    const path = filledPath(compiled, listPath(template.path), scope, compilation);
    if (path.kind === "error") return path;
    return claimYields({ ...template, path: path.value }, yieldContext(rule, compilation), isComputed);
  };
  let place: Result<NodePlace> | undefined;
  for (const scope of claimScopes(compiled, runner, budget)) {
    if (scope?.kind !== "ok") {
      yield scope;
      continue;
    }
    place ??= placeOf(rule, target);
    const made = place.kind === "ok" ? claims(place.value, scope.value) : place;
    yield runner.count(rounds, made.kind === "ok" ? made.value.length - 1 : 0) ?? made;
  }
}

/** The path is read with its templates still in the quoted literals; what they give never becomes structure. */
function placeOf({ path: text, pathPosition: position }: Rule, target: CompileTarget): Result<NodePlace> {
  const parsed = parseShortPath(target.schema, text, { keys: "as-written" });
  if (parsed.kind === "error") return atRule("rule-path", text, position, parsed.diagnostics);
  const { path, schema } = parsed.value;
  if (schema === undefined) return failure([ruleProblem("rule-path", "a rule cannot name the whole device", position)]);
  return ok({ path, schema, position });
}

function roundYields(
  compiled: CompiledRule,
  template: NodePlace,
  scope: Scope,
  compilation: Compilation,
): Result<readonly Yield[]> {
  const { rule } = compiled;
  const { budget, target } = compilation;
  const path = filledPath(compiled, template.path, scope, compilation);
  if (path.kind === "error") return path;
  const place = { ...template, path: path.value };
  const context = yieldContext(rule, compilation);
  if (rule.absent) return absentYield(place, context);
  const data = compiled.value?.(scope, budget);
  if (data?.kind === "error") return data;
  const yields = nodeYields(place, data?.value, context);
  if (yields.kind === "error" || rule.insert === undefined) return yields;
  const anchor = compiled.anchor?.(scope, budget);
  if (anchor?.kind === "error") return anchor;
  return withPlacement(yields.value, place.schema, { ...rule.insert, anchor: anchor?.value }, target);
}

function baseOf({ relation, scope, onRemove, position }: Rule, { service }: Compilation): YieldContext["base"] {
  return { service, relation, scope, onRemove, writer: position };
}

function yieldContext(rule: Rule, compilation: Compilation): YieldContext {
  const { target } = compilation;
  return {
    base: { ...baseOf(rule, compilation), ...(dialectOf(target.schema) && { isLinePath: true }) },
    target,
  };
}

function filledPath(
  { rule, keyTemplate }: CompiledRule,
  path: InstancePath,
  scope: Scope,
  { target, budget }: Compilation,
): Result<InstancePath> {
  const fillValue = <T extends { readonly value: string }>(holder: T): Result<T> => {
    const template = keyTemplate(holder.value);
    return template.kind === "error"
      ? template
      : mapOk(fill(template.value, scope, budget), (value) => ({ ...holder, value }));
  };
  const filled = allOk(
    path.map((segment): Result<PathSegment> => {
      if (segment.kind === "entry") return mapOk(allOk(segment.keys.map(fillValue)), (keys) => ({ ...segment, keys }));
      return segment.kind === "node" ? ok(segment) : fillValue(segment);
    }),
  );
  if (filled.kind === "error") return filled;
  const canonical = canonicalisePath(target.schema, filled.value, (leaf, text) =>
    withInvalidValue(readAsTyped(target.schema, leaf, text), text),
  );
  return canonical.kind === "ok" ? canonical : atRule("rule-key", rule.path, rule.pathPosition, canonical.diagnostics);
}
