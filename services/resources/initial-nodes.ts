/** A mapping writes some nodes only into a new entry, such as the severity of a new log server. Later puts keep them. */
import { isWithin } from "../../model/path.ts";
import type { ServiceLink } from "../desired-state.ts";
import { optionalValuesEqual } from "../ownership/draft/device-draft.ts";
import type { MappedResource } from "./resource-yields.ts";

/** `fresh` are the resources as a first put would map them. Adds the owned nodes that it would write as they are. */
export function initialNodes(
  fresh: readonly MappedResource[],
  links: readonly ServiceLink[],
): (mapped: MappedResource) => MappedResource {
  const byResource = new Map(fresh.map(({ resource, yields }) => [resource, yields]));
  const own = new Map(
    (fresh.length === 0 ? [] : links).flatMap((link) =>
      link.relation === "owns" && !link.absent ? [[link.path, link]] : [],
    ),
  );
  return (mapped) => {
    const initial = byResource.get(mapped.resource);
    if (initial === undefined) return mapped;
    const stated = new Set(mapped.yields.flatMap(({ text, relation }) => (relation === "owns" ? text : [])));
    const deleted = new Set([
      ...mapped.yields.flatMap(({ text, absent, exclusive }) => (absent && !exclusive ? text : [])),
      ...(mapped.edit?.drops ?? []),
    ]);
    const staying = initial.filter(
      ({ text, value, relation, absent, once }) =>
        relation === "owns" &&
        !absent &&
        !once &&
        own.has(text) &&
        optionalValuesEqual(own.get(text)?.value, value) &&
        !stated.has(text) &&
        !isWithin(text, deleted),
    );
    return { ...mapped, yields: [...mapped.yields, ...staying] };
  };
}
