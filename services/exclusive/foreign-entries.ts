/** The entries of an exclusive list, and the nodes of an exclusive subtree, that the service neither owns nor depends on. */
import { type ExclusiveList, entryIn, foreignEntries } from "../../model/exclusive-list.ts";
import { isConfigured } from "../../model/item.ts";
import { isWithin, parentPathText, pathsAndAncestors } from "../../model/path.ts";
import { parseCanonicalPath } from "../../model/values/canonical-value.ts";
import type { ServiceLink } from "../desired-state.ts";
import type { DeviceDraft } from "../ownership/draft/device-draft.ts";

export function exclusiveListOf(draft: DeviceDraft, { service, path, exclusive }: ServiceLink): ExclusiveList {
  const used = draft.linksInEntries(path).filter((link) => link.service === service);
  const allowed = new Set(used.flatMap((link) => entryIn(path, link.path) ?? []));
  return { path, allowed: [...allowed].sort(), ...exclusive };
}

/** Sorted paths. Empty for a link that is not exclusive. */
export function foreignEntriesOf(draft: DeviceDraft, link: ServiceLink): readonly string[] {
  if (link.exclusive === undefined) return [];
  const items = draft.startingWith(`${link.path}[`).flatMap((path) => draft.item(path)?.item ?? []);
  const stated = draft.linksAtOrBelow(link.path).filter(({ service }) => service === link.service);
  return [
    ...foreignEntries(items, exclusiveListOf(draft, link)),
    ...foreignNodes(
      draft,
      link,
      stated.map(({ path }) => path),
    ),
  ];
}

/**
 * The highest nodes below the claim's path that lead to none of `stated`. Empty for a list, whose entries are not below it.
 * If a filter states only `term a`, that is `term b`, and also `term a/then/log`.
 */
export function foreignNodes(
  draft: DeviceDraft,
  claim: Pick<ServiceLink, "service" | "path">,
  stated: readonly string[],
): readonly string[] {
  const allowed = pathsAndAncestors(stated);
  const foreign = new Set(
    draft.below(claim.path).filter((path) => !allowed.has(path) && !isImplicit(draft, path, claim.service)),
  );
  return [...foreign].filter((path) => !isWithin(parentPathText(path), foreign));
}

/** No document needs to state an order, a default, or a CLI line that the device derives from one of the service's. */
function isImplicit(draft: DeviceDraft, path: string, service: string): boolean {
  const { item, setBy } = draft.item(path) ?? {};
  if (!isConfigured(item) || (setBy?.kind === "service" && setBy.service === service)) return true;
  if (item?.kind !== "leaf" || item.value.kind !== "plain") return false;
  const parsed = parseCanonicalPath(draft.schema, path);
  const leaf = parsed.kind === "ok" ? parsed.value.schema : undefined;
  return leaf?.kind === "leaf" && leaf.defaultText === item.value.text;
}

/** What a link requires at present: an exclusive one requires the absence of each foreign entry. */
export function requirementsOf(draft: DeviceDraft, link: ServiceLink): readonly ServiceLink[] {
  return link.exclusive === undefined ? [link] : foreignEntriesOf(draft, link).map((path) => ({ ...link, path }));
}
