/** Lets the planner read a change through the device's model family. */
import type { DataTree } from "../../model/tree.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { managedRoots } from "../../plan/device/scope/managed-scope.ts";
import type { ReadChange } from "../../plan/section/effects.ts";
import { ConfigChange } from "../../resources/effects/config-change.ts";
import { findEffects } from "../../resources/effects/find-effects.ts";
import { managementObjects } from "../../resources/effects/management-objects.ts";
import { familyOf } from "../../resources/families.ts";

export function changeReader(profile: DeviceProfile | undefined): ReadChange {
  return (before, after) => {
    const family = familyOf(
      profile === undefined ? [...before.schema.roots.values()] : managedRoots(before.schema, profile),
    );
    if (family === undefined) return undefined;
    const change = new ConfigChange(family, before, after);
    return {
      effects: findEffects(change),
      managementPaths: (access, paths) => managementObjects(change, { ...access, paths }),
    };
  };
}

/** For commands that make no plan. */
export function effectMessages(
  profile: DeviceProfile | undefined,
  before: DataTree,
  after: DataTree,
): readonly string[] {
  return changeReader(profile)(before, after)?.effects.map(({ message }) => message) ?? [];
}
