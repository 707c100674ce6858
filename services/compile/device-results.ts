import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";
import { namesText } from "../../plan/text/value-text.ts";
import type { DeviceId } from "../desired-state.ts";
import { onDevices } from "../device-prefix.ts";

export interface DeviceResult<T> {
  readonly id: DeviceId;
  readonly device: string;
  readonly result: Result<T>;
}

const MAX_SHOWN = 3;

/** The values by device, or the errors. An error that several devices share is reported once, with their names. */
export function byDevice<T>(results: readonly DeviceResult<T>[]): Result<ReadonlyMap<DeviceId, T>> {
  const errors = mergedDiagnostics(
    results.map(({ device, result }) => [device, result.kind === "ok" ? [] : result.diagnostics]),
  );
  if (errors.length > 0) return failure(errors);
  return ok(new Map(results.flatMap(({ id, result }) => (result.kind === "ok" ? [[id, result.value]] : []))));
}

/** Takes diagnostics by device name. */
export function mergedDiagnostics(all: readonly (readonly [string, readonly Diagnostic[]])[]): readonly Diagnostic[] {
  const distinct = new Map<string, { readonly diagnostic: Diagnostic; readonly devices: string[] }>();
  for (const [device, diagnostics] of all)
    for (const diagnostic of diagnostics) {
      const key = JSON.stringify([diagnostic.code, diagnostic.message, diagnostic.places]);
      const known = distinct.get(key);
      if (known === undefined) distinct.set(key, { diagnostic, devices: [device] });
      else if (known.devices.at(-1) !== device) known.devices.push(device);
    }
  return [...distinct.values()].map(({ diagnostic, devices }) => onDevices(namesOf(devices), diagnostic));
}

export function namesOf(names: readonly string[]): string {
  return namesText(names, MAX_SHOWN);
}
