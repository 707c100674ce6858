/**
 * A filter that loses its owner while it is in use stays whole, and is deleted whole with its last user. A part of it
 * would pass other traffic: `route-map IN permit 10` with `on-match goto 20` accepts every route without entry 20.
 *
 * The family names the lists of filters, because their service has ended when they are deleted, and many have no kind.
 */
import { getOrCreate } from "../../../model/grouped.ts";
import { localName } from "../../../model/path.ts";
import { pathSegments } from "../../../model/paths/path-text.ts";
import type { Schema } from "../../../model/schema.ts";
import { GENERIC_FAMILY, familyOf } from "../../../resources/families.ts";
import type { Keeper } from "../explanation.ts";
import type { DeviceDraft } from "./device-draft.ts";

const SEQUENCE_KEY = /(?<=\])\[(?:seq|no)='\d+'\]$/u;

export interface FilterUse {
  readonly keepers: readonly Keeper[];
  readonly referrers: readonly string[];
}

/** By the path of an outermost list. */
const knownLists = new WeakMap<Schema, Map<string, boolean>>();

/** A device may have modules of several families, such as OpenConfig beside its own, so the list's module decides. */
function isFilterList(schema: Schema, list: string): boolean {
  const segments = pathSegments(list);
  const module = schema.roots.get(segments[0] ?? "")?.module;
  const family = familyOf([...schema.roots.values()].filter((root) => root.module === module));
  const pattern = family?.filterLists ?? GENERIC_FAMILY.filterLists;
  return pattern?.test(`/${segments.map(localName).join("/")}`) === true;
}

/** The outermost entry of the filter in which a node lies. A route map has several. */
export function filterEntryOf(schema: Schema, path: string): string | undefined {
  const keys = path.indexOf("[");
  if (keys < 0) return undefined;
  const list = path.slice(0, keys);
  const known = getOrCreate(knownLists, schema, () => new Map<string, boolean>());
  if (!getOrCreate(known, list, () => isFilterList(schema, list))) return undefined;
  const segments = pathSegments(path);
  const depth = segments.findIndex((segment) => segment.endsWith("]")) + 1;
  return `/${segments.slice(0, depth).join("/")}`;
}

/** The path whose `subtree` is the filter in which a node lies. */
export function filterOf(schema: Schema, path: string): string | undefined {
  return filterEntryOf(schema, path)?.replace(SEQUENCE_KEY, "");
}

/** `needing` gives the leafrefs that need a node. A service that adds to a filter does not use it. */
export function useOf(
  draft: DeviceDraft,
  root: string,
  needing: (path: string) => readonly string[],
): FilterUse | undefined {
  const paths = new Set(draft.subtree(root));
  const links = [...paths].flatMap((path) => draft.linksAt(path)).filter(({ absent }) => absent !== true);
  const owners = new Set(links.filter(({ relation }) => relation === "owns").map(({ service }) => service));
  const keepers = links
    .filter(({ service }) => !owners.has(service))
    .map(({ service, relation, path }) => ({ service, relation, path }));
  const referrers = [...new Set([...paths].flatMap(needing))].filter((path) => !paths.has(path)).sort();
  return keepers.length + referrers.length === 0 ? undefined : { keepers, referrers };
}
