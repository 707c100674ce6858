/** Expands the targets of a document whose instance may be stored already. */
import { isSelector } from "../../model/device-selector.ts";
import { type Result, ok } from "../../model/diagnostic.ts";
import type { ServiceState } from "../desired-state.ts";
import type { InstanceDocument } from "../documents/document-types.ts";
import { resolveTargets } from "../documents/targets.ts";
import type { PresentInputs } from "./outdated.ts";
import { presentTargets } from "./stored-text.ts";

/** A refresh covers the imported devices that the targets mean now. There may be none. */
export function refreshedTargets(
  instance: InstanceDocument,
  { inventory, isImported }: PresentInputs,
): Result<InstanceDocument> {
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
  const matched = new Set(recorded.flatMap((target) => inventory.resolve(target, stored.targets)).map(({ id }) => id));
  if (!stored.targets.every((id) => matched.has(id))) return resolved;
  const targets = instance.targets.filter(
    ({ name }) => !isSelector(name) || !recorded.includes(name) || inventory.resolve(name, []).length > 0,
  );
  return resolveTargets({ ...instance, targets }, inventory.devices);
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
