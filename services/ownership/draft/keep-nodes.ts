/**
 * `service remove --keep` and `onRemove: keep`: the service's links end and its nodes stay. Afterwards the removal of another service deletes
 * none of these nodes, just as if the service still owned them.
 */
import { pathsAndAncestors } from "../../../model/path.ts";
import type { ServiceLink } from "../../desired-state.ts";
import type { Explanation, Keeper } from "../explanation.ts";
import { itemValue, needsNode } from "./assert-yields.ts";
import type { DeviceDraft } from "./device-draft.ts";

/** Takes links that were already taken out of the draft. */
export function keepNodes(
  draft: DeviceDraft,
  ended: readonly ServiceLink[],
  explain: Explanation[],
  reason: "released" | "on-remove-keep",
): void {
  const links = ended.filter((link) => needsNode(link) && draft.item(link.path) !== undefined);
  const owned = links.filter(({ relation }) => relation === "owns");
  // A retained node would be deleted by the next removal near it.
  for (const path of withAncestors(links)) {
    const present = draft.item(path);
    if (present?.retained === true) draft.put(present.item, present.setBy);
  }
  for (const path of withAncestors(owned)) {
    if (draft.item(path) !== undefined) draft.addToReadSet(path);
    for (const link of ownersOf(draft, path)) draft.putLink({ ...link, kept: true });
  }
  for (const { device, path, service } of owned) {
    const present = draft.item(path);
    const keepers = keepersOf(draft, path);
    explain.push({
      kind: "kept",
      device,
      path,
      service,
      reason: keepers.length > 0 ? "linked" : reason,
      keepers,
      referrers: [],
      value: present && itemValue(present.item),
      setBy: present?.setBy,
    });
  }
}

export function keepersOf(draft: DeviceDraft, path: string): readonly Keeper[] {
  return ownersOf(draft, path).map(({ service, relation }) => ({ service, relation, path }));
}

function ownersOf(draft: DeviceDraft, path: string): readonly ServiceLink[] {
  return draft.linksAt(path).filter((link) => link.relation === "owns" && needsNode(link));
}

export function withAncestors(links: readonly ServiceLink[]): ReadonlySet<string> {
  return pathsAndAncestors(links.map(({ path }) => path));
}
