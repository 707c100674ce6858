/** Which checks apply to one device: those of the request, and those of the services that the plan changes. */
import { type SelectableDevice, selects } from "../../model/device-selector.ts";
import type { MonitoredKind } from "../../plan/documents/health-check.ts";
import { type StatusSubject, peerSubject } from "../../resources/status.ts";
import type { DeviceId, ServiceState } from "../../services/desired-state.ts";
import type { CheckSpec } from "../../services/documents/checks/check-spec.ts";
import type { AssignedCheck } from "./plan-checks.ts";
import { resourcesOn } from "../../services/instance-details.ts";

export { selects };

export interface CheckOptions {
  readonly checks?: readonly CheckSpec[] | undefined;
  /** `skip`: leave out the checks that services state. */
  readonly serviceChecks?: "run" | "skip" | undefined;
}

type Service = Pick<ServiceState, "name" | "details">;

export function assignChecks(
  device: SelectableDevice & { readonly id: DeviceId },
  all: readonly Service[],
  { checks = [], serviceChecks }: CheckOptions,
): readonly AssignedCheck[] {
  // A service that waits for a precondition changes nothing on the device.
  const services = all.filter(
    ({ details }) => !details?.resources?.some((each) => each.device === device.id && each.preconditions !== undefined),
  );
  const applies = ({ devices }: CheckSpec): boolean => devices?.some((each) => selects(each, device)) ?? true;
  const requested = checks
    .filter(applies)
    .flatMap((spec) =>
      spec.check === "resources" ? services.flatMap((each) => resourceChecks(spec, each, device.id)) : [spec],
    );
  const stated = (serviceChecks === "skip" ? [] : services).flatMap((service) =>
    (service.details?.checks?.find((each) => each.device === device.id)?.checks ?? []).flatMap((spec) =>
      spec.check === "resources" ? resourceChecks(spec, service, device.id) : [{ ...spec, service: service.name }],
    ),
  );
  return [...requested, ...stated];
}

export interface MonitoredResource extends StatusSubject {
  readonly kind: MonitoredKind;
  readonly enabled: boolean;
}

/** The resources of a service that have a status. */
export function monitoredResources({ details }: Service, device: DeviceId): readonly MonitoredResource[] {
  const resources = resourcesOn(details, device);
  return resources.flatMap(({ kind, name, vrf, disabled }): readonly MonitoredResource[] => {
    const enabled = disabled !== true;
    if (kind === "Interface") return [{ kind, name, enabled }];
    return kind === "BGPPeer" ? [{ kind, ...peerSubject(name, vrf), enabled }] : [];
  });
}

function resourceChecks(
  timing: Pick<CheckSpec, "delay" | "settle" | "hold">,
  service: Service,
  device: DeviceId,
): readonly AssignedCheck[] {
  const common = { ...timing, service: service.name };
  return monitoredResources(service, device).flatMap(({ kind, name, enabled, ...vrf }): readonly AssignedCheck[] => {
    if (!enabled) return [];
    return [
      kind === "Interface"
        ? { ...common, check: "interface", name }
        : { ...common, check: "bgp-peer", address: name, ...vrf },
    ];
  });
}
