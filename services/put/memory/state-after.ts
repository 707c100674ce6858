/** Accepts a proposal's body as the next revision of a state in memory, as the graph does with a committed one. */
import serialize from "canonicalize";
import { itemsEqualButTypes } from "../../../model/item.ts";
import type {
  DesiredDevice,
  DesiredItem,
  DesiredState,
  DeviceWrites,
  RevisionBody,
  ServiceLink,
  ServiceState,
  ServiceStatus,
} from "../../desired-state.ts";
import { linkText } from "../../ownership/link-index.ts";

export function stateAfter(state: DesiredState, body: RevisionBody): DesiredState {
  const revision = state.revision + 1;
  const devices = new Map(state.devices);
  for (const writes of body.devices) {
    const device = devices.get(writes.device);
    if (device === undefined) throw new RangeError(`no device ${writes.device}`);
    devices.set(writes.device, written(device, writes, revision));
  }
  const definitions = new Map(state.definitions);
  for (const write of body.definitions) definitions.set(write.name, { ...write, revision });
  for (const name of body.removedDefinitions ?? []) definitions.delete(name);
  return { revision, devices, services: servicesAfter(state, body, revision), definitions };
}

export function written(device: DesiredDevice, writes: DeviceWrites, revision: number): DesiredDevice {
  const items = new Map(device.items);
  for (const path of writes.remove) items.delete(path);
  for (const { item, setBy, retained } of writes.put) {
    const present: DesiredItem | undefined = items.get(item.path);
    const same =
      present !== undefined && itemsEqualButTypes(present.item, item) && serialize(present.setBy) === serialize(setBy);
    items.set(item.path, { item, setBy, retained, since: same ? present.since : revision });
  }
  const links = new Map<string, ServiceLink>(device.links.map((link) => [linkText(link), link]));
  for (const link of writes.removeLinks) links.delete(linkText(link));
  for (const link of writes.putLinks) links.set(linkText(link), link);
  return { ...device, moduleSet: writes.moduleSet ?? device.moduleSet, items, links: [...links.values()] };
}

function servicesAfter(state: DesiredState, body: RevisionBody, revision: number): ReadonlyMap<string, ServiceState> {
  const services = new Map(state.services);
  for (const write of body.services) {
    if (write.kind === "remove") {
      services.delete(write.name);
      continue;
    }
    const { name, definition, parameters, targets, details } = write;
    services.set(name, {
      name,
      definition,
      parameters,
      targets,
      ...(details && { details }),
      status: { kind: "consistent" },
      revision,
      paused: false,
    });
  }
  for (const { service, status } of body.statuses) {
    const present = services.get(service);
    if (present !== undefined) services.set(service, { ...present, status: numbered(status, revision) });
  }
  return services;
}

/** Revision 0 of a reason means the revision that carries it. */
function numbered(status: ServiceStatus, revision: number): ServiceStatus {
  if (status.kind === "consistent") return status;
  return { ...status, because: status.because.map((each) => (each.revision === 0 ? { ...each, revision } : each)) };
}
