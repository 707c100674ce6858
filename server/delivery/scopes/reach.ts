/** What a request, a proposal or a plan acts on. */
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import { instancesEqual } from "../../../services/ownership/instance-differences.ts";
import { splitServices } from "../../../services/ports/splits.ts";
import { type PlanParts, planScope } from "../../base/stored/plan-scope.ts";
import { planParts } from "../../base/stored/stored-plan.ts";
import { stepBodies } from "../../base/stored/stored-procedure.ts";

export interface Reach {
  /** Device ids. `service` is set if the device counts only as a target of that service. */
  readonly devices: readonly { readonly id: string; readonly service?: string }[];
  /** Descriptions of the parts that no selector can cover. */
  readonly fleetWide: readonly string[];
}

export function deviceReach(ids: readonly string[]): Reach {
  return { devices: ids.map((id) => ({ id })), fleetWide: [] };
}

export function fleetReach(...fleetWide: readonly string[]): Reach {
  return { devices: [], fleetWide };
}

export function joinReach(parts: readonly Reach[]): Reach {
  return { devices: parts.flatMap(({ devices }) => devices), fleetWide: parts.flatMap(({ fleetWide }) => fleetWide) };
}

export function serviceReach({ name, targets }: Pick<ServiceState, "name" | "targets">): Reach {
  if (targets.length === 0) return fleetReach(`service ${name}, which has no devices`);
  return { devices: targets.map((id) => ({ id, service: name })), fleetWide: [] };
}

/**
 * A changed service counts with its old and its new targets, because its parameters hold for all of them.
 * One that only gives a port to a copy does not: the copy counts.
 */
export async function changeReach(store: GraphStore, parts: PlanParts): Promise<Reach> {
  const { body } = parts;
  const devices = deviceReach(planScope(parts).map(({ device }) => device));
  if (body === undefined) return devices;
  const services = new Map((body.services.length === 0 ? [] : await store.services()).map((each) => [each.name, each]));
  const split = splitServices(body, services);
  const targets = body.services.flatMap((write) => {
    const present = services.get(write.name);
    if (split.has(write.name)) return [];
    if (write.kind === "remove") return present === undefined ? [] : [present];
    if (present === undefined) return [write];
    return instancesEqual(present, write) ? [] : [present, write];
  });
  const documents = [...body.definitions.map(({ name }) => name), ...(body.removedDefinitions ?? [])];
  return joinReach([
    devices,
    ...targets.map(serviceReach),
    fleetReach(...documents.map((name) => `the shared document ${name}`)),
  ]);
}

export async function planReach(store: GraphStore, plan: PlanRecord): Promise<Reach> {
  const parts = await planParts(store, plan);
  if (parts === undefined) return fleetReach("the goal file of a host");
  const reaches = [await changeReach(store, parts)];
  for (const body of plan.isProcedure ? await stepBodies(store, plan) : [])
    reaches.push(await changeReach(store, { sections: [], body }));
  return joinReach(reaches);
}
