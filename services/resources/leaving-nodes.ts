/** The stored nodes that a submission takes away on a device, as far as mappings need to know. */
import { pathsAndAncestors } from "../../model/path.ts";
import type { Yield } from "../compile/yield.ts";
import type { DesiredDevice, ServiceLink } from "../desired-state.ts";
import { SortedPaths } from "../ownership/sorted-paths.ts";

export interface Output {
  /** The services that the submission replaces or removes. */
  readonly services: ReadonlySet<string>;
  readonly yields: readonly Yield[];
  /** Paths of the list items that left their documents. */
  readonly items: readonly string[];
  /** Paths that mappings delete themselves, and so have to see. */
  readonly handled: ReadonlySet<string>;
}

export function leavingNodes(
  { items: stored, links }: Pick<DesiredDevice, "items" | "links">,
  { services, yields, items, handled }: Output,
): readonly string[] {
  const own = links.filter(({ service, relation, absent }) => relation === "owns" && !absent && services.has(service));
  if (own.length + items.length === 0) return [];
  const present = yields.filter(({ absent }) => absent !== true);
  const stated = pathsAndAncestors(
    present.flatMap(({ text, relation, keeps }) => (relation === "owns" || keeps ? text : [])),
  );
  const needed = pathsAndAncestors(present.flatMap(({ text, relation }) => (relation === "depends" ? text : [])));
  // Depending on a node that a service created does not keep it: the dependant waits.
  const ended = own.filter(
    ({ path, existedBefore, kept }) => !stated.has(path) && !kept && !(existedBefore && needed.has(path)),
  );
  if (ended.length + items.length === 0) return [];
  const linked = pathsAndAncestors(
    links.flatMap(({ service, absent, path }) => (absent || services.has(service) ? [] : path)),
  );
  const isFree = (path: string): boolean => !linked.has(path) && !handled.has(path);
  const subtrees = [
    ...items.filter((path) => !stated.has(path) && !needed.has(path)),
    ...ended.flatMap(({ path, scope }) => (scope === "subtree" ? path : [])),
  ].filter(isFree);
  const paths = SortedPaths.of(stored);
  return [
    ...ended.map(({ path }) => path).filter(isFree),
    ...subtrees.flatMap((path) => [path, ...paths.below(path)]),
  ].filter((path) => stored.has(path));
}

export function isCreation({ relation, absent, existedBefore }: ServiceLink): boolean {
  return relation === "owns" && absent !== true && existedBefore === undefined;
}

/** The nodes that exist only for these services. */
export function createdNodes(
  { links }: Pick<DesiredDevice, "links">,
  services: ReadonlySet<string>,
): readonly string[] {
  const created = new Set(links.filter(isCreation).map(({ path }) => path));
  for (const { path, service, kept } of links) if (kept === true || !services.has(service)) created.delete(path);
  return [...created];
}
