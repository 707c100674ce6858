/** Reads only the devices that a change concerns, even if one of their services covers the whole fleet. */
import { compareText } from "../../model/compare-text.ts";
import type { DesiredState, DeviceId, ServiceLink } from "../../services/desired-state.ts";
import type { Change, Proposal } from "../../services/ownership/propose.ts";
import type { DesiredNow } from "../devices/current-desired.ts";

/** The named devices, the present targets of the instances, and the services that target any of them. */
export async function narrowState(
  store: DesiredNow,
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
  store: DesiredNow,
  devices: readonly DeviceId[],
  instances: readonly string[],
): Promise<DesiredState> {
  const { services } = await narrowState(store, devices, instances);
  return narrowState(store, devices, [...instances, ...services.keys()]);
}

/**
 * A status covers all devices of its service, so a proposal that changes one must become stale when any of them changes.
 * Only then are they read, and the proposal is made again.
 */
export async function proposeNarrowly(
  store: DesiredNow,
  narrow: DesiredState,
  propose: (state: DesiredState) => Promise<Proposal>,
): Promise<{ readonly state: DesiredState; readonly proposal: Proposal }> {
  const proposal = await propose(narrow);
  const targets = proposal.body.statuses.flatMap(({ service }) => narrow.services.get(service)?.targets ?? []);
  if (targets.every((target) => narrow.devices.has(target))) return { state: narrow, proposal };
  const instances = proposal.body.services.map(({ name }) => name);
  const state = await narrowState(store, [...narrow.devices.keys(), ...targets], instances);
  return { state, proposal: await propose(state) };
}

/**
 * The links on devices outside `state` that could close a dependency cycle: those of every service that is connected to
 * it through shared devices.
 */
export async function linksElsewhere(
  store: Pick<DesiredNow, "services" | "linksOf">,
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
  for (let before = -1; before !== rest.length; ) {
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
