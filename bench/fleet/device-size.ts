/** The CPU time of changing one leaf as the device grows, apart from receiving and hashing its replies. */
import { type BenchOptions, type Figure, growthFigure, median, medianSample } from "../figure.ts";
import { runWork } from "../measure.ts";
import { LOGIN } from "./devices.ts";
import { type FleetLab, withFleet } from "./lab.ts";
import { PROTOCOLS } from "../protocols/clients.ts";

const LEAFS = [10_000, 100_000];
/** Of a per-device plan, planning included. */
const READS = 8;

export async function deviceSizeFigures({ devices = 1, runs }: BenchOptions): Promise<readonly Figure[]> {
  const costs = new Map<number, number>();
  for (const leafs of LEAFS) costs.set(leafs, await withFleet({ devices, leafs }, (lab) => ownCpu(lab, runs)));
  const note = "CPU time of server and worker for each device, without Temporal and the CLI";
  return [growthFigure({ name: `one leaf on ${devices} device(s), by leafs`, costs, atMost: 2, note })];
}

async function ownCpu(lab: FleetLab, runs: number): Promise<number> {
  await lab.importAll();
  const seconds: number[] = [];
  while (seconds.length <= runs) {
    const before = lab.worker().cpu;
    await lab.changeLeaf("per-device");
    seconds.push(lab.worker().cpu - before);
  }
  const [endpoint] = lab.devices.map(({ simulator }) => PROTOCOLS["netconf"]?.endpoint(simulator));
  const { samples } = await runWork("fleet/receive-work.ts", [JSON.stringify({ ...LOGIN, endpoint, reads: READS })]);
  return median(seconds.slice(1)) / lab.devices.length - medianSample(samples).cpu;
}
