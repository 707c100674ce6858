/** Otherwise whoever can edit NetBox could widen their own role, or lower the approval that a device needs. */
import type { SourceNote } from "../../../contract/api/sources/views.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { Labels } from "../../../model/device-metadata.ts";

/** A change of a protected label that waits for an admin's confirmation. */
export interface HeldLabel {
  readonly device: string;
  readonly key: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
  /** What selects by the label. */
  readonly user: string;
}

/** `given` with the present values of the protected labels. `owned` has the keys that the source set. */
export function holdLabels(
  protectedLabels: ReadonlyMap<string, string>,
  given: Labels,
  record: DeviceRecord,
  owned: readonly string[],
): { readonly labels: Labels; readonly held: readonly HeldLabel[] } {
  const [labels, present] = [new Map(Object.entries(given)), new Map(Object.entries(record.labels ?? {}))];
  const held: HeldLabel[] = [];
  for (const [key, user] of protectedLabels) {
    const [before, after] = [present.get(key), labels.get(key)];
    const isSetInTenure = before !== undefined && !owned.includes(key);
    if (isSetInTenure || before === after) continue;
    held.push({ device: record.name, key, before, after, user });
    if (before === undefined) labels.delete(key);
    else labels.set(key, before);
  }
  return { labels: Object.fromEntries(labels), held };
}

export function heldNotes(source: string, held: readonly HeldLabel[], code: string): readonly SourceNote[] {
  const shown = (value: string | undefined): string => (value === undefined ? "(none)" : JSON.stringify(value));
  return held.map(({ device, key, before, after, user }) => ({
    device,
    kind: "conflict",
    message: `label ${key} ${shown(before)} -> ${shown(after)} is held, because ${user} uses it. To accept all held labels, an admin runs: tenure source sync ${source} --confirm ${code}`,
  }));
}
