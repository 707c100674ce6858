/** Takes devices out of every service, without changing the configuration of any device. */
import { compareText } from "../../model/compare-text.ts";
import { type SelectableDevice, filterDevices, isSelector, selectDevices } from "../../model/device-selector.ts";
import type {
  DesiredDevice,
  DesiredState,
  DeviceId,
  DeviceWrites,
  RevisionBody,
  ServiceState,
  ServiceWrite,
} from "../desired-state.ts";
import type { InstanceDetails, InstanceInputs } from "../instance-details.ts";
import { reasonsIn } from "../status.ts";
import { basisOf } from "./basis.ts";

export interface KnownDevice extends SelectableDevice {
  readonly id: DeviceId;
  readonly formerNames?: readonly string[] | undefined;
}

export interface Departure {
  readonly leaving: readonly KnownDevice[];
  readonly remaining: readonly KnownDevice[];
}

/** Needs in `state`: the leaving devices that were imported, and every service that targets one of them. */
export function decommissionBody(state: DesiredState, departure: Departure): RevisionBody {
  const ids = departure.leaving.map(({ id }) => id).sort();
  const leaving = new Set(ids);
  const changed = [...state.services.values()]
    .filter(({ targets }) => targets.some((id) => leaving.has(id)))
    .sort((a, b) => compareText(a.name, b.name))
    .map((before) => ({ before, after: serviceWithout(before, departure) }));
  return {
    format: "tenure-revision/1",
    devices: ids.flatMap((id) => state.devices.get(id) ?? []).map(withoutLinks),
    services: changed.map(({ before: { name }, after }): ServiceWrite => {
      if (after === undefined) return { kind: "remove", name };
      const { definition, parameters, targets, details } = after;
      return { kind: "put", name, definition, parameters, targets, ...(details && { details }) };
    }),
    definitions: [],
    removedDevices: ids,
    // A put without a status makes the instance consistent.
    statuses: changed.flatMap(({ before, after }) =>
      after === undefined || before.status.kind === "consistent" ? [] : [{ service: after.name, status: after.status }],
    ),
    evidence: [],
    basis: basisOf(state, new Map(), { services: changed.map(({ before }) => before.name), definitions: [] }),
  };
}

export function withoutLinks({ device, links }: DesiredDevice): DeviceWrites {
  const removeLinks = links
    .map(({ service, path, relation }) => ({ service, path, relation }))
    .sort((a, b) => compareText(JSON.stringify(a), JSON.stringify(b)));
  return { device, moduleSet: undefined, put: [], remove: [], putLinks: [], removeLinks };
}

/** The instance on its other targets. Undefined if it has none. */
export function serviceWithout(service: ServiceState, departure: Departure): ServiceState | undefined {
  const targets = service.targets.filter((target) => !departure.leaving.some(({ id }) => id === target));
  if (targets.length === service.targets.length) return service;
  if (targets.length === 0) return undefined;
  const { details: before, status, ...rest } = service;
  const kept = new Set(targets);
  const because = reasonsIn(status).filter(({ device }) => kept.has(device));
  const details = detailsOn(before ?? {}, kept, departure);
  return {
    ...rest,
    targets,
    ...(Object.keys(details).length === 0 ? {} : { details }),
    status: because.length === 0 ? { kind: "consistent" } : { kind: "inconsistent", because },
  };
}

/** Empty lists are left out, as a put leaves them out. */
function detailsOn(details: InstanceDetails, kept: ReadonlySet<DeviceId>, departure: Departure): InstanceDetails {
  const { checks: allChecks = [], resources: allResources = [], inputs, ...rest } = details;
  const checks = allChecks.filter(({ device }) => kept.has(device));
  const resources = allResources.filter(({ device }) => kept.has(device));
  return {
    ...rest,
    ...(checks.length === 0 ? {} : { checks }),
    ...(resources.length === 0 ? {} : { resources }),
    ...(inputs && { inputs: inputsOn(inputs, kept, departure) }),
  };
}

function inputsOn(inputs: InstanceInputs, kept: ReadonlySet<DeviceId>, departure: Departure): InstanceInputs {
  const { metadata: all = [], ...rest } = inputs;
  const metadata = all.filter(({ device }) => kept.has(device));
  const devices = departure.remaining.filter(({ id }) => kept.has(id));
  const written = inputs.targets.flatMap((target) => remainingTargets(target, devices, departure));
  return {
    ...rest,
    targets: [...new Set(written.length === 0 ? devices.map(({ name }) => name) : written)].sort(),
    ...(metadata.length === 0 ? {} : { metadata }),
  };
}

/** A selector that is an error without the leaving devices is replaced by the names of the targets that it matches. */
function remainingTargets(
  target: string,
  devices: readonly KnownDevice[],
  { leaving, remaining }: Departure,
): readonly string[] {
  const hadName = ({ name, formerNames = [] }: KnownDevice): boolean => name === target || formerNames.includes(target);
  if (!isSelector(target)) return leaving.some(hadName) && !devices.some(hadName) ? [] : [target];
  const breaks =
    selectDevices(target, remaining).kind === "error" &&
    selectDevices(target, [...remaining, ...leaving]).kind === "ok";
  return breaks ? filterDevices(target, devices).map(({ name }) => name) : [target];
}
