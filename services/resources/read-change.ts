/** Lets the planner read a change through the device's model family. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import type { DataTree } from "../../model/tree.ts";
import { NetworkChange } from "../../plan/cli/roles/network-change.ts";
import { uncomputedEffects } from "../../plan/cli/roles/uncomputed-effects.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import type { WriteSequence } from "../../plan/device/write-sequence.ts";
import { withoutHarmless } from "../../plan/documents/plan-document.ts";
import { type ChangeEffect, type ChangeMeaning, sectionEffects } from "../../plan/section/effects.ts";
import { ConfigChange } from "../../resources/effects/config-change.ts";
import { distinctEffects } from "../../resources/effects/distinct-effects.ts";
import { type Effect, findEffects } from "../../resources/effects/find-effects.ts";
import { managementObjects } from "../../resources/effects/management-objects.ts";
import { missingActionPaths } from "../../resources/effects/missing-actions.ts";
import { filterChanges } from "../filters/filter-changes.ts";
import { comparedPaths, filterEffects, rewriteGaps } from "../filters/filter-effects.ts";
import { besideLineEffects, lineEffects } from "../references/line-effects.ts";
import { type ReferenceContext, objectDependencies, withReferenceEffects } from "../references/reference-effects.ts";
import { familyFor } from "./device-family.ts";
import { outageEffects } from "./outage-effects.ts";
import { leftoverUserEffects } from "./running-parts.ts";
import { uncomputedModelEffects } from "./uncomputed-effects.ts";

type ReadEffects = (
  before: DataTree,
  after: DataTree,
) => Omit<ChangeMeaning, "effects"> & { readonly effects: readonly (Effect & ChangeEffect)[] };

export function changeReader(
  profile: DeviceProfile | undefined,
  ownersIn?: ReferenceContext["ownersIn"],
  sequence?: WriteSequence,
): ReadEffects {
  return (before, after) => {
    const family = familyFor(before.schema, profile);
    const change = family && new ConfigChange(family, before, after);
    const softReferences = profile?.quirks.softReferences;
    const roles = dialectOf(before.schema) && profile?.roles;
    const context = { trees: { before, after }, change, softReferences, roles, ownersIn };
    const ofLines = roles ? lineEffects(new NetworkChange(roles, before, after)) : [];
    const filters = filterChanges(profile, before, after, change);
    const ofKinds = change ? [...findEffects(change), ...leftoverUserEffects(change)] : [];
    // The lines of a CLI device have their own order and their own management guard.
    const guarded = dialectOf(before.schema) ? undefined : change;
    const ofObjects = distinctEffects([
      ...withReferenceEffects(roles ? besideLineEffects(ofKinds, ofLines) : ofKinds, ofLines, context),
      ...outageEffects(before, after, roles?.shutdown !== undefined),
    ]);
    const uncomputed: ChangeMeaning["uncomputed"] = (operations) => {
      const compared = comparedPaths(filters);
      if (!dialectOf(before.schema))
        return uncomputedModelEffects(change, [...ofObjects, { paths: compared }], operations);
      const known = sectionEffects({ effects: ofObjects }, operations);
      return profile === undefined ? [] : uncomputedEffects(profile, before, after, { known, compared });
    };
    const gaps = guarded && sequence !== undefined ? rewriteGaps(filters) : [];
    return {
      effects: [...ofObjects, ...filterEffects(filters), ...gaps],
      filters,
      uncomputed,
      dependencies: () => (guarded ? objectDependencies(guarded) : []),
      managementPaths: (access, paths, isTouched) =>
        guarded ? managementObjects(guarded, { ...access, paths, isTouched }) : [],
    };
  };
}

/** For commands that make no plan. */
export function effectMessages(
  profile: DeviceProfile | undefined,
  before: DataTree,
  after: DataTree,
): readonly string[] {
  return withoutHarmless(changeReader(profile)(before, after).effects).map(({ message }) => message);
}

/** The paths of the filter entries that a change leaves without a final action. */
export function pathsWithoutAction(
  profile: DeviceProfile | undefined,
  before: DataTree,
  after: DataTree,
): readonly string[] {
  const family = familyFor(before.schema, profile);
  return family === undefined ? [] : missingActionPaths(new ConfigChange(family, before, after));
}
