/** The `targets` of a document: device names and selectors. */
import { z } from "zod";
import { type PositionedValue, positionAt } from "../../codec/yaml/read-yaml.ts";
import { formatLabels } from "../../model/device-metadata.ts";
import {
  type SelectableDevice,
  checkSelectorCost,
  isSelector,
  parseSelector,
  selectDevices,
  namesIn,
} from "../../model/device-selector.ts";
import { type Diagnostic, type Result, type SourcePosition, failure, ok } from "../../model/diagnostic.ts";
import { SERVICE_LIMITS } from "../limits.ts";

export interface Target {
  /** A device name, or a selector until `resolveTargets` has expanded it. */
  readonly name: string;
  readonly position: SourcePosition;
}

const target = z
  .string()
  .min(1)
  .superRefine((text, context) => {
    const parsed = isSelector(text) ? parseSelector(text) : undefined;
    if (parsed?.kind !== "error") return;
    for (const { message, expected = "" } of parsed.diagnostics)
      context.addIssue({ code: "custom", message: `${message}; expected ${expected}` });
  });

const targetList = z
  .array(target)
  .min(1)
  .max(SERVICE_LIMITS.targets)
  .meta({ uniqueItems: true })
  .superRefine((targets, context) => {
    const seen = new Set<string>();
    for (const [index, each] of targets.entries()) {
      if (seen.has(each))
        context.addIssue({ code: "custom", path: [index], message: `target ${each} is listed twice` });
      seen.add(each);
    }
  });

const labels = z
  .record(z.string(), z.union([z.string(), z.bigint(), z.boolean()]))
  .refine((given) => Object.keys(given).length > 0, 'at least one label, or "*" for all devices')
  .meta({ minProperties: 1 });

export const selectorSchema = z.strictObject({ selector: z.union([target, labels]) });

export const targetsSchema = z
  .union(
    [targetList, selectorSchema],
    `a list of 1 to ${String(SERVICE_LIMITS.targets)} device names and selectors, or { selector: SELECTOR }`,
  )
  .describe("Device names and selectors such as role=leaf, or one selector as a string or a map of labels.");

/** Like `targets`, or one name or selector. */
export const devicesSchema = z.union(
  [target, targetList, selectorSchema],
  "a device name or selector, a list of them, or { selector: SELECTOR }",
);

export function deviceList(devices: z.output<typeof devicesSchema>): readonly string[] {
  if (typeof devices === "string") return namesIn(devices);
  if (Array.isArray(devices)) return devices.flatMap(namesIn);
  return namesIn(typeof devices.selector === "string" ? devices.selector : formatLabels(devices.selector));
}

/** A list in one string becomes its names, so that a service follows a renamed device. */
export function readTargets(
  document: PositionedValue,
  targets: z.output<typeof targetsSchema>,
  field = "targets",
): readonly Target[] {
  const placed = (names: readonly string[], key: string | number): readonly Target[] =>
    names.map((name) => ({ name, position: positionAt(document, [field, key]) }));
  if (Array.isArray(targets)) return targets.flatMap((text, index) => placed(namesIn(text), index));
  return placed(deviceList(targets), "selector");
}

/** The document with each selector replaced by the devices that it matches, each device once. */
export function resolveTargets<T extends { readonly targets: readonly Target[] }>(
  document: T,
  devices: readonly SelectableDevice[],
): Result<T> {
  const cost = checkSelectorCost(
    document.targets.map(({ name }) => name),
    devices.length,
  );
  const places = document.targets.slice(0, 1).map(({ position }) => ({ kind: "source", position }) as const);
  if (cost.kind === "error") return failure(cost.diagnostics.map((each) => ({ ...each, places })));
  const targets = new Map<string, Target>();
  const errors = [...splitSelectors(document.targets)];
  for (const { name: text, position } of document.targets) {
    const selected = isSelector(text) ? selectDevices(text, devices) : ok([{ name: text }]);
    if (selected.kind === "ok") for (const { name } of selected.value) targets.set(name, { name, position });
    else for (const each of selected.diagnostics) errors.push({ ...each, places: [{ kind: "source", position }] });
  }
  return errors.length > 0 ? failure(errors) : ok({ ...document, targets: [...targets.values()] });
}

/** YAML reads `[role=leaf,site=ams]` as two targets, which would select more devices than one selector with both terms. */
export function splitSelectors(targets: readonly Target[]): readonly Diagnostic[] {
  return targets.flatMap(({ name, position }, index): readonly Diagnostic[] => {
    const next = targets[index + 1];
    const isAdjacent =
      next?.position.line === position.line && next.position.column === position.column + name.length + 1;
    if (!isAdjacent || !isSelector(name) || !isSelector(next.name)) return [];
    return [
      {
        code: "selector-syntax",
        severity: "error",
        message: `YAML splits ${name},${next.name} into two targets`,
        places: [{ kind: "source", position }],
        expected: "quotes around the selector to require both terms, or a space after the comma for either",
      },
    ];
  });
}
