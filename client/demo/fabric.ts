/** Two spines and two leaves on real FRR, configured by examples/maintenance/lab. */
// oxlint-disable-next-line no-restricted-imports -- It reads only files of the package.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { packageRoot } from "../../runtime/package-root.ts";
import { BrokenStory } from "./fact.ts";
import { FrrRouter, type Tracker } from "./frr-router.ts";

export const SPINES = ["spine1", "spine2"] as const;
export type SpineName = (typeof SPINES)[number];
export type Fabric = Readonly<Record<SpineName | "leaf1" | "leaf2", FrrRouter>>;

const CONVERGENCE_MS = 120_000;
const PAUSE_MS = 250;

export async function startFabric(tracked: Tracker): Promise<Fabric> {
  const start = (name: string): Promise<FrrRouter> => tracked(FrrRouter.start(name, ["zebra", "staticd", "bgpd"]));
  const spine1 = await start("spine1");
  const spine2 = await start("spine2");
  const leaf1 = await start("leaf1");
  const leaf2 = await start("leaf2");
  for (const spine of [spine1, spine2]) for (const leaf of [leaf1, leaf2]) await spine.connect(leaf);
  const fabric = { spine1, spine2, leaf1, leaf2 };
  for (const router of Object.values(fabric)) await configure(router);
  await converged(fabric);
  return fabric;
}

async function configure(router: FrrRouter): Promise<void> {
  const lines = await readFile(join(packageRoot, "examples/maintenance/lab", `${router.name}.cfg`), "utf8");
  await router.vtysh(`configure\n${lines}`);
}

/** Returns when each leaf uses both spines, and each spine has a route to both leaves. */
export async function converged(fabric: Fabric): Promise<void> {
  const deadline = performance.now() + CONVERGENCE_MS;
  for (const router of Object.values(fabric)) {
    while ((await bgpPorts(router)).size < 2) {
      if (performance.now() > deadline) throw new BrokenStory(`${router.name} has no BGP routes on both of its ports`);
      await setTimeout(PAUSE_MS);
    }
  }
}

async function bgpPorts(router: FrrRouter): Promise<ReadonlySet<string>> {
  const routes = await router.run("ip", "route", "show", "proto", "bgp");
  return new Set(routes.match(/\bto-\w+/gu));
}
