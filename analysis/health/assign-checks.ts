/** Which checks apply to one device: those of the request, and those of the services that the plan changes. */
import { type SelectableDevice, selects } from "../../model/device-selector.ts";
import type { MonitoredKind } from "../../plan/documents/health-check.ts";
import { isPrefixStatement, statedOn } from "../../plan/state/stated-losses.ts";
import { type StatusSubject, peerSubject } from "../../resources/status.ts";
import type { DeviceId, ServiceState } from "../../services/desired-state.ts";
import type { CheckSpec } from "../../services/documents/checks/check-spec.ts";
import type { AssignedCheck } from "./plan-checks.ts";
import { resourcesOn } from "../../services/instance-details.ts";

export { selects };

export type Timing = Pick<CheckSpec, "delay" | "settle" | "hold">;

export interface CheckOptions {
  readonly checks?: readonly CheckSpec[] | undefined;
  /** `skip`: leave out the checks that services state. */
  readonly serviceChecks?: "run" | "skip" | undefined;
  /** For the default check. */
  readonly checkTiming?: Timing | undefined;
  /** The prefixes, peers and ports whose loss is intended. */
  readonly expectLoss?: readonly string[] | undefined;
  /** The prefixes that may be newly advertised, and the peers that may be sent any. */
  readonly expectGain?: readonly string[] | undefined;
}

type Service = Pick<ServiceState, "name" | "details">;

export function assignChecks(
  device: SelectableDevice & { readonly id: DeviceId },
  all: readonly Service[],
  { checks = [], serviceChecks, expectLoss }: CheckOptions,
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
  const excepted = statedOn(device.name, expectLoss).filter((each) => !isPrefixStatement(each));
  return [...requested, ...stated].map((spec) => withExcepted(spec, excepted));
}

/** For the checks that cover all ports or sessions. The state check takes the statements from the plan's header. */
function withExcepted(spec: AssignedCheck, names: readonly string[]): AssignedCheck {
  const coversAll = spec.check === "interfaces" || spec.check === "bgp" || spec.check === "bgp-prefixes";
  return coversAll && names.length > 0 ? { ...spec, except: [...(spec.except ?? []), ...names] } : spec;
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

function resourceChecks(timing: Timing, service: Service, device: DeviceId): readonly AssignedCheck[] {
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
