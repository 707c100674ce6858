/** Reads only the devices that a change concerns, even if one of their services covers the whole fleet. */
import { compareText } from "../../model/compare-text.ts";
import type { DesiredState, DeviceId, ServiceLink } from "../desired-state.ts";
import type { Change, Proposal } from "../ownership/propose.ts";
import type { DesiredReader } from "./present-state.ts";

/** The named devices, the present targets of the instances, and the services that target any of them. */
export async function narrowState(
  store: DesiredReader,
  devices: readonly DeviceId[],
  instances: readonly string[],
): Promise<DesiredState> {
  const services = await store.services();
  const names = new Set(instances);
  const near = new Set([...devices, ...services.flatMap(({ name, targets }) => (names.has(name) ? targets : []))]);
  for (const { name, targets } of services) if (targets.some((target) => near.has(target))) names.add(name);
  const state = await store.desiredState({ devices: [...near].sort(), services: [] });
  const named = services.filter(({ name }) => names.has(name)).sort((a, b) => compareText(a.name, b.name));
  return { ...state, services: new Map(named.map((service) => [service.name, service])) };
}

/** Also reads every other device of those services, because a status covers all devices of its service. */
export async function stateFor(
  store: DesiredReader,
  devices: readonly DeviceId[],
  instances: readonly string[],
): Promise<DesiredState> {
  const { services } = await narrowState(store, devices, instances);
  return narrowState(store, devices, [...instances, ...services.keys()]);
}

/**
 * A status covers all devices of its service, so a proposal that changes one must become stale when any of them changes.
 * Returns a state with those devices, in which to make the proposal again. Undefined if `narrow` has them all.
 */
export async function stateForStatuses(
  store: DesiredReader,
  narrow: DesiredState,
  { body }: Proposal,
): Promise<DesiredState | undefined> {
  const targets = body.statuses.flatMap(({ service }) => narrow.services.get(service)?.targets ?? []);
  if (targets.every((target) => narrow.devices.has(target))) return undefined;
  const instances = body.services.map(({ name }) => name);
  return narrowState(store, [...narrow.devices.keys(), ...targets], instances);
}

/**
 * The links on devices outside `state` that could close a dependency cycle: those of every service that is connected to
 * it through shared devices.
 */
export async function linksElsewhere(
  store: Pick<DesiredReader, "services" | "linksOf">,
  state: DesiredState,
  changes: readonly Change[],
): Promise<readonly ServiceLink[]> {
  const depends = changes.some(
    (change) =>
      change.kind === "put" &&
      [...change.yields.values()].some((yields) => yields.some((each) => each.relation === "depends")),
  );
  if (!depends) return [];
  const near = new Set<DeviceId>(state.devices.keys());
  const links: ServiceLink[] = [];
  let rest = await store.services();
  for (let before = -1; before !== rest.length;) {
    before = rest.length;
    const reached = rest.filter(({ targets }) => targets.some((id) => near.has(id)));
    rest = rest.filter((each) => !reached.includes(each));
    for (const { name, targets } of reached) {
      for (const id of targets) near.add(id);
      if (targets.every((id) => state.devices.has(id))) continue;
      links.push(...(await store.linksOf(name)).filter(({ device }) => !state.devices.has(device)));
    }
  }
  return links;
}
