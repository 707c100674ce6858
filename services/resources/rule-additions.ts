/** A filter resource states its entries whole, but a rule may add nodes to one. The resource is mapped and read without them. */
import { KINDS } from "../../resources/families.ts";
import type { MappedResource } from "./resource-yields.ts";
import type { ServiceLink, DesiredDevice } from "../desired-state.ts";
import type { Yield } from "../compile/yield.ts";
import { changedItems } from "../../codec/packed-items.ts";
import { isWithin, parentPathText, pathsAndAncestors } from "../../model/path.ts";

interface Stated {
  readonly replaced: ReadonlyMap<string, readonly Yield[]>;
  readonly desired: Pick<DesiredDevice, "items" | "links">;
}

/** The service states the node itself. */
export function isOwned({ relation, absent, implied }: Yield | ServiceLink): boolean {
  return relation === "owns" && !absent && !implied;
}

/** Their paths, and those of their ancestors within the entry that the resource does not state. */
export function ruleAdditions(
  mapped: readonly MappedResource[],
  { replaced, desired: { links } }: Stated,
): ReadonlySet<string> {
  const additions = new Set<string>();
  const filters = mapped.filter(({ resource: { rule } }) => KINDS.get(rule.kind)?.isFilter === true);
  if (filters.length === 0) return additions;
  const own = filters.flatMap(({ yields }) =>
    yields.filter((each) => isOwned(each) && !each.once).map(({ text }) => text),
  );
  const [roots, services] = [new Set(own), new Set(filters.map(({ service }) => service))];
  // An ACL entry that cannot be read with the addition is not stated under its present key.
  const earlier = links.filter((link) => isOwned(link) && services.has(link.service)).map(({ path }) => path);
  const stated = pathsAndAncestors([...own, ...earlier.map(parentPathText)]);
  const entries = new Set(
    [...own, ...earlier].filter((path) => path.endsWith("]") && isWithin(parentPathText(path), roots)),
  );
  const ruled = [...replaced.values()]
    .flat()
    .filter(isOwned)
    .map(({ text }) => text);
  const shared = new Set(earlier);
  const foreign = links
    .filter((link) => isOwned(link) && !replaced.has(link.service) && !shared.has(link.path))
    .map(({ path }) => path);
  for (let path of [...ruled, ...foreign])
    for (; !stated.has(path) && isWithin(parentPathText(path), entries); path = parentPathText(path))
      additions.add(path);
  return additions;
}

export function withoutAdditions<Submission extends Stated>(
  submission: Submission,
  additions: ReadonlySet<string>,
): Submission {
  const {
    replaced,
    desired: { items, links },
  } = submission;
  return {
    ...submission,
    replaced: new Map(
      [...replaced].map(([service, yields]) => [service, yields.filter(({ text }) => !additions.has(text))]),
    ),
    desired: {
      items: changedItems(items, new Map([...additions].map((path) => [path, undefined]))),
      links: links.filter(({ path }) => !additions.has(path)),
    },
  };
}
