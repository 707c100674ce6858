/**
 * Compares what a service outputs on a device with what it output before. Only the difference was asked for. A repeated
 * output that desired state no longer has was overridden by a later decision, which stands until it is repaired.
 */
import { exclusionsEqual, widerExclusion } from "../../../model/exclusive-list.ts";
import { grouped } from "../../../model/grouped.ts";
import { formatInstancePath, isWithin, subtreeRoots } from "../../../model/path.ts";
import { sameText } from "../../../model/value.ts";
import { schemaAlong } from "../../../plan/schema-along.ts";
import type { Yield } from "../../compile/yield.ts";
import type { ServiceLink } from "../../desired-state.ts";
import { foreignEntriesOf } from "../../exclusive/foreign-entries.ts";
import { unmetRequirement } from "../../status.ts";
import { existsByItself } from "./assert-yields.ts";
import { type DeviceDraft, placementsEqual } from "./device-draft.ts";
import { entryPath, isBlockPlaced } from "./list-order.ts";
import { blocksOf, positionsOf } from "./placement.ts";

export interface Overridden {
  /** Paths of the outputs that are not in effect. */
  readonly outputs: ReadonlySet<string>;
  /** The subtrees that a repair would write or delete. */
  readonly roots: ReadonlySet<string>;
  /** Ids of the blocks of entries that were moved, and the paths of those entries and their lists. */
  readonly positions: ReadonlySet<string>;
}

export interface ComparedOutput {
  /** The owned outputs that are new or changed. */
  readonly requested: readonly Yield[];
  /** The lists in which a position is new or changed. */
  readonly lists: readonly string[];
  readonly overridden: Overridden;
}

export const NOTHING_OVERRIDDEN: Overridden = { outputs: new Set(), roots: new Set(), positions: new Set() };

/** Needs a draft without changes of configuration. `earlierLinks` stand for the earlier output. */
export function compareOutput(
  draft: DeviceDraft,
  yields: readonly Yield[],
  earlierLinks: readonly ServiceLink[],
): ComparedOutput {
  const owned = yields.filter(({ relation }) => relation === "owns");
  const earlier = earlierLinks.filter(({ relation }) => relation === "owns");
  const links = grouped(earlier, ({ path }) => path);
  const [outputs, roots] = [new Set<string>(), new Set<string>()];
  const deleted = new Set(earlier.flatMap(({ implied, path }) => (implied && !draft.item(path) ? path : [])));
  const changed: Yield[] = [];
  for (const each of owned) {
    const link = links.get(each.text)?.find((one) => isRepeated(each, one));
    if (link === undefined && !each.repeated) changed.push(each);
    const differing = link ? differences(draft, link) : each.repeated ? [each.text] : [];
    // An exclusive list still loses the entries that leave the document.
    if (differing.length > 0 && each.exclusive === undefined) outputs.add(each.text);
    for (const path of differing) roots.add(path);
    for (const path of differing.length > 0 && !each.absent ? missingEntries(draft, each) : []) deleted.add(path);
  }
  // The service need not own the entry in which it had a node.
  const lost = new Set(earlier.flatMap(({ absent, path }) => (absent || draft.item(path) ? [] : subtreeRoots(path))));
  for (const each of lost.size === 0 ? [] : changed)
    for (const path of missingEntries(draft, each)) if (path !== each.text && lost.has(path)) deleted.add(path);
  // Writing one node of a deleted entry would create a part of it.
  for (const { text, absent } of deleted.size === 0 ? [] : changed)
    if (absent !== true && isWithin(text, deleted)) outputs.add(text);
  const { lists, positions } = comparePositions(draft, yields, earlierLinks);
  return {
    requested: changed.filter(({ text, implied }) => implied !== true && !outputs.has(text)),
    lists,
    overridden: { outputs, roots: new Set([...roots, ...deleted]), positions },
  };
}

function isRepeated({ value, absent, exclusive }: Yield, link: ServiceLink): boolean {
  if (absent !== link.absent) return false;
  if (exclusive && link.exclusive) return exclusionsEqual(link.exclusive, widerExclusion(link.exclusive, exclusive));
  if (exclusive ?? link.exclusive) return false;
  return value === undefined || link.value === undefined ? value === link.value : sameText(value, link.value);
}

/** A default that is in effect meets the link, but writing it would still be a change. */
function differences(draft: DeviceDraft, link: ServiceLink): readonly string[] {
  if (link.exclusive !== undefined) return foreignEntriesOf(draft, link);
  const isMissing = link.absent !== true && draft.item(link.path) === undefined;
  return isMissing || unmetRequirement(draft, { ...link, insert: undefined }) ? [link.path] : [];
}

/** The list entries and presence containers along the path that do not exist. */
function missingEntries(draft: DeviceDraft, { path }: Yield): readonly string[] {
  return schemaAlong(draft.schema, path).flatMap((schema, index) => {
    const text = formatInstancePath(path.slice(0, index + 1));
    return existsByItself(schema) && draft.item(text) === undefined ? text : [];
  });
}

function comparePositions(
  draft: DeviceDraft,
  yields: readonly Yield[],
  earlier: readonly ServiceLink[],
): Pick<ComparedOutput, "lists"> & Pick<Overridden, "positions"> {
  const [lists, positions] = [new Set<string>(), new Set<string>()];
  const placed = grouped(
    earlier.filter(({ insert }) => insert),
    ({ path }) => path,
  );
  for (const block of blocksOf(yields)) {
    const { id, list, keys, insert } = block;
    const entries = keys.map((key) => entryPath(list, key));
    const isSame = [...positionsOf(block)].every(([path, position]) =>
      placed.get(path)?.some((link) => placementsEqual(link.insert, position)),
    );
    const hasAnchor = insert.anchor === undefined || draft.item(entryPath(list, insert.anchor)) !== undefined;
    if (!isSame) lists.add(list);
    else if (!hasAnchor || !isBlockPlaced(draft.order(list), block))
      for (const each of [id, list, ...entries]) positions.add(each);
  }
  return { lists: [...lists], positions };
}
