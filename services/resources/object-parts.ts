/** The parts of deleted objects that lie elsewhere in the tree, such as the SSH keys of an IOS-XE user. */
import { capabilitiesOf, recordedFamily } from "../../resources/families.ts";
import type { Capability, ModelFamily } from "../../resources/family.ts";
import { ConfigNode } from "../../resources/mapping/config-node.ts";
import { newMapping } from "../../resources/mapping/mapping.ts";
import { locate } from "../../resources/mapping/native-subtrees.ts";
import type { ServiceLink, ServiceState } from "../desired-state.ts";
import type { DeviceResources, Removal } from "../instance-details.ts";
import type { DeviceDraft } from "../ownership/draft/device-draft.ts";
import type { Explanation } from "../ownership/explanation.ts";
import { SubmissionView } from "./desired-view.ts";
import type { ResourceEdit } from "./resource-edit.ts";

interface ServiceChange {
  readonly service: string;
  readonly edits: readonly ResourceEdit[];
  readonly before: readonly ServiceLink[];
  readonly removal: Removal | "released" | undefined;
}

/**
 * The paths of the parts that are left of the objects which this service deleted. They are found now, not owned at a put,
 * so that a part which was added later counts too. Needs a draft in which the objects are deleted.
 */
export function leftoverParts(
  draft: DeviceDraft,
  change: ServiceChange,
  stored: ServiceState | undefined,
  explanations: readonly Explanation[],
): readonly string[] {
  const capabilities = [...capabilitiesIn(draft, change, stored)].filter((each) => each.partsOf !== undefined);
  const entries = capabilities.length === 0 ? [] : deletedEntries(draft, change.service, explanations);
  if (entries.length === 0) return [];
  const { schema, base } = draft;
  const root = new ConfigNode(newMapping({ schema, desired: new SubmissionView(schema, base) }, true));
  const objects = entries.flatMap((path) => locate(root, path, "").node ?? []);
  return objects.flatMap((entry) => {
    const parts = capabilities.flatMap((each) => each.partsOf?.(entry, root) ?? []).map(({ text }) => text);
    return parts.filter((part) => draft.item(part) !== undefined && !isRestored(draft, change, entry.text, part));
  });
}

/** Under `onRemove: restore`, a part stays if it is older than the object that the service created. */
function isRestored({ base }: DeviceDraft, { removal, before }: ServiceChange, entry: string, part: string): boolean {
  if (removal !== "restore" || !before.some(({ path, relation }) => path === entry && relation === "owns"))
    return false;
  const sinceOf = (path: string): number => base.items.get(path)?.since ?? 0;
  return sinceOf(part) < sinceOf(entry);
}

function deletedEntries(draft: DeviceDraft, service: string, explanations: readonly Explanation[]): readonly string[] {
  return explanations
    .flatMap((each) => (each.kind === "removed" && each.service === service ? each.path : []))
    .filter((path) => draft.base.items.get(path)?.item.kind === "entry" && draft.item(path) === undefined);
}

/** That of the service's resources on this device. */
export function familyIn(
  draft: DeviceDraft,
  { edits }: ServiceChange,
  stored: ServiceState | undefined,
): ModelFamily | undefined {
  return edits[0]?.family ?? recordedFamily(recordIn(draft, stored)?.family);
}

function recordIn({ base }: DeviceDraft, stored: ServiceState | undefined): DeviceResources | undefined {
  return stored?.details?.resources?.find(({ device }) => device === base.device);
}

/** Those of the service's resources on this device, before and after the change. */
function capabilitiesIn(
  draft: DeviceDraft,
  change: ServiceChange,
  stored: ServiceState | undefined,
): ReadonlySet<Capability> {
  const record = recordIn(draft, stored);
  const family = familyIn(draft, change, stored);
  if (family === undefined) return new Set();
  const all = capabilitiesOf(family);
  const summaries = [
    ...(record?.resources ?? []),
    ...(record?.previous ?? []),
    ...change.edits.map((each) => each.resource.summary),
  ];
  return new Set(summaries.flatMap(({ kind }) => all.get(kind) ?? []));
}
