/**
 * Rules 4 and 5: what is deleted when services release items. An owned item is deleted only if no remaining service
 * owns or depends on it or a descendant, and no remaining leafref needs it. A kept item keeps its value, and a kept entry
 * its type; earlier values are not restored. Unowned items outside a removed entry are never deleted, except an entry that was only
 * state. The set of kept items is computed to a fixpoint first, because keeping one may keep its ancestors and leafref
 * targets. A filter in use is kept whole.
 */
import { grouped } from "../../../model/grouped.ts";
import { isAtOrBelow, isWithin, parentPathText } from "../../../model/path.ts";
import { itemValue, needsNode } from "./assert-yields.ts";
import type { ServiceLink } from "../../desired-state.ts";
import type { DeviceDraft } from "./device-draft.ts";
import type { Explanation, Keeper } from "../explanation.ts";
import { Referrers } from "../checks/referrers.ts";
import { removeStateEntries } from "./state-entries.ts";
import { removeItem } from "./delete-nodes.ts";
import { filterEntryOf, filterOf, useOf } from "./used-filters.ts";

type KeptReason = Extract<Explanation, { readonly kind: "kept" }>["reason"];

interface Stay {
  readonly reason: KeptReason;
  readonly keepers: readonly Keeper[];
  readonly referrers: readonly string[];
  /** The entry of its filter has the explanation. */
  readonly isPart?: boolean;
}

/** Releases links that were already taken out of the draft. Needs a draft in which everything new is asserted. */
export function release(draft: DeviceDraft, released: readonly ServiceLink[], explain: Explanation[]): void {
  if (released.length === 0) return;
  const referrers = new Referrers(draft);
  // The referrers of retained items must be known before any of them is deleted.
  for (const path of draft.retained()) referrers.of(path);
  const owned = strongest(
    released.filter((link) => needsNode(link) && link.relation === "owns" && draft.item(link.path) !== undefined),
  );
  const stays = decideStays(draft, owned, referrers);
  for (const link of owned.values()) {
    const stay = stays.get(link.path);
    if (stay !== undefined) keep(draft, link, stay, explain);
  }
  for (const link of owned.values()) {
    if (!stays.has(link.path) && draft.item(link.path) !== undefined) remove(draft, link, owned, referrers, explain);
  }
  releaseRetained(draft, released, referrers, explain);
  removeStateEntries(draft, [...owned.values()], referrers, explain);
}

/** Stands for a link that ends, so that the rules for releasing a node decide whether it can go. */
export function dropLink(draft: DeviceDraft, service: string, path: string): ServiceLink {
  const link = { service, device: draft.base.device, path, value: undefined, existedBefore: undefined, implied: false };
  return { ...link, relation: "owns", scope: "subtree", onRemove: "delete" };
}

/** One link per path. If several services release it at once, `keep` and the narrower scope win. */
function strongest(links: readonly ServiceLink[]): ReadonlyMap<string, ServiceLink> {
  const byPath = new Map<string, ServiceLink>();
  for (const link of links) {
    const other = byPath.get(link.path);
    if (other === undefined) byPath.set(link.path, link);
    else {
      byPath.set(link.path, {
        ...other,
        onRemove: other.onRemove === "keep" || link.onRemove === "keep" ? "keep" : "delete",
        scope: other.scope === "node" || link.scope === "node" ? "node" : "subtree",
        kept: other.kept ?? link.kept,
        existedBefore: other.existedBefore ?? link.existedBefore,
      });
    }
  }
  return byPath;
}

function decideStays(
  draft: DeviceDraft,
  owned: ReadonlyMap<string, ServiceLink>,
  referrers: Referrers,
): ReadonlyMap<string, Stay> {
  const stays = new Map<string, Stay>();
  const open: Candidate[] = [];
  for (const link of owned.values()) {
    const stay = ownReasonToStay(draft, link);
    if (stay === undefined) open.push(candidateOf(draft, link, referrers));
    else stays.set(link.path, stay);
  }
  const fate = fateOf(owned, stays);
  // Children come first, so that a chain of entries is decided in one pass.
  let undecided = open.sort((a, b) => b.link.path.length - a.link.path.length);
  const filters = grouped(owned.values(), ({ path }) => filterOf(draft.schema, path) ?? "");
  for (let before = -1; before !== stays.size;) {
    before = stays.size;
    for (const [filter, links] of filters)
      if (filter !== "") keepUsedFilter(draft, { filter, links }, stays, neededIn(fate, referrers));
    undecided = undecided.filter((each) => {
      if (stays.has(each.link.path)) return false;
      const stay = reasonToStay(each, fate, referrers);
      if (stay !== undefined) stays.set(each.link.path, stay);
      return stay === undefined;
    });
  }
  for (const link of owned.values()) {
    const stay = stays.get(link.path) ?? reasonToKeepType(draft, link, owned, stays);
    if (stay !== undefined) stays.set(link.path, stay);
  }
  return stays;
}

interface ReleasedFilter {
  readonly filter: string;
  readonly links: readonly ServiceLink[];
}

/** All released nodes stay if an outermost entry stays only for its users. An entry that is added to a filter is still deleted. */
function keepUsedFilter(
  draft: DeviceDraft,
  { filter, links }: ReleasedFilter,
  stays: Map<string, Stay>,
  needing: (path: string) => readonly string[],
): void {
  const staying = links.filter(({ path }) => stays.has(path) && filterEntryOf(draft.schema, path) === path);
  if (staying.length === 0) return;
  const released = new Set(links.map(({ path }) => path));
  const swept = new Set(links.filter(({ scope }) => scope === "subtree").map(({ path }) => path));
  const isGivenUp = (path: string): boolean =>
    released.has(path) || isWithin(path, swept) || draft.item(path)?.retained === true;
  const [use] = staying
    .filter(({ path }) => !hasOwner(draft, path) && contentsOf(draft, path).every(isGivenUp))
    .flatMap(({ path }) => useOf(draft, path, needing) ?? []);
  if (use === undefined) return;
  const reason = use.keepers.length > 0 ? "linked" : "referenced";
  for (const path of released)
    if (!stays.has(path)) stays.set(path, { ...use, reason, isPart: filterEntryOf(draft.schema, path) !== path });
  const unowned = draft.subtree(filter).filter((path) => !released.has(path) && !hasOwner(draft, path));
  for (const path of unowned) if (isWithin(path, swept) && draft.item(path)?.item.kind !== "order") draft.retain(path);
}

function hasOwner(draft: DeviceDraft, path: string): boolean {
  return draft.linksAt(path).some((link) => link.relation === "owns" && link.absent !== true);
}

/** The type that ends with its entry stays while the entry is retained. Without it, a MAC-VRF would be a default instance. */
function reasonToKeepType(
  draft: DeviceDraft,
  type: ServiceLink,
  owned: ReadonlyMap<string, ServiceLink>,
  stays: ReadonlyMap<string, Stay>,
): Stay | undefined {
  const path = entryOfType(draft, type.path);
  const entry = path === undefined ? undefined : owned.get(path);
  const stay = entry && stays.get(entry.path);
  if (entry === undefined || stay === undefined || !isRetained(entry, stay)) return undefined;
  const wasAdded = entry.existedBefore !== undefined && type.existedBefore === undefined;
  return wasAdded ? undefined : stay;
}

/** The list entry whose `type` or `config/type` is this identity. Undefined for any other item. */
function entryOfType(draft: DeviceDraft, path: string): string | undefined {
  const entry = /^(.*\])(?:\/config)?\/type$/su.exec(path)?.[1];
  const item = entry === undefined ? undefined : draft.item(path)?.item;
  return item?.kind === "leaf" && item.value.type === "identityref" ? entry : undefined;
}

/** An item that is deleted unless a kept item needs it. */
interface Candidate {
  readonly link: ServiceLink;
  readonly below: readonly string[];
  /** Those of it and its descendants that a leafref points at. */
  readonly targets: readonly string[];
}

interface Fate {
  readonly isDeleted: (path: string) => boolean;
  readonly stays: (path: string) => boolean;
}

/** The decision so far. A path is deleted through its own link, or with an entry that is deleted as a subtree. */
function fateOf(owned: ReadonlyMap<string, ServiceLink>, stays: ReadonlyMap<string, Stay>): Fate {
  const takers = new Map<string, readonly string[]>();
  const takersOf = (path: string): readonly string[] => {
    const known = takers.get(path);
    if (known !== undefined) return known;
    const found: string[] = [];
    for (let at = path; at !== "/"; at = parentPathText(at)) {
      const link = owned.get(at);
      if (link !== undefined && (at === path || link.scope === "subtree")) found.push(at);
    }
    takers.set(path, found);
    return found;
  };
  return {
    isDeleted: (path) => takersOf(path).some((each) => !stays.has(each)),
    stays: (path) => stays.has(path),
  };
}

function ownReasonToStay(draft: DeviceDraft, link: ServiceLink): Stay | undefined {
  const survivors = draft.linksAtOrBelow(link.path);
  if (survivors.length > 0) {
    const keepers = survivors.map((each) => ({ service: each.service, relation: each.relation, path: each.path }));
    return { reason: "linked", keepers, referrers: [] };
  }
  if (link.kept === true) return { reason: "released", keepers: [], referrers: [] };
  return link.onRemove === "keep" ? { reason: "on-remove-keep", keepers: [], referrers: [] } : undefined;
}

function candidateOf(draft: DeviceDraft, link: ServiceLink, referrers: Referrers): Candidate {
  const below = contentsOf(draft, link.path);
  const targets: string[] = [];
  for (const path of [link.path, ...below]) {
    const pointing = referrers.of(path);
    if (pointing.length > 0) targets.push(path);
    for (const each of pointing) draft.addToReadSet(each);
  }
  return { link, below, targets };
}

function reasonToStay({ link, below, targets }: Candidate, fate: Fate, referrers: Referrers): Stay | undefined {
  const staying = below.filter(fate.stays);
  if (staying.length > 0) return { reason: "holds-others", keepers: [], referrers: staying };
  const unowned = link.scope === "node" ? below.filter((path) => !fate.isDeleted(path)) : [];
  if (unowned.length > 0) return { reason: "holds-unowned", keepers: [], referrers: unowned };
  const referring = [...new Set(targets.flatMap(neededIn(fate, referrers)))].sort();
  return referring.length > 0 ? { reason: "referenced", keepers: [], referrers: referring } : undefined;
}

/** Gives the remaining leafrefs that need a node. An item that stays keeps its ancestors, even if these are not decided yet. */
function neededIn(fate: Fate, referrers: Referrers): (path: string) => readonly string[] {
  return (path) => referrers.needing(path, (each) => fate.stays(each) || !fate.isDeleted(each));
}

/** The descendants, without order items: those follow the entries that they order. */
function contentsOf(draft: DeviceDraft, path: string): readonly string[] {
  return draft.below(path).filter((each) => draft.item(each)?.item.kind !== "order");
}

/** With another owner the item is simply owned. Otherwise it is retained until nothing needs it, unless its owner asked to keep it. */
function isRetained(link: ServiceLink, stay: Stay): boolean {
  const isOwned = stay.keepers.some((each) => each.relation === "owns" && each.path === link.path);
  return !isOwned && link.onRemove !== "keep" && link.kept !== true;
}

function keep(draft: DeviceDraft, link: ServiceLink, stay: Stay, explain: Explanation[]): void {
  const present = draft.item(link.path);
  if (present === undefined) return;
  if (isRetained(link, stay)) draft.retain(link.path);
  if (stay.isPart === true) return;
  explain.push({
    kind: "kept",
    device: link.device,
    path: link.path,
    service: link.service,
    reason: stay.reason,
    keepers: stay.keepers,
    referrers: stay.referrers,
    value: itemValue(present.item),
    setBy: present.setBy,
  });
}

function remove(
  draft: DeviceDraft,
  link: ServiceLink,
  owned: ReadonlyMap<string, ServiceLink>,
  referrers: Referrers,
  explain: Explanation[],
): void {
  const { device, service } = link;
  const contents = contentsOf(draft, link.path);
  for (const reference of [link.path, ...contents].flatMap((path) => referrers.to(path))) draft.watch(reference);
  for (const path of contents) {
    const own = owned.get(path);
    explain.push(
      own === undefined
        ? { kind: "swept", device, path, service, with: link.path }
        : { kind: "removed", device, path, service: own.service, existedBefore: own.existedBefore },
    );
  }
  for (const path of draft.below(link.path)) draft.remove(path);
  removeItem(draft, link.path, { kind: "service", service });
  explain.push({ kind: "removed", device, path: link.path, service, existedBefore: link.existedBefore });
}

/**
 * Deletes a retained item once nothing needs it: no link to it or a descendant, no item in it, no leafref to it.
 * Retained items that this release does not affect are not changed.
 */
function releaseRetained(
  draft: DeviceDraft,
  released: readonly ServiceLink[],
  referrers: Referrers,
  explain: Explanation[],
): void {
  const releasedAtOrBelow = new Map<string, ServiceLink>();
  for (const link of released) {
    for (let at = link.path; at !== "/"; at = parentPathText(at))
      if (!releasedAtOrBelow.has(at)) releasedAtOrBelow.set(at, link);
  }
  const exists = (path: string): boolean => draft.item(path) !== undefined;
  const stillReferring = (path: string): readonly string[] =>
    referrers.of(path).filter((each) => exists(each) && !isAtOrBelow(each, path));
  const causeAt = (path: string): ServiceLink | undefined =>
    releasedAtOrBelow.get(path) ?? (stillReferring(path).length < referrers.of(path).length ? released[0] : undefined);
  const causeInFilter = (filter: string): ServiceLink | undefined => {
    const cause = draft.subtree(filter).map(causeAt).find(Boolean);
    return cause && !useOf(draft, filter, (path) => referrers.needing(path, exists)) ? cause : undefined;
  };
  for (let again = true; again;) {
    again = false;
    const retained = draft.retained();
    const filters = new Set(
      retained.flatMap((path) => (filterEntryOf(draft.schema, path) === path && filterOf(draft.schema, path)) || []),
    );
    const causes = new Map(Array.from(filters, (filter) => [filter, causeInFilter(filter)]));
    for (const path of retained) {
      if (!exists(path) || isTypeOfRetained(draft, path)) continue;
      const filter = filterOf(draft.schema, path) ?? "";
      const concerned = causes.has(filter) ? causes.get(filter) : causeAt(path);
      if (concerned === undefined) continue;
      for (const each of [path, ...stillReferring(path)]) draft.addToReadSet(each);
      if (referrers.needing(path, (each) => exists(each) && !isAtOrBelow(each, path)).length > 0) continue;
      const contents = contentsOf(draft, path);
      if (
        draft.linksAtOrBelow(path).length > 0 ||
        !contents.every((each) => isKeptOnlyBy(draft, referrers, each, path))
      )
        continue;
      for (const each of [...contents, path]) {
        for (const reference of referrers.to(each)) draft.watch(reference);
        removeItem(draft, each, { kind: "service", service: concerned.service });
        explain.push({
          kind: "removed",
          device: concerned.device,
          path: each,
          service: concerned.service,
          existedBefore: undefined,
        });
      }
      // A retained ancestor may have been kept only for this item.
      for (let at = path; at !== "/"; at = parentPathText(at))
        if (!releasedAtOrBelow.has(at)) releasedAtOrBelow.set(at, concerned);
      again = true;
    }
  }
}

/** It is deleted only together with its entry. */
function isTypeOfRetained(draft: DeviceDraft, path: string): boolean {
  const entry = entryOfType(draft, path);
  return entry !== undefined && draft.item(entry)?.retained === true;
}

/** The type of an entry is kept for it, and an OpenConfig key refers to a leaf inside it. Neither may keep the entry for ever. */
function isKeptOnlyBy(draft: DeviceDraft, referrers: Referrers, leaf: string, entry: string): boolean {
  if (draft.item(leaf)?.retained !== true) return false;
  const referring = referrers.of(leaf).filter((each) => draft.item(each) !== undefined);
  const isForEntry = referring.length > 0 || entryOfType(draft, leaf) === entry;
  return isForEntry && referring.every((each) => each === entry);
}
