/** What a change to a device does to its access lists and routing policies. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import type { DataTree } from "../../model/tree.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { cliFilterChanges } from "../../plan/filters/cli/cli-changes.ts";
import { platformOf } from "../../plan/filters/cli/platforms.ts";
import { unknownDifference } from "../../plan/filters/difference.ts";
import type { FilterChange, FilterChanges } from "../../plan/filters/filter-change.ts";
import { ConfigChange } from "../../resources/effects/config-change.ts";
import { changesUses } from "../../resources/effects/filter-uses.ts";
import { FILTER_KINDS } from "../../resources/effects/find-effects.ts";
import { familyFor } from "../resources/device-family.ts";
import { aclKindChanges } from "./acl-kind.ts";
import { FilterObjects } from "./kind-objects.ts";
import { policyKindChanges } from "./policy-kinds.ts";

/** `known` is the same change, if the caller has read it already. */
export function filterChanges(
  profile: DeviceProfile | undefined,
  before: DataTree,
  after: DataTree,
  known?: ConfigChange,
): FilterChanges {
  const family = known?.family ?? familyFor(before.schema, profile);
  const dialect = dialectOf(before.schema);
  if (dialect !== undefined) return cliFilterChanges(platformOf(family), dialect, { before, after });
  const change = known ?? (family && new ConfigChange(family, before, after));
  return change !== undefined && touchesFilters(change) ? kindChanges(change) : { filters: [], routing: [] };
}

/** Whether `routing` has every session whose filters differ, also through a peer group. */
export function comparesBindings(profile: DeviceProfile | undefined, { schema }: DataTree): boolean {
  return dialectOf(schema) !== undefined && platformOf(familyFor(schema, profile)) !== "other";
}

function touchesFilters(change: ConfigChange): boolean {
  const isRead = [...FILTER_KINDS, "BGPPeer" as const].some((kind) => change.touched(kind).differences.length > 0);
  return isRead || FILTER_KINDS.some((kind) => changesUses(change, kind));
}

function kindChanges(change: ConfigChange): FilterChanges {
  const objects = new FilterObjects(change);
  const { filters, ...others } = policyKindChanges(change, objects);
  const unread = FILTER_KINDS.flatMap((kind): FilterChange | [] => {
    const { hasFailed, differences: paths } = change.of(kind);
    const difference = unknownDifference([`the objects of kind ${kind}, which could not be read`]);
    return hasFailed && paths.length > 0 ? { ...difference, kind: "kind", name: kind, usedBy: [], paths } : [];
  });
  return { filters: [...aclKindChanges(change, objects), ...filters, ...unread], ...others };
}
