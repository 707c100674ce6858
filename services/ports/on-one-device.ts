/**
 * Limits a compiled port edit to its device. A document that loses a port asks nothing new of its other devices, but a
 * second compilation can give other links there. The plan would then need those devices, and their operators.
 */
import type { DeviceId, ServiceState } from "../desired-state.ts";
import type { PutInstance } from "../ownership/change.ts";
import type { CompiledPut } from "../put/compile-changes.ts";

/** It also leaves out the waiting services that a put would complete in passing. */
export function onOneDevice(compiled: CompiledPut, device: DeviceId): CompiledPut {
  const retried = new Set(compiled.retried.map(({ name }) => name));
  const changes = compiled.changes
    .filter(({ name }) => !retried.has(name))
    .map((each) =>
      each.kind === "put" ? heldElsewhere(each, device, compiled.context.previous.get(each.name)) : each,
    );
  return { ...compiled, changes, retried: [] };
}

function heldElsewhere(put: PutInstance, device: DeviceId, previous: ServiceState | undefined): PutInstance {
  const others = [...put.yields.keys()].filter((id) => id !== device);
  if (others.length === 0) return put;
  const recorded = new Map(previous?.details?.resources?.map((each) => [each.device, each]));
  const resources = put.details?.resources?.map(
    (each) => (each.device !== device && recorded.get(each.device)) || each,
  );
  return {
    ...put,
    yields: new Map([...put.yields].map(([id, yields]) => [id, id === device ? yields : []])),
    edits: new Map([...(put.edits ?? [])].filter(([id]) => id === device)),
    waitingOn: new Set([...(put.waitingOn ?? []), ...others]),
    details: { ...put.details, ...(resources && { resources }) },
  };
}
