/**
 * Marks the nodes that take the place of older configuration in an object that would not work without them. For example,
 * an existing route gets another next hop. The removal of the service leaves the route, and so must leave that next hop.
 */
import { isWithin, pathsAndAncestors } from "../../../model/path.ts";
import { KINDS } from "../../../resources/families.ts";
import { PEER_KINDS } from "../../../resources/kinds/bgp.ts";
import { type ServiceLink, earlierValueOf } from "../../desired-state.ts";
import type { DeviceDraft } from "../../ownership/draft/device-draft.ts";
import { isCreation } from "../leaving-nodes.ts";
import type { ResourceEdit } from "../resource-edit.ts";

/** Besides filters. Without a setting such as a policy or a password, these are broken or open. */
const INDIVISIBLE_KINDS: ReadonlySet<string> = new Set([...PEER_KINDS, "BGPGroup", "StaticRoute", "User"]);
const DESCRIPTION = /[/:]description(?:\/[^/]+)?$/u;

/** Needs a draft with the changes applied. */
export function markReplacingNodes(draft: DeviceDraft, edits: readonly ResourceEdit[]): void {
  let lost: readonly string[] | undefined;
  for (const { resource, before, yields, drops } of edits) {
    const { kind } = resource.rule;
    const isIndivisible = INDIVISIBLE_KINDS.has(kind) || KINDS.get(kind)?.isFilter === true;
    if (!isIndivisible || (before.spec ?? before.reason) === undefined) continue;
    const owned = yields.filter(({ relation }) => relation === "owns");
    const whole = new Set([...drops, ...owned.flatMap(({ text, absent, scope }) => (absent || scope ? text : []))]);
    const hasLost = (lost ??= lostNodes(draft)).some((path) => isWithin(path, whole));
    const isReplacing = (link: ServiceLink): boolean =>
      isCreation(link) ? hasLost && draft.isNew(link.path) : earlierValueOf(link) !== undefined;
    for (const path of pathsAndAncestors(owned.map(({ text }) => text).filter((text) => !DESCRIPTION.test(text))))
      for (const link of draft.linksAt(path))
        if (link.service === resource.service && isReplacing(link)) draft.putLink({ ...link, replaces: true });
  }
}

/** The deleted nodes that no service had added. */
function lostNodes(draft: DeviceDraft): readonly string[] {
  return draft.touched().filter((path) => {
    const stored = draft.base.items.get(path);
    if (stored === undefined || stored.retained || stored.item.kind === "order" || draft.item(path)) return false;
    return !draft.ownersBefore(path).some((link) => isCreation(link) && link.replaces !== true);
  });
}
