/** The entries of an exclusive list that its service neither owns nor depends on. */
import { type ExclusiveList, entryIn, foreignEntries } from "../../model/exclusive-list.ts";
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
  return foreignEntries(items, exclusiveListOf(draft, link));
}

/** What a link requires at present: an exclusive one requires the absence of each foreign entry. */
export function requirementsOf(draft: DeviceDraft, link: ServiceLink): readonly ServiceLink[] {
  return link.exclusive === undefined ? [link] : foreignEntriesOf(draft, link).map((path) => ({ ...link, path }));
}
