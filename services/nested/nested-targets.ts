/** The `targets` of a nested definition: a subset of the instance's. */
import type { PositionedValue } from "../../codec/yaml/positioned-value.ts";
import { isSelector, parseSelector, selects } from "../../model/device-selector.ts";
import { type Result, allOk, failure, mapOk, ok, sourceError } from "../../model/diagnostic.ts";
import type { CompileTarget } from "../compile/yield.ts";
import { someOf } from "../documents/find-definition.ts";
import { type Target, splitSelectors } from "../documents/targets.ts";

const problem = sourceError<"nested-target">;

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
): Result<boolean> {
  const device = { name: target.device, labels: target.metadata?.labels };
  const matches = itemsOf(data).map((item): Result<boolean> => {
    const read = targetOf(item);
    if (read.kind === "error") return read;
    const { name, position } = read.value;
    if (!isSelector(name) || /(?:^|,)[^=(,]*\*/u.test(name)) target.reads?.noteName();
    // Without an inventory, an instance's selector stands for devices of any name.
    if (isSelector(name) || all.has(name) || [...all].some(isSelector))
      return ok(name === device.name || selects(name, device));
    const message = `${name} is not a target of the instance`;
    const isExpression = /^(?:params|vars|labels)[.[]/u.test(name);
    const expected = isExpression ? `the expression in \${..}` : someOf(name, [...all].sort());
    return failure([problem("nested-target", message, position, expected)]);
  });
  return mapOk(allOk(matches), (each) => each.includes(true));
}

function itemsOf(data: PositionedValue): readonly PositionedValue[] {
  return data.kind === "sequence" ? data.items : [data];
}

function targetOf(item: PositionedValue): Result<Target> {
  const { position } = item;
  if (item.kind !== "scalar" || typeof item.value !== "string" || item.value === "")
    return failure([problem("nested-target", "invalid target", position, "a device name or a selector, as a string")]);
  const parsed = isSelector(item.value) ? parseSelector(item.value) : undefined;
  if (parsed?.kind !== "error") return ok({ name: item.value, position });
  return failure(parsed.diagnostics.map((each) => ({ ...each, places: [{ kind: "source", position }] })));
}
