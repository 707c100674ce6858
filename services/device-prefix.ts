/** Diagnostics that hold only for some devices. */
import type { Diagnostic } from "../model/diagnostic.ts";

/** A symbol, so that the second copy of the text reaches no plan, reply or workflow history. */
const WITHOUT_DEVICES = Symbol("message without devices");

type DeviceDiagnostic = Diagnostic & { readonly [WITHOUT_DEVICES]?: string };

/** Opens the message with the names of the devices. */
export function onDevices<D extends Diagnostic>(names: string, diagnostic: D): D {
  return { ...diagnostic, message: `on ${names}: ${diagnostic.message}`, [WITHOUT_DEVICES]: diagnostic.message };
}

export function messageWithoutDevices(diagnostic: DeviceDiagnostic): string {
  return diagnostic[WITHOUT_DEVICES] ?? diagnostic.message;
}
