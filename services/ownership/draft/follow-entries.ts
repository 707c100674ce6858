/**
 * A resource that needs a list to have any entry depends on one entry and its leafs, so that these outlast the list's
 * owner. When that entry changes or is deleted, the dependency moves to what the list has then.
 */
import { compareText } from "../../../model/compare-text.ts";
import { isAtOrBelow, parentPathText } from "../../../model/path.ts";
import { FAMILIES, capabilitiesOf } from "../../../resources/families.ts";
import type { DesiredState, ServiceLink } from "../../desired-state.ts";
import type { DeviceDraft } from "./device-draft.ts";
import { resourcesOn } from "../../instance-details.ts";

/** By the kind of the dependant. */
const PATTERNS = FAMILIES.flatMap((family) =>
  [...capabilitiesOf(family)].flatMap(([kind, { needsAnyEntry }]) =>
    needsAnyEntry === undefined ? [] : { kind, pattern: needsAnyEntry },
  ),
);

export function followEntries(draft: DeviceDraft, services: DesiredState["services"]): void {
  const dependencies = [...draft.links()].filter(
    ({ relation, value, absent }) => relation === "depends" && value === undefined && absent !== true,
  );
  for (const { kind, pattern } of dependencies.length === 0 ? [] : PATTERNS)
    for (const { service, path: entry } of dependencies.filter(({ path }) => pattern.test(path))) {
      const here = resourcesOn(services.get(service)?.details, draft.base.device);
      if (!here.some((each) => each.kind === kind)) continue;
      if (!draft.touched().some((path) => isAtOrBelow(path, entry))) continue;
      const links = dependencies.filter((link) => link.service === service && isAtOrBelow(link.path, entry));
      moveLinks(draft, entry, links);
    }
}

/** They stay, and are then not met, if the list is empty. */
function moveLinks(draft: DeviceDraft, entry: string, links: readonly ServiceLink[]): void {
  const [link] = links;
  const [first] = draft
    .startingWith(entry.slice(0, entry.lastIndexOf("[") + 1))
    .filter((path) => parentPathText(path) === parentPathText(entry))
    .sort((a, b) => a.length - b.length || compareText(a, b));
  const target = draft.item(entry) === undefined ? first : entry;
  if (link === undefined || target === undefined) return;
  for (const each of links) draft.removeLink(each);
  for (const path of draft.subtree(target)) draft.putLink({ ...link, path });
  draft.addToReadSet(entry);
  draft.relinked.add(link.service);
}
