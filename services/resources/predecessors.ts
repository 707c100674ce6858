/** Pairs the resources of a submission with the documents that they replace. */
import { appendTo, grouped } from "../../model/grouped.ts";
import { KINDS } from "../../resources/families.ts";
import { valuesAt } from "../../resources/lists.ts";
import { isSameSpec } from "../../resources/mapping/whole-objects.ts";
import { subjectKey } from "../../resources/read-resources.ts";
import type { PreviousResource, ResourceSummary } from "../instance-details.ts";
import type { ExpandedResource, Predecessor } from "./resource-edit.ts";

/**
 * Finds the previous documents of a resource's object: those of its service, or else those that other services of the
 * submission change or give up, as in a split. `next` has the submission's resources by object.
 */
export function predecessorFinder(
  previous: ReadonlyMap<string, readonly PreviousResource[]>,
  next: ReadonlyMap<string, readonly ExpandedResource[]>,
): (resource: ExpandedResource) => readonly Predecessor[] {
  const byObject = grouped(
    [...previous].flatMap(([service, all]) => all.map((each) => ({ ...each, service }))),
    objectKey,
  );
  return ({ service, summary, spec }) => {
    const all = byObject.get(objectKey(summary)) ?? [];
    const own = all.filter((each) => each.service === service);
    if (own.length > 0) return own;
    return all.flatMap(({ origin: _origin, ...other }) => {
      const staying = next.get(objectKey(summary))?.filter((each) => each.service === other.service) ?? [];
      if (staying.some((each) => isSameSpec(each.spec, other.spec))) return [];
      if (staying.length === 0 && other.outlasts !== true) return other;
      if (KINDS.get(summary.kind)?.isFilter === true && !isSameSpec(spec, other.spec)) return [];
      // The other service decides what becomes of its items.
      const replaced = other.replaced?.filter((field) =>
        isSameSpec(valuesAt(spec, field), valuesAt(other.spec, field)),
      );
      return { ...other, spec, replaced };
    });
  };
}

/** Pairs the new objects of each service with those of the same kind that no resource has any more, in their order. */
export function successions(
  previous: ReadonlyMap<string, readonly PreviousResource[]>,
  next: ReadonlyMap<string, readonly ExpandedResource[]>,
): ReadonlyMap<ExpandedResource, PreviousResource> {
  const [known, gone] = [new Set<string>(), new Map<string, PreviousResource[]>()];
  for (const [service, all] of previous)
    for (const each of all) {
      known.add(objectKey(each));
      if (!next.has(objectKey(each))) appendTo(gone, `${service} ${each.kind}`, each);
    }
  const pairs = new Map<ExpandedResource, PreviousResource>();
  for (const [key, all] of next)
    for (const resource of known.has(key) ? [] : all) {
      const earlier = gone.get(`${resource.service} ${resource.summary.kind}`)?.shift();
      if (earlier !== undefined) pairs.set(resource, earlier);
    }
  return pairs;
}

export function objectKey(summary: ResourceSummary): string {
  return `${summary.kind} ${subjectKey(summary.kind, summary)}`;
}
