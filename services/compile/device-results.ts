import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";
import { namesText } from "../../plan/text/value-text.ts";
import type { DeviceId } from "../desired-state.ts";

export interface DeviceResult<T> {
  readonly id: DeviceId;
  readonly device: string;
  readonly result: Result<T>;
}

const MAX_SHOWN = 3;

/** The values by device, or the errors. An error that several devices share is reported once, with their names. */
export function byDevice<T>(results: readonly DeviceResult<T>[]): Result<ReadonlyMap<DeviceId, T>> {
  const values = new Map<DeviceId, T>();
  const errors = new Map<string, { readonly diagnostic: Diagnostic; readonly devices: string[] }>();
  for (const { id, device, result } of results) {
    if (result.kind === "ok") values.set(id, result.value);
    for (const diagnostic of result.kind === "ok" ? [] : result.diagnostics) {
      const key = JSON.stringify([diagnostic.code, diagnostic.message, diagnostic.places]);
      const known = errors.get(key);
      if (known === undefined) errors.set(key, { diagnostic, devices: [device] });
      else if (known.devices.at(-1) !== device) known.devices.push(device);
    }
  }
  if (errors.size === 0) return ok(values);
  return failure(
    [...errors.values()].map(({ diagnostic, devices }) => ({
      ...diagnostic,
      message: `on ${namesOf(devices)}: ${diagnostic.message}`,
    })),
  );
}

export function namesOf(names: readonly string[]): string {
  return namesText(names, MAX_SHOWN);
}
