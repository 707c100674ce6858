/** Finds the vendor documents for a resource on a device. Their content is opaque here. */
import { valueAt } from "../../codec/yaml/document-fields.ts";
import { type Result, type SourcePosition, allOk, failure, mapOk, ok } from "../../model/diagnostic.ts";
import type { ProviderConfig, ResourceRule } from "../documents/document-types.ts";
import type { PositionedScalar, PositionedValue } from "../../codec/yaml/positioned-value.ts";

interface DeviceChoice {
  readonly family: string;
  readonly providerConfigRef: string | undefined;
}

export function providerConfigNames({ providerConfigRef }: ResourceRule, device: DeviceChoice): readonly string[] {
  const own = ownReference(providerConfigRef, device);
  return [device.providerConfigRef ?? [], own === undefined ? [] : String(own.value)].flat();
}

function ownReference(written: PositionedValue | undefined, { family }: DeviceChoice): PositionedScalar | undefined {
  const own = written?.kind === "map" ? valueAt(written, [family]) : written;
  return own?.kind === "scalar" ? own : undefined;
}

/** Fields of the resource's document replace those of the device's. */
export function providerConfigFor(
  { providerConfigRef, position }: ResourceRule,
  device: DeviceChoice,
  configs: ReadonlyMap<string, ProviderConfig>,
): Result<unknown> {
  const find = (name: string, at: SourcePosition, label: string): Result<ProviderConfig> => {
    const config = configs.get(name);
    if (config?.family === device.family) return ok(config);
    const problem =
      config === undefined
        ? "does not exist"
        : `is for model family ${config.family}, but the device uses ${device.family}`;
    return failure([
      {
        code: "InvalidArgument",
        severity: "error",
        message: `${label} ${name} ${problem}`,
        places: [
          { kind: "source", position: at },
          { kind: "field", path: "providerConfigRef" },
        ],
        expected: `a providerConfig with family: ${device.family}; for mixed targets, providerConfigRef: { FAMILY: NAME }`,
      },
    ]);
  };
  const own = ownReference(providerConfigRef, device);
  const found = allOk([
    ...(device.providerConfigRef === undefined
      ? []
      : [find(device.providerConfigRef, position, "the device's providerConfig")]),
    ...(own === undefined ? [] : [find(String(own.value), own.position, "providerConfig")]),
  ]);
  return mapOk(found, (all) => Object.fromEntries(all.flatMap(({ spec }) => Object.entries(spec))));
}
