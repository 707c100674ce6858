/** A form must change the service that has an object, and not add a second one. */
import type { Diagnostic } from "../../model/diagnostic.ts";
import { appendTo } from "../../model/grouped.ts";
import { namesText } from "../../plan/text/value-text.ts";
import type { DeviceId, ServiceState } from "../desired-state.ts";
import { subjectText } from "../discovery/findings.ts";
import { isResource } from "../inputs/stored-text.ts";
import { type ResourceSummary, resourcesOn } from "../instance-details.ts";
import { objectKey } from "./predecessors.ts";

export type RivalDiagnosticCode = "object-has-service";

type Service = Pick<ServiceState, "name" | "definition" | "details">;

/** An error for each stored service that has an object which `service` gains. Instances of templates may share objects. */
export function rivalErrors(
  service: Service,
  stored: ReadonlyMap<string, ServiceState>,
  deviceName: (id: DeviceId) => string,
): readonly Diagnostic<RivalDiagnosticCode>[] {
  const errors: Diagnostic<RivalDiagnosticCode>[] = [];
  const gained = gainedObjects(service, stored.get(service.name));
  const others = [...stored.values()].filter((other) => isResource(service) || isResource(other));
  for (const other of others) {
    const devices = new Map<string, string[]>();
    for (const { device, object } of gained)
      if (has(other, device, object)) appendTo(devices, subjectText(object), deviceName(device));
    for (const [subject, names] of devices)
      errors.push({
        code: "object-has-service",
        severity: "error",
        message: `${subject} on ${namesText(names)} already belongs to service ${other.name}`,
        places: [],
        remedy: "edit that service, or leave out those devices",
      });
  }
  return errors;
}

function gainedObjects(
  { details }: Service,
  before: Service | undefined,
): readonly { readonly device: DeviceId; readonly object: ResourceSummary }[] {
  const all = details?.resources?.flatMap(({ device, resources }) => resources.map((object) => ({ device, object })));
  return all?.filter(({ device, object }) => before === undefined || !has(before, device, object)) ?? [];
}

function has({ details }: Service, device: DeviceId, object: ResourceSummary): boolean {
  return resourcesOn(details, device).some((each) => objectKey(each) === objectKey(object));
}
