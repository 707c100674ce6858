/** A form must change the service that has an object, and not add a second one. */
import type { Diagnostic } from "../../model/diagnostic.ts";
import { grouped } from "../../model/grouped.ts";
import { namesText } from "../../plan/text/value-text.ts";
import type { DeviceId, ServiceState } from "../desired-state.ts";
import { subjectText } from "../discovery/findings.ts";
import { isResource } from "../inputs/stored-text.ts";
import type { ResourceSummary } from "../instance-details.ts";
import { objectKey } from "./predecessors.ts";

export type RivalDiagnosticCode = "object-has-service";

type Service = Pick<ServiceState, "name" | "definition" | "details">;

interface PlacedObject {
  readonly device: DeviceId;
  readonly object: ResourceSummary;
}

/** An error for each stored service that has an object which `service` gains. Instances of templates may share objects. */
export function rivalErrors(
  service: Service,
  stored: ReadonlyMap<string, ServiceState>,
  deviceName: (id: DeviceId) => string,
): readonly Diagnostic<RivalDiagnosticCode>[] {
  const earlier = objectsOf(stored.get(service.name));
  const gained = new Set([...objectsOf(service).keys()].filter((key) => !earlier.has(key)));
  if (gained.size === 0) return [];
  const others = [...stored.values()].filter((other) => isResource(service) || isResource(other));
  return others.flatMap((other) => {
    const shared = [...objectsOf(other)].flatMap(([key, each]) => (gained.has(key) ? each : []));
    return [...grouped(shared, ({ object }) => subjectText(object))].map(([subject, places]) => ({
      code: "object-has-service",
      severity: "error",
      message: `${subject} on ${namesText(places.map(({ device }) => deviceName(device)))} already belongs to service ${other.name}`,
      places: [],
      remedy: "edit that service, or leave out those devices",
    }));
  });
}

/** By device and `objectKey`. */
function objectsOf(service: Service | undefined): ReadonlyMap<string, PlacedObject> {
  const objects = new Map<string, PlacedObject>();
  for (const { device, resources } of service?.details?.resources ?? [])
    for (const object of resources) objects.set(`${device} ${objectKey(object)}`, { device, object });
  return objects;
}
