/**
 * A filter that loses its owner while it is in use stays whole, and is deleted whole with its last user. A part of it
 * would pass other traffic: `route-map IN permit 10` with `on-match goto 20` accepts every route without entry 20.
 *
 * Filters are told by their paths, because their service has ended when they are deleted, and many have no kind.
 */
import { pathSegments } from "../../../model/paths/path-text.ts";
import type { Keeper } from "../explanation.ts";
import type { DeviceDraft } from "./device-draft.ts";

/** The outermost list of a path, by its name or that of its container. */
const FILTER_LIST =
  /^[^[]*(?:(?:filter|acl|policy|community|as-path|(?:access|prefix)-list)(?:-(?:list|set|group|statement|definition|seq))?|prefix-set|(?:route|policy|class|pbr)-map|-lists?\/(?:standard|extended|expanded|prefixes))\[/u;
const SEQUENCE_KEY = /(?<=\])\[(?:seq|no)='\d+'\]$/u;

export interface FilterUse {
  readonly keepers: readonly Keeper[];
  readonly referrers: readonly string[];
}

/** The outermost entry of the filter in which a node lies. A route map has several. */
export function filterEntryOf(path: string): string | undefined {
  if (!FILTER_LIST.test(path)) return undefined;
  const segments = pathSegments(path);
  const depth = segments.findIndex((segment) => segment.endsWith("]")) + 1;
  return `/${segments.slice(0, depth).join("/")}`;
}

/** The path whose `subtree` is the filter in which a node lies. */
export function filterOf(path: string): string | undefined {
  return filterEntryOf(path)?.replace(SEQUENCE_KEY, "");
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
