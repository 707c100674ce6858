/** Expands the targets of a document whose instance may be stored already. */
import { isSelector } from "../../model/device-selector.ts";
import { type Result, failure, ok } from "../../model/diagnostic.ts";
import type { ServiceState } from "../desired-state.ts";
import type { InstanceDocument } from "../documents/document-types.ts";
import { resolveTargets } from "../documents/targets.ts";
import type { PresentInputs } from "./outdated.ts";
import { presentTargets } from "./stored-text.ts";

/** A refresh covers the imported devices that the targets mean now. It refuses the same empty selectors as a put. */
export function refreshedTargets(
  instance: InstanceDocument,
  stored: ServiceState | undefined,
  present: PresentInputs,
): Result<InstanceDocument> {
  const { inventory, isImported } = present;
  const selectors = instance.targets.filter(({ name }) => isSelector(name));
  const submitted = submittedTargets({ ...instance, targets: selectors }, stored, present);
  if (submitted.kind === "error") {
    const remedy = emptiedSelectorRemedy(instance.name);
    return failure(submitted.diagnostics.map((each) => ({ ...each, remedy })));
  }
  const targets = instance.targets.flatMap(({ name: target, position }) =>
    inventory
      .resolve(target, [])
      .filter(({ id }) => isImported(id))
      .map(({ name }) => [name, { name, position }] as const),
  );
  return ok({ ...instance, targets: [...new Map(targets).values()] });
}

/** A selector that matches nothing is an error, unless the stored instance has it and would lose no device. */
export function submittedTargets(
  instance: InstanceDocument,
  stored: ServiceState | undefined,
  { inventory }: PresentInputs,
): Result<InstanceDocument> {
  const resolved = resolveTargets(instance, inventory.devices);
  if (resolved.kind === "ok" || stored?.details?.inputs === undefined) return resolved;
  const recorded = stored.details.inputs.targets;
  if (losesDevice(stored, recorded, inventory)) return resolved;
  const targets = instance.targets.filter(
    ({ name }) => !isSelector(name) || !recorded.includes(name) || inventory.resolve(name, []).length > 0,
  );
  return resolveTargets({ ...instance, targets }, inventory.devices);
}

/** The selectors for which a refresh of the service is refused. `written` are the targets of its document. */
export function emptiedSelectors(
  stored: ServiceState,
  written: readonly string[] | undefined,
  { inventory }: PresentInputs,
): readonly string[] {
  if (written === undefined) return [];
  const empty = written.filter((name) => isSelector(name) && inventory.resolve(name, []).length === 0);
  const isRefused =
    empty.length > 0 && (stored.details?.inputs === undefined || losesDevice(stored, written, inventory));
  return isRefused ? empty : [];
}

export function emptiedSelectorRemedy(service: string): string {
  return `correct the labels of its devices, or put it with other targets, or run: tenure service remove ${service}`;
}

function losesDevice(
  { targets }: ServiceState,
  written: readonly string[],
  inventory: PresentInputs["inventory"],
): boolean {
  const matched = new Set(written.flatMap((target) => inventory.resolve(target, targets)).map(({ id }) => id));
  return !targets.every((id) => matched.has(id));
}

/** The new name of a renamed device means the same as the recorded one, so it is no change. */
export function withRecordedTargets(
  instance: InstanceDocument,
  stored: ServiceState | undefined,
  { inventory }: PresentInputs,
): InstanceDocument {
  const recorded = stored?.details?.inputs?.targets;
  if (stored === undefined || recorded === undefined) return instance;
  const meant = new Set(presentTargets(recorded, stored, inventory));
  const isSame =
    meant.size === recorded.length &&
    meant.size === instance.targets.length &&
    instance.targets.every(({ name }) => meant.has(name));
  return isSame ? { ...instance, targets: recorded.map((name) => ({ name, position: instance.position })) } : instance;
}
