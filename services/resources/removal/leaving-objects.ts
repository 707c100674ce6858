/** The objects of a device that a submission leaves without a document. */
import { recordedFamily } from "../../../resources/families.ts";
import type { ModelFamily } from "../../../resources/family.ts";
import { isPhysicalPort } from "../../../resources/objects/logical-objects.ts";
import type { DesiredState, DeviceId, ServiceLink } from "../../desired-state.ts";
import { type InstanceDetails, type ResourceSummary, resourcesOn } from "../../instance-details.ts";
import type { Change } from "../../ownership/change.ts";
import type { DeviceDraft } from "../../ownership/draft/device-draft.ts";
import { objectKey } from "../predecessors.ts";

/** The resources of a service on one device, before and after a put or removal. */
export interface ResourceHistory {
  /** Undefined if it had no resource there. */
  readonly family: ModelFamily | undefined;
  readonly before: readonly ResourceSummary[];
  readonly after: readonly ResourceSummary[];
  /** `onRemove: delete-object`. */
  readonly deletesObjects: boolean;
  /** The keys of the objects whose submitted documents wait on the device. They still have a document. */
  readonly awaited: ReadonlySet<string>;
}

export interface ServiceChange {
  readonly service: string;
  /** Its links until now. */
  readonly before: readonly ServiceLink[];
  /** Set if its nodes are kept or restored. */
  readonly removal: string | undefined;
  /** It has the default removal of a new service. */
  readonly keepsExisting: boolean;
  readonly resources: ResourceHistory;
}

export interface LeavingObject extends ResourceSummary {
  readonly change: ServiceChange;
}

interface Recorded {
  readonly details?: InstanceDetails | undefined;
}

/** `put` is undefined for a removal. A service that waits has only the resources of its last put that reached the device. */
export function resourceHistory(
  device: DeviceId,
  stored: Recorded | undefined,
  put: Recorded | undefined,
  awaited: ReadonlySet<string> = new Set(),
): ResourceHistory {
  const record = stored?.details?.resources?.find((each) => each.device === device);
  const before = record?.preconditions === undefined ? record?.resources : record.previous;
  return {
    family: recordedFamily(record?.family),
    before: before ?? [],
    after: resourcesOn(put?.details, device),
    deletesObjects: (put ?? stored)?.details?.inputs?.deletesObjects === true,
    awaited,
  };
}

export function awaitedObjects(device: DeviceId, changes: readonly Change[]): ReadonlySet<string> {
  const waiting = changes.filter((each) => each.kind === "put").filter(({ waitingOn }) => waitingOn?.has(device));
  return new Set(waiting.flatMap(({ details }) => resourcesOn(details, device)).map(objectKey));
}

export interface Leaving {
  readonly objects: readonly LeavingObject[];
  /** The interfaces that stay without their Interface document: physical ports, and those of a LAG that has a document. */
  readonly ports: readonly LeavingObject[];
}

/** Without the objects whose service keeps or restores its nodes. Needs a draft that has the next links of all services. */
export function leavingObjects(
  draft: DeviceDraft,
  changes: readonly ServiceChange[],
  services: DesiredState["services"],
): Leaving {
  const stated = new Set(changes.flatMap(statedAfter).map(objectKey));
  const dropped = changes
    .flatMap((change) => change.resources.before.map((summary) => ({ ...summary, change })))
    .filter((each) => !stated.has(objectKey(each)) && !each.change.resources.awaited.has(objectKey(each)));
  if (dropped.length === 0) return { objects: [], ports: [] };
  const changed = new Set(changes.map(({ service }) => service));
  for (const { name, details } of services.values()) {
    if (changed.has(name) || draft.linksOf(name).length === 0) continue;
    for (const each of resourcesOn(details, draft.base.device)) stated.add(objectKey(each));
  }
  const unstated = dropped.filter((each) => !stated.has(objectKey(each)));
  return {
    objects: unstated.filter((each) => !stated.has(lagKey(each))),
    ports: unstated.filter((each) => isPhysicalPort(each) || stated.has(lagKey(each))),
  };
}

function statedAfter({ removal, resources: { before, after } }: ServiceChange): readonly ResourceSummary[] {
  return removal === undefined ? after : [...before, ...after];
}

/** The document of a LAG also states that its interface exists. */
function lagKey(object: ResourceSummary): string {
  return objectKey(object.kind === "Interface" ? { ...object, kind: "LAG" } : object);
}
