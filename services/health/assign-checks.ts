/** Which checks apply to one device: those of the request, and those of the services that the plan changes. */
import { type SelectableDevice, isSelector, selectDevices } from "../../model/device-selector.ts";
import type { DeviceId, ServiceState } from "../desired-state.ts";
import type { CheckSpec } from "./check-spec.ts";
import type { AssignedCheck } from "./plan-checks.ts";

export interface CheckOptions {
  readonly checks?: readonly CheckSpec[] | undefined;
  /** `skip`: leave out the checks that services state. */
  readonly serviceChecks?: "run" | "skip" | undefined;
}

type Service = Pick<ServiceState, "name" | "details">;

export function assignChecks(
  device: SelectableDevice & { readonly id: DeviceId },
  services: readonly Service[],
  { checks = [], serviceChecks }: CheckOptions,
): readonly AssignedCheck[] {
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

export function selects(nameOrSelector: string, device: SelectableDevice): boolean {
  return isSelector(nameOrSelector)
    ? selectDevices(nameOrSelector, [device]).kind === "ok"
    : nameOrSelector === device.name;
}

function resourceChecks(
  timing: Pick<CheckSpec, "delay" | "settle">,
  { name: service, details }: Service,
  device: DeviceId,
): readonly AssignedCheck[] {
  const resources = details?.resources?.find((each) => each.device === device)?.resources ?? [];
  return resources.flatMap(({ kind, name, vrf, disabled }): readonly AssignedCheck[] => {
    if (disabled === true) return [];
    if (kind === "Interface") return [{ ...timing, service, check: "interface", name }];
    return kind === "BGPPeer"
      ? [{ ...timing, service, check: "bgp-peer", address: name, ...(vrf === undefined ? {} : { vrf }) }]
      : [];
  });
}
