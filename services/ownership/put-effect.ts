/** Narrows the puts of a submission to their effect, so that what is unchanged adds nothing to a plan. */
import type { Yield } from "../compile/yield.ts";
import type { DesiredState, DeviceId } from "../desired-state.ts";
import type { DeviceDraft } from "./draft/device-draft.ts";
import { placedLists } from "./draft/placement.ts";
import { type InstanceContent, instancesEqual } from "./instance-differences.ts";

/** By service, the devices on which it is put again even if desired state stays the same. */
export type Repairs = ReadonlyMap<string, ReadonlySet<DeviceId>>;

interface Put extends Omit<InstanceContent, "targets"> {
  readonly name: string;
  readonly yields: ReadonlyMap<DeviceId, readonly Yield[]>;
}

interface DraftEffect {
  readonly items: ReadonlySet<string>;
  /** The services whose links change. */
  readonly relinked: ReadonlySet<string>;
}

/**
 * `drafts` hold the result of the submission. A put keeps its yields only on the devices where it changes or repairs
 * something. One that has no such device and equals the stored instance is left out.
 */
export function effectivePuts<T extends Put>(
  state: DesiredState,
  drafts: ReadonlyMap<DeviceId, DeviceDraft>,
  puts: readonly T[],
  repairs: Repairs,
): readonly T[] {
  const effects = new Map([...drafts].map(([id, draft]) => [id, effectOf(draft)]));
  const hasEffect = ({ name, yields }: Put, device: DeviceId): boolean => {
    const effect = effects.get(device);
    if (effect === undefined || effect.relinked.has(name) || repairs.get(name)?.has(device) === true) return true;
    return effect.items.size > 0 && assertedPaths(yields.get(device) ?? []).some((path) => effect.items.has(path));
  };
  return puts.flatMap((put): readonly T[] => {
    const targets = [...put.yields.keys()];
    const affected = new Set(targets.filter((id) => hasEffect(put, id)));
    const stored = state.services.get(put.name);
    if (affected.size === 0 && stored?.status.kind === "consistent" && instancesEqual(stored, { ...put, targets }))
      return [];
    return [{ ...put, yields: new Map([...put.yields].map(([id, all]) => [id, affected.has(id) ? all : []])) }];
  });
}

function effectOf(draft: DeviceDraft): DraftEffect {
  const { putLinks, removeLinks } = draft.writes();
  return {
    items: new Set(draft.touched()),
    relinked: new Set([...putLinks, ...removeLinks].map(({ service }) => service)),
  };
}

/** The paths that these yields state, whether or not their values change. */
export function assertedPaths(yields: readonly Yield[]): readonly string[] {
  return [...placedLists(yields), ...yields.filter(({ relation }) => relation === "owns").map(({ text }) => text)];
}
