/** The devices whose desired state has, or may get at any moment, a temporary change of a procedure, such as a drain. */
import { PlanState } from "../../../contract/plan-state.ts";
import { selects } from "../../../model/device-selector.ts";
import type { PulledDirectory } from "./last-applied.ts";
import type { CacheContext } from "../../base/caches.ts";
import { allInEffect } from "../../delivery/procedures/in-effect.ts";
import { readRun } from "../../delivery/procedures/run/procedure-run.ts";
import { planFootprint } from "../../delivery/plans/plan-footprint.ts";

export interface Held {
  /** The procedure, by device id. */
  readonly devices: ReadonlyMap<string, string>;
  /** A step may have changed, narrowed or removed these services. */
  readonly services: ReadonlySet<string>;
}

/** As far as the directory's files or stored services target them. */
export function heldIn(
  all: Held["devices"],
  { documents, services, present }: Pick<PulledDirectory, "documents" | "services" | "present">,
  loaded: readonly string[],
): Held {
  const devices = new Map([...all].filter(([id]) => loaded.includes(id)));
  const names = new Set<string>();
  for (const device of present.inventory.devices) {
    const procedure = all.get(device.id);
    if (procedure === undefined) continue;
    const stored = services.filter(({ targets }) => targets.includes(device.id));
    const filed = documents.instances.filter(({ targets }) => targets.some(({ name }) => selects(name, device)));
    for (const { name } of [...stored, ...filed]) names.add(name);
    if (stored.length + filed.length > 0) devices.set(device.id, procedure);
  }
  return { devices, services: names };
}

export async function heldDevices(context: CacheContext): Promise<ReadonlyMap<string, string>> {
  const { store } = context;
  const held = new Map<string, string>();
  const ids = new Map((await store.devices()).map(({ name, id }) => [name, id]));
  for (const view of await store.plans([PlanState.applying, PlanState.partial])) {
    if (view.plan.isProcedure !== true) continue;
    const run = await readRun(store, view);
    const temporary = (run === undefined ? [] : await allInEffect(store, run)).filter((each) => each.isTemporary);
    const drained = temporary.flatMap(({ devices }) => devices.flatMap((name) => ids.get(name) ?? []));
    const reserved = view.state === PlanState.applying ? (await planFootprint(context, view.plan)).devices : [];
    for (const id of [...drained, ...reserved]) held.set(id, view.plan.plan);
  }
  return held;
}
