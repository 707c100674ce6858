/** Whether a source is behind a change of a device's labels, variables or services. */
import { parseSelector } from "../../../model/device-selector.ts";
import type { Binding, MetadataNames } from "./source-files.ts";

export function isFromSource({ owned, dropped }: Binding, kind: keyof MetadataNames, name: string): boolean {
  return owned[kind].includes(name) || dropped[kind].includes(name);
}

/** The label keys that a service's targets test. */
export function selectedLabels(targets: readonly string[]): readonly string[] {
  const terms = targets.map(parseSelector).flatMap((parsed) => (parsed.kind === "ok" ? parsed.value : []));
  return terms.flatMap(({ label }) => label ?? []);
}

/** Whether the source can have made these targets match the device, or no longer match it. */
export function decidesTargets(binding: Binding, targets: readonly string[], isCovered: boolean): boolean {
  return (
    (!isCovered && binding.isAdded === true) ||
    selectedLabels(targets).some((key) => isFromSource(binding, "labels", key))
  );
}
