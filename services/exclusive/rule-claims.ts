/** The lists that a rule with `exclusive: true` claims. */
import type { PositionedValue } from "../../codec/yaml/read-yaml.ts";
import { type Result, failure, ok } from "../../model/diagnostic.ts";
import { type Schema, childSchemas } from "../../model/schema.ts";
import type { CompileBudget } from "../compile/compile-budget.ts";
import type { CompiledRule } from "../compile/compile-definition.ts";
import { type Scope, readTemplate } from "../compile/expression.ts";
import { type NodePlace, type YieldContext, absentYield, bareYield } from "../compile/node-yields.ts";
import { namesAt, outerScopes } from "../compile/outer-scopes.ts";
import type { RoundRunner } from "../compile/rounds.ts";
import { ruleProblem } from "../compile/rule-problem.ts";
import type { Yield } from "../compile/yield.ts";

/** `place` is a whole list or leaf-list, or a container, which stands for the lists below it outside list entries. */
export function claimYields(place: NodePlace, context: YieldContext, isComputed: boolean): Result<readonly Yield[]> {
  const writable = absentYield(place, context);
  if (writable.kind === "error") return writable;
  const lists = listsAt(place, context.target.schema);
  const claim = { absent: true, exclusive: {}, ...(isComputed && { isComputed }) } as const;
  if (lists.length > 0) return ok(lists.map((list) => ({ ...bareYield(list, context.base), ...claim })));
  const message = `exclusive needs a list or leaf-list, but ${place.schema.schemaPath} is none and contains none`;
  return failure([
    ruleProblem(
      "rule-exclusive",
      message,
      place.position,
      "the path of a list or of its entry, with the rest as value",
    ),
  ]);
}

/** Whether the entries depend on the input. A loop that only selects the list does not count. */
export function computesEntries(compiled: CompiledRule): boolean {
  const { value } = compiled.rule;
  return entryLoopIndex(compiled) >= 0 || (value !== undefined && hasExpression(value.data));
}

function hasExpression(data: PositionedValue): boolean {
  if (data.kind === "scalar") return typeof data.value === "string" && data.value.includes("${");
  return (data.kind === "map" ? data.entries.map(({ value }) => value) : data.items).some(hasExpression);
}

function listsAt(place: NodePlace, schema: Schema): readonly NodePlace[] {
  const { schema: node, path } = place;
  if (node.kind === "list" || node.kind === "leaf-list") return [place];
  if (node.kind !== "container") return [];
  return [...childSchemas(schema, node).values()]
    .filter(({ config }) => config)
    .flatMap((child) => {
      const segment = { kind: "node", module: child.module, name: child.name } as const;
      return listsAt({ ...place, schema: child, path: [...path, segment] }, schema);
    });
}

/**
 * A list is claimed even if the loops over its entries have no round. These are the scopes of the outer loops whose
 * variables the rule's path needs before its last step, except where `when` is false whatever the entry.
 */
export function* claimScopes(
  compiled: CompiledRule,
  runner: RoundRunner,
  budget: CompileBudget,
): Generator<Result<Scope> | undefined> {
  const { rounds } = compiled;
  const depth = entryLoopIndex(compiled);
  yield* depth < 0 ? runner.scopes(rounds) : outerScopes(rounds, depth, runner, budget);
}

/** The first loop that the path of the list does not need, or -1. */
function entryLoopIndex({ rule, rounds }: CompiledRule): number {
  const keys = outerKeys(rule.path);
  return rounds.loops.findIndex((_, index) =>
    keys.every((key) => readTemplate(key, rule.pathPosition, namesAt(rounds, index)).kind === "ok"),
  );
}

/** The quoted key values of a path before its last step. */
function outerKeys(path: string): readonly string[] {
  const tokens = [...path.matchAll(/'((?:[^']|'')*)'|"((?:[^"]|"")*)"|\[[^'"\]]*\]|\/(?=.)/gu)];
  const last = tokens.map(([token]) => token).lastIndexOf("/");
  return tokens
    .slice(0, Math.max(last, 0))
    .flatMap(([, single, double]) => single?.replaceAll("''", "'") ?? double?.replaceAll('""', '"') ?? []);
}
