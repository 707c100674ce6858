/** What must, and what may, keep an approved plan from being applied in the reference model. */
import { type Network, UNTESTED } from "./network.ts";
import type { Plan } from "./plan.ts";
import { CLI, owners, patched, touched } from "./reference.ts";
import { lostPrefixes } from "./routes.ts";
import { deviceOf, differing, same, unique } from "./tables.ts";

/** Why the plan must not change desired state now. */
export function stalenessOf(network: Network, plan: Plan): string | undefined {
  const { base, next, ask } = plan;
  const { desired } = network;
  if (plan.committed !== undefined || ask.kind === "enforce") return undefined;
  if (plan.devices.includes(network.decommissioned!)) return `${network.decommissioned} was decommissioned`;
  const changed = touched(base, next).find(
    (place) =>
      (desired.nodes[place] !== base.nodes[place] && ask.kind !== "decommission") ||
      !same(owners(desired, place), owners(base, place)),
  );
  const service = differing(base.services, next.services).find(
    (name) => !same(desired.services[name], base.services[name]),
  );
  const document = differing(base.documents, next.documents).find(
    (name) => desired.documents[name] !== base.documents[name],
  );
  if ((changed ?? service ?? document) !== undefined)
    return `${changed ?? service ?? document} has changed since planning`;
  if (network.isSuperseded(ask, plan.survives)) return "a later commit was planned";
  return network.guards(patched(desired, base, next), ask.kind === "revert" && ask.plan.state === "partial");
}

/** Why the plan must not write to the device now. */
export function obstacleOf(network: Network, plan: Plan, device: string): string | undefined {
  const writes = plan.writes.filter((place) => deviceOf(place) === device);
  if (writes.length === 0) return undefined;
  if (network.down.has(device)) return `${device} is down`;
  if (device === CLI && !network.mayWriteCli) return UNTESTED;
  const goal = plan.committed === undefined ? patched(network.desired, plan.base, plan.next) : network.desired;
  if (writes.some((place) => goal.nodes[place] !== plan.next.nodes[place]))
    return `a newer decision stands on ${device}`;
  if (differing(plan.seen, network.running).some((place) => deviceOf(place) === device))
    return `${device} has changed since planning`;
  if (device === CLI && lostPrefixes(plan).length > 0) return `${device} loses ${lostPrefixes(plan).join()}`;
  return pauseOf(network, plan, device);
}

/** A pause that certainly stops the plan. A put may still override a node of another, paused service. */
export function pauseOf(network: Network, { ask, base, next, writes }: Plan, device: string): string | undefined {
  const own = writes.filter((place) => deviceOf(place) === device);
  const isForService = ask.kind === "put" || ask.kind === "remove" || "services" in ask;
  const services = own.flatMap((place) =>
    isForService
      ? unique([...owners(base, place), ...owners(next, place)]).filter(
          (name) => base.services[name]?.output[place] !== next.services[name]?.output[place],
        )
      : owners(network.desired, place),
  );
  const paused = [...(own.length > 0 ? [device] : []), ...services].find((name) => network.paused.has(name));
  return paused && `${paused} is paused`;
}

/** Whether anything could keep the plan from this device. If not, it must be applied. */
export function hasExcuse(network: Network, plan: Plan, device: string | undefined): boolean {
  if (network.holds.sharedBy(plan).length > 0 || network.holds.mayBeAlteredBy(plan)) return true;
  const services = [
    ...differing(plan.base.services, plan.next.services),
    ...(plan.ask.kind === "put"
      ? plan.ask.instances.map(({ name }) => name)
      : "services" in plan.ask
        ? plan.ask.services
        : []),
    // The plan also stores the status of these, which covers all their targets.
    ...differing(plan.base.nodes, plan.next.nodes).flatMap((place) => owners(plan.base, place)),
  ];
  const targets = services.flatMap((name) => plan.next.services[name]?.instance.targets ?? []);
  const subjects = ["shared", ...plan.devices, ...services, ...targets];
  if (network.events.slice(plan.time).some((event) => event.some((subject) => subjects.includes(subject)))) return true;
  if (device === undefined)
    return differing(plan.base.services, plan.next.services).some((name) => network.paused.has(name));
  const served = plan.writes
    .filter((place) => deviceOf(place) === device)
    .flatMap((place) => [plan.base, plan.next].flatMap((each) => owners(each, place)));
  return (
    network.down.has(device) ||
    network.interrupted.includes(device) ||
    plan.unread.includes(device) ||
    (device === CLI && lostPrefixes(plan).length > 0) ||
    [device, ...served].some((name) => network.paused.has(name))
  );
}
