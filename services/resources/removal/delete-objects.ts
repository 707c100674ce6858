/**
 * `onRemove: delete-object`: an object that loses its last document is deleted whole, or else stays whole.
 * The default removal deletes only what the service created, but also leaves such an object while something refers to it.
 *
 * All such objects are first deleted in a trial. Those that other configuration needs stay, and so do the links of their
 * services, which may make further objects stay. For example, VRF acme and its unit irb.50 lose their documents, and a static
 * route of another service leaves through irb.50. The first trial keeps irb.50. The second finds that irb.50 needs acme.
 */
import { isWithin, parentPathText, pathsAndAncestors } from "../../../model/path.ts";
import { ConfigChange } from "../../../resources/effects/config-change.ts";
import type { ModelFamily } from "../../../resources/family.ts";
import type { BridgeIds } from "../../../resources/mapping/mapping.ts";
import { isLogical } from "../../../resources/objects/logical-objects.ts";
import { subtreeFinder } from "../../../resources/objects/object-subtrees.ts";
import type { ServiceLink } from "../../desired-state.ts";
import { DeviceDraft, linkText } from "../../ownership/draft/device-draft.ts";
import { keepNodes } from "../../ownership/draft/keep-nodes.ts";
import { dropLink, release } from "../../ownership/draft/release.ts";
import type { Explanation } from "../../ownership/explanation.ts";
import { objectKey } from "../predecessors.ts";
import { DeletionTrial, type WholeObject, treeOf } from "./deletion-trial.ts";
import type { LeavingObject } from "./leaving-objects.ts";
import { type DeviceAccess, managementPaths } from "./management-access.ts";

export interface Deletion {
  readonly family: ModelFamily;
  readonly bridgeIds: BridgeIds;
  readonly access: DeviceAccess | undefined;
  /** With or without `onRemove: delete-object`. */
  readonly leaving: readonly LeavingObject[];
  /** To release. They were already taken out of the draft. */
  readonly links: readonly ServiceLink[];
  /** The paths that `onRemove: keep` or `restore` protects. */
  readonly spared: ReadonlySet<string>;
}

export interface Candidate extends WholeObject {
  readonly service: string;
  /** `onRemove: delete-object`. */
  readonly isWhole: boolean;
  /** The ended links of its service that the object would need if it stayed. */
  readonly links: readonly ServiceLink[];
}

export function isDeletable(object: LeavingObject): boolean {
  const { change, origin } = object;
  return isLogical(object) && (change.resources.deletesObjects || (change.keepsExisting && origin === "created"));
}

/** Releases the links, and deletes the objects. Gives those that stay, each with the reason. */
export function deleteObjects(
  draft: DeviceDraft,
  deletion: Deletion,
  explain: Explanation[],
): ReadonlyMap<Candidate, string> {
  const { family, bridgeIds, access, links } = deletion;
  const before = treeOf(new DeviceDraft(draft.base, draft.schema));
  const config = new ConfigChange(family, before, before, bridgeIds);
  const candidates = candidatesOf(draft, config, deletion);
  const setting = { family, bridgeIds, access, before, leaving: new Set(deletion.leaving.map(objectKey)) };
  const owned = new Set(links.flatMap(({ relation, path }) => (relation === "owns" ? path : [])));
  const staying = protectedObjects(wholeOnes(candidates), managementPaths(config, access), deletion.spared);
  for (;;) {
    const held = [...staying.keys()].flatMap((each) => each.links);
    for (const link of held) draft.putLink(link);
    const going = candidates.filter((each) => !staying.has(each));
    const released = linksToRelease(draft, links, held, wholeOnes(going));
    const trial = going.length === 0 ? undefined : new DeletionTrial(draft, released, owned, setting);
    for (const object of going) {
      const need = object.isWhole ? trial?.needOf(object) : trial?.referrerOf(object);
      if (need !== undefined) staying.set(object, need);
    }
    if (going.some((each) => staying.has(each))) continue;
    release(draft, released, explain);
    for (const link of held) draft.removeLink(link);
    // One warning for each object replaces the explanations of its nodes.
    keepNodes(draft, held, [], "released");
    return staying;
  }
}

function wholeOnes(candidates: readonly Candidate[]): readonly Candidate[] {
  return candidates.filter(({ isWhole }) => isWhole);
}

function candidatesOf(draft: DeviceDraft, config: ConfigChange, { leaving, links }: Deletion): readonly Candidate[] {
  const subtreesOf = subtreeFinder(config.trees.before, config.side("before"));
  const ended = new Set(links.map(linkText));
  return leaving.filter(isDeletable).flatMap(({ change, ...object }): Candidate | [] => {
    const { service, resources } = change;
    const isWhole = resources.deletesObjects;
    if (!isLogical(object)) return [];
    const subtrees = new Set(subtreesOf(object));
    // After an edit, the nodes may be those of the next object, as when a Junos VLAN gets another ID.
    const isReused = draft
      .linksOf(service)
      .some(({ relation, path }) => relation === "owns" && isWithin(path, subtrees));
    if (subtrees.size === 0 || isReused) return [];
    const others = new Set(isWhole ? resources.before.filter(isLogical).flatMap(subtreesOf) : []);
    const isNeeded = (path: string): boolean => isWithin(path, subtrees) || (isWhole && !isWithin(path, others));
    const needed = change.before.filter((link) => ended.has(linkText(link)) && isNeeded(link.path));
    return { ...object, service, isWhole, subtrees, links: needed };
  });
}

function protectedObjects(
  candidates: readonly Candidate[],
  management: readonly string[],
  spared: ReadonlySet<string>,
): Map<Candidate, string> {
  const carriers = pathsAndAncestors(management);
  const holders = pathsAndAncestors([...spared]);
  const staying = new Map<Candidate, string>();
  for (const object of candidates) {
    const subtrees = [...object.subtrees];
    if (subtrees.some((path) => carriers.has(path))) staying.set(object, "Tenure's management access needs it");
    else if (subtrees.some((path) => holders.has(path))) staying.set(object, "another service keeps a part of it");
  }
  return staying;
}

/**
 * Within a deleted object, the nodes that a document stated or needed, and their ancestors, count as created by it.
 * So a plan warns only of the nodes that no document had.
 */
function linksToRelease(
  draft: DeviceDraft,
  ended: readonly ServiceLink[],
  held: readonly ServiceLink[],
  going: readonly Candidate[],
): readonly ServiceLink[] {
  const roots = new Set(going.flatMap(({ subtrees }) => [...subtrees]));
  const heldKeys = new Set(held.map(linkText));
  const asCreated = (link: ServiceLink): ServiceLink => ({
    ...link,
    relation: "owns",
    scope: "subtree",
    existedBefore: undefined,
    // A leaf with a `rest` is kept only for an interface that stays.
    onRemove: link.rest === undefined ? link.onRemove : "delete",
  });
  const links = ended
    .filter((link) => !heldKeys.has(linkText(link)))
    .map((link) => (isWithin(link.path, roots) ? asCreated(link) : link));
  const drops = going.flatMap(({ service, subtrees }) =>
    [...subtrees].flatMap((root) => outermostItems(draft, root)).map((path) => dropLink(draft, service, path)),
  );
  const holders = links.flatMap(({ service, path }) =>
    [...pathsAndAncestors([parentPathText(path)])]
      .filter((above) => isWithin(above, roots))
      .map((above) => dropLink(draft, service, above)),
  );
  // Parents come first, so that each node is deleted and explained once.
  return [...links, ...drops, ...holders].sort((a, b) => a.path.length - b.path.length);
}

/** A container without presence is no item. */
function outermostItems(draft: DeviceDraft, root: string): readonly string[] {
  const paths = new Set(draft.subtree(root).filter((path) => draft.item(path)?.item.kind !== "order"));
  return [...paths].filter((path) => !isWithin(parentPathText(path), paths));
}
