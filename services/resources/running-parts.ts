/** The parts of deleted objects in a running configuration. `object-parts.ts` finds those in desired state. */
import { itemsOf } from "../../codec/items.ts";
import { foreignEntries } from "../../model/exclusive-list.ts";
import { type DataTree, findNode } from "../../model/tree.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { pathWords } from "../../plan/review/path-words.ts";
import type { ConfigChange } from "../../resources/effects/config-change.ts";
import type { Effect } from "../../resources/effects/find-effects.ts";
import { removalWhileUsed } from "../../resources/effects/statements.ts";
import { labelOf } from "../../resources/effects/wording.ts";
import { capabilitiesOf } from "../../resources/families.ts";
import { ConfigNode } from "../../resources/mapping/config-node.ts";
import { newMapping } from "../../resources/mapping/mapping.ts";
import { locate } from "../../resources/mapping/native-subtrees.ts";
import { treeView } from "../../resources/mapping/tree-view.ts";
import { listed } from "../../resources/spec-differences.ts";
import type { DeviceWish } from "../ownership/device-wish.ts";
import { familyFor } from "./device-family.ts";

/** Also deletes the parts of the objects that exclusive resources delete, unless desired state keeps them. */
export function withRunningParts(
  wish: DeviceWish,
  { running, desired }: Readonly<Record<"running" | "desired", DataTree>>,
  profile: DeviceProfile,
): DeviceWish {
  const lists = wish.only?.filter(({ path }) => wish.withParts?.includes(path)) ?? [];
  const family = lists.length === 0 ? undefined : familyFor(running.schema, profile);
  if (family === undefined) return wish;
  const root = new ConfigNode(newMapping({ schema: running.schema, desired: treeView(running) }, true));
  const items = itemsOf(running);
  const entries = lists
    .flatMap((list) => foreignEntries(items, list))
    .flatMap((path) => locate(root, path, "").node ?? []);
  const parts = [...capabilitiesOf(family).values()]
    .flatMap((capability) => entries.flatMap((entry) => capability.partsOf?.(entry, root) ?? []))
    .filter(({ path }) => findNode(desired, path) === undefined);
  return { ...wish, remove: [...new Set([...wish.remove, ...parts.map(({ text }) => text)])] };
}

/** A later user of the same name would get the SSH key or the groups that a deleted one leaves behind. */
export function leftoverUserEffects(change: ConfigChange): readonly Effect[] {
  const { before, after } = change.touched("User");
  const deleted = [...before].flatMap(([key, user]) => (after.has(key) ? [] : user));
  return deleted.flatMap((user): Effect | [] => {
    const parts = user.entries.flatMap((entry) => change.family.kinds.User?.partsOf?.(entry, change.roots.after) ?? []);
    if (parts.length === 0) return [];
    const users = parts.map(({ text }) => pathWords(text));
    const statement = removalWhileUsed(labelOf("User", user), users, listed(users));
    return { kind: "User", ...statement, paths: user.paths.slice(0, 1), isBrokenReference: true };
  });
}
