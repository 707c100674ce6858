/** How the cost of discovery grows with devices, and with the resources of one: read, proof and files, without the graph. */
import type { Schema } from "../../model/schema.ts";
import { compileYang } from "../../model/yang/compile-yang.ts";
import type { DesiredDevice, DesiredItem } from "../../services/desired-state.ts";
import { discoverDevice } from "../../services/discovery/discover-device.ts";
import { type DeviceFindings, mergeFindings } from "../../services/discovery/merge-findings.ts";
import { startClock } from "../clock.ts";
import { type BenchOptions, type Figure, boundedFigure, median } from "../figure.ts";
import { valueOf } from "../model/loading.ts";
import { SMALL_MODULES } from "./small-modules.ts";

interface Size {
  readonly devices: number;
  readonly ports: number;
}

const CASES: readonly (readonly [string, Size, Size])[] = [
  ["discovery on 1,000 devices, against 100", { devices: 100, ports: 2 }, { devices: 1000, ports: 2 }],
  ["discovery of 1,000 interfaces on a device, against 100", { devices: 1, ports: 100 }, { devices: 1, ports: 1000 }],
];

export async function discoveryFigures({ runs }: BenchOptions): Promise<readonly Figure[]> {
  const schema = valueOf(compileYang(SMALL_MODULES, { implement: "all", features: "all" }));
  const figures: Figure[] = [];
  for (const [name, few, many] of CASES) {
    await cost(schema, few, 3);
    const costs = { small: [] as number[], large: [] as number[] };
    for (let run = 0; run < runs; run += 1) {
      // Ten small discoveries make as much garbage as a large one.
      costs.small.push(await cost(schema, few, 10));
      costs.large.push(await cost(schema, many, 1));
    }
    const [small, large] = [median(costs.small), median(costs.large)];
    const note = `CPU time: ${(small * 1000).toFixed(0)} ms and ${(large * 1000).toFixed(0)} ms`;
    figures.push(boundedFigure({ name, unit: "times", ours: large / small, atMost: 12, note }));
  }
  return figures;
}

async function cost(schema: Schema, { devices, ports }: Size, times: number): Promise<number> {
  const stop = startClock();
  for (let turn = 0; turn < times; turn += 1) {
    const all: DeviceFindings[] = [];
    for (let index = 0; index < devices; index += 1) {
      const desired = configuration(`r${String(index)}`, ports);
      const target = { id: desired.device, device: desired.name, schema, desired, services: [], isSecret: () => false };
      all.push({ device: desired.name, ...(await discoverDevice(target, { breathe: () => Promise.resolve() })) });
    }
    const targets = mergeFindings(all, []).files.flatMap(({ services }) => services.flatMap((each) => each.targets));
    if (targets.length !== devices * ports) throw new Error("discovery did not find every interface");
  }
  return stop().cpu / times;
}

/** Every other interface is the same on all devices. */
function configuration(name: string, ports: number): DesiredDevice {
  const items = new Map<string, DesiredItem>();
  const add = (item: DesiredItem["item"]): void =>
    void items.set(item.path, { item, setBy: { kind: "import" }, since: 1, retained: false });
  for (let index = 0; index < ports; index += 1) {
    const port = `eth${String(index)}`;
    const path = `/openconfig-interfaces:interfaces/interface[name='${port}']`;
    add({ kind: "entry", path, keyTypes: ["string"] });
    const leafs = {
      name: port,
      type: "ethernetCsmacd",
      enabled: "true",
      description: index % 2 === 0 ? name : "spare",
    };
    for (const [leaf, text] of Object.entries(leafs))
      add({
        kind: "leaf",
        path: `${path}/config/${leaf}`,
        value: { kind: "plain", type: "string", text },
        origin: "set",
      });
  }
  return { device: name, name, moduleSet: "", items, links: [] };
}
