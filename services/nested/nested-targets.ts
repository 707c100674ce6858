/** The `targets` of a nested definition: a subset of the instance's. */
import type { PositionedValue } from "../../codec/yaml/positioned-value.ts";
import { isSelector, parseSelector, selects, namesIn } from "../../model/device-selector.ts";
import { type Result, allOk, failure, ok, sourceError } from "../../model/diagnostic.ts";
import type { CompileTarget } from "../compile/yield.ts";
import { someOf } from "../documents/find-definition.ts";
import { type Target, splitSelectors } from "../documents/targets.ts";
import type { CompileBudget } from "../compile/compile-budget.ts";
import { overBudget } from "../compile/expression.ts";
import { SUGGESTION_STEPS } from "../cost/work-budget.ts";

const problem = sourceError<"nested-target">;
/** For each character. */
const SELECTOR_STEPS = 4;

/** The targets that contain no expression. */
export function writtenTargets(data: PositionedValue | undefined): Result<readonly Target[]> {
  const written = (data === undefined ? [] : itemsOf(data)).filter(
    (item) => item.kind === "scalar" && !String(item.value).includes("${"),
  );
  const targets = allOk(written.map(targetOf));
  const split = targets.kind === "ok" ? splitSelectors(targets.value) : [];
  return split.length > 0 ? failure(split) : targets;
}

/** Whether the evaluated `targets` include the device. `all` has the instance's targets. */
export function includesDevice(
  data: PositionedValue,
  target: CompileTarget,
  all: ReadonlySet<string>,
  budget: CompileBudget,
): Result<boolean> {
  const device = { name: target.device, labels: target.metadata?.labels };
  let isIncluded = false;
  for (const item of itemsOf(data)) {
    const read = targetOf(item);
    if (read.kind === "error") return read;
    const { name, position } = read.value;
    if (!isSelector(name) || /(?:^|,)[^=(,]*\*/u.test(name)) target.reads?.noteName();
    // Without an inventory, an instance's selector stands for devices of any name.
    const isKnown = isSelector(name) || all.has(name) || [...all].some(isSelector);
    const steps = isSelector(name) ? SELECTOR_STEPS * name.length : isKnown ? 0 : SUGGESTION_STEPS;
    if (!budget.work.trySpend(steps)) return overBudget(budget, position);
    if (!isKnown) return unknownTarget(read.value, all);
    isIncluded = name === device.name || selects(name, device) || isIncluded;
  }
  return ok(isIncluded);
}

function unknownTarget({ name, position }: Target, all: ReadonlySet<string>): Result<never> {
  const isExpression = /^(?:params|vars|labels)[.[]/u.test(name);
  const expected = isExpression ? `the expression in \${..}` : someOf(name, [...all].sort());
  return failure([problem("nested-target", `${name} is not a target of the instance`, position, expected)]);
}

function itemsOf(data: PositionedValue): readonly PositionedValue[] {
  return (data.kind === "sequence" ? data.items : [data]).flatMap((item): readonly PositionedValue[] =>
    item.kind === "scalar" && typeof item.value === "string"
      ? namesIn(item.value).map((value) => ({ ...item, value }))
      : [item],
  );
}

function targetOf(item: PositionedValue): Result<Target> {
  const { position } = item;
  if (item.kind !== "scalar" || typeof item.value !== "string" || item.value === "")
    return failure([problem("nested-target", "invalid target", position, "a device name or a selector, as a string")]);
  const parsed = isSelector(item.value) ? parseSelector(item.value) : undefined;
  if (parsed?.kind !== "error") return ok({ name: item.value, position });
  return failure(parsed.diagnostics.map((each) => ({ ...each, places: [{ kind: "source", position }] })));
}
