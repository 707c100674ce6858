/** Tells a removal from an edit. Both end links, but an edit also deletes the nodes that existed before the service. */
import { parentPathText } from "../../../model/path.ts";
import { NATIVE } from "../../../resources/kinds/native.ts";
import { cachedReader, subjectIn } from "../../../resources/read-resources.ts";
import type { ServiceLink } from "../../desired-state.ts";
import type { DeviceDraft } from "../../ownership/draft/device-draft.ts";
import { SubmissionView } from "../desired-view.ts";
import { objectKey } from "../predecessors.ts";
import type { ResourceHistory } from "./leaving-objects.ts";

interface Departure {
  /** The service is removed, or loses this target. */
  readonly leavesDevice: boolean;
  readonly resources: ResourceHistory;
}

/** The keys of the objects that get a new document, which continues that of another service as an edit. */
export function takenObjects(changes: readonly Departure[]): ReadonlySet<string> {
  return new Set(
    changes.flatMap(({ resources: { before, after } }) => [
      ...new Set(after.map(objectKey)).difference(new Set(before.map(objectKey))),
    ]),
  );
}

/** Those of the ended links that leave with their service, target or resource. */
export function leavingLinks(
  { schema, base }: DeviceDraft,
  { leavesDevice, resources: { family, before, after } }: Departure,
  taken: ReadonlySet<string>,
  ended: readonly ServiceLink[],
): readonly ServiceLink[] {
  if (ended.length === 0) return [];
  const stated = new Set(after.map(objectKey));
  const objects = before
    .filter(({ kind }) => kind !== NATIVE)
    .map((each) => ({ ...each, leaves: !stated.has(objectKey(each)) && !taken.has(objectKey(each)) }));
  if (family === undefined || objects.every(({ leaves }) => leaves === leavesDevice)) return leavesDevice ? ended : [];
  const read = cachedReader(family, { schema, desired: new SubmissionView(schema, base) }, objects);
  const leavesAt = new Map<string, boolean>();
  for (const { leaves, ...object } of objects)
    for (const { text } of subjectIn(read(object.kind, {}), object.kind, object)?.nodes ?? [])
      leavesAt.set(text, leaves || leavesAt.get(text) === true);
  // The innermost object decides.
  const isLeaving = (path: string): boolean =>
    leavesAt.get(path) ?? (path === "/" ? leavesDevice : isLeaving(parentPathText(path)));
  return ended.filter(({ path }) => isLeaving(path));
}
