import type { ServiceView } from "../../contract/api/services/views.ts";
import type { ServiceState, ServiceStatus } from "../../services/desired-state.ts";
import { waitingConditions } from "../../services/resources/conditions.ts";

/** With the names of devices in place of their ids. */
export function statusView(status: ServiceStatus, names: ReadonlyMap<string, string>): ServiceStatus {
  if (status.kind === "consistent") return status;
  const because = status.because.map((each) => ({ ...each, device: names.get(each.device) ?? each.device }));
  return { ...status, because };
}

/** `then`: as of an earlier revision, of which nobody knows whether it was paused. */
export function serviceView(
  service: ServiceState,
  names: ReadonlyMap<string, string>,
  when: "now" | "then" = "now",
): ServiceView {
  return {
    name: service.name,
    definition: { name: service.definition.name, version: service.definition.version },
    targets: service.targets.map((id) => names.get(id) ?? id).sort(),
    status: statusView(service.status, names),
    ...resourceViews(service, names),
    revision: service.revision,
    paused: when === "then" ? undefined : service.paused ? "paused" : "active",
  };
}

function resourceViews(
  service: ServiceState,
  names: ReadonlyMap<string, string>,
): Pick<ServiceView, "families" | "waiting"> {
  const devices = service.details?.resources;
  if (devices === undefined) return {};
  return {
    families: Object.fromEntries(
      devices.map(({ device, family, familyVersion }) => [
        names.get(device) ?? device,
        { name: family, version: familyVersion },
      ]),
    ),
    waiting: waitingConditions(service).map((each) => ({ ...each, device: names.get(each.device) ?? each.device })),
  };
}
