/** Cost per device and worker memory as the fleet grows and as plans accumulate. */
import { join } from "node:path";
import { type Figure, type Sample, boundedFigure, growthFigure, median } from "../figure.ts";
import { type FleetShape } from "./devices.ts";
import { type FleetLab, withFleet } from "./lab.ts";

const MAX_COST_GROWTH = 1.15;
const MAX_WORKER_MB = 3072;
const MAX_MEMORY_GROWTH = 1.1;
const SMALL_FLEET = 100;
const PLANS = 20;

/** In the order in which they run. */
const STEPS: Readonly<Record<string, (lab: FleetLab) => Promise<Sample>>> = {
  "first import": (lab) => lab.importAll(),
  "plan and apply": (lab) => lab.changeLeaf("per-device"),
  "plan and apply again": (lab) => lab.changeLeaf("per-device"),
  drift: (lab) => lab.checkDrift(),
};

interface Measured {
  readonly devices: number;
  readonly cpuByStep: ReadonlyMap<string, number>;
  readonly peakMb: number;
  readonly diskMb: number;
}

export async function scaleFigures(shape: FleetShape): Promise<readonly Figure[]> {
  const small = await withFleet({ ...shape, devices: Math.min(SMALL_FLEET, Math.ceil(shape.devices / 4)) }, runSteps);
  const large = await withFleet(shape, runSteps);
  const costs = (step: string): ReadonlyMap<number, number> =>
    new Map([small, large].map(({ devices, cpuByStep }) => [devices, (cpuByStep.get(step) ?? Number.NaN) / devices]));
  const size = (name: string, field: "peakMb" | "diskMb"): Parameters<typeof boundedFigure>[0] => ({
    name: `${name}, ${shape.devices} devices of ${shape.leafs} leafs`,
    unit: "MB",
    ours: large[field],
    note: `${small[field].toFixed(0)} MB at ${small.devices} devices`,
  });
  const note = "CPU time of worker, Temporal and CLI";
  return [
    ...Object.keys(STEPS).map((step) =>
      growthFigure({ name: `cost per device: ${step}`, costs: costs(step), atMost: MAX_COST_GROWTH, note }),
    ),
    boundedFigure({
      ...size("peak memory of server and worker, with check, backup and prune", "peakMb"),
      atMost: MAX_WORKER_MB,
    }),
    boundedFigure(size("data directory", "diskMb")),
  ];
}

async function runSteps(lab: FleetLab): Promise<Measured> {
  const cpuByStep = new Map<string, number>();
  for (const [name, step] of Object.entries(STEPS)) cpuByStep.set(name, (await step(lab)).cpu);
  const diskMb = lab.diskBytes() / 2 ** 20;
  for (const words of [
    ["check"],
    ["backup", join(lab.folder, "backup")],
    ["history", "prune", "--before", new Date().toISOString()],
  ])
    await lab.timed(words[0] ?? "", () => lab.tenure(...words));
  return { devices: lab.devices.length, cpuByStep, peakMb: lab.worker().peakMb, diskMb };
}

export async function memoryFigures(lab: FleetLab): Promise<readonly Figure[]> {
  await lab.importAll();
  const resident: number[] = [];
  while (resident.length < PLANS) {
    await lab.changeLeaf("per-device");
    resident.push(lab.worker().residentMb);
  }
  const [early, late] = [median(resident.slice(5, 10)), median(resident.slice(-5))];
  return [
    boundedFigure({
      name: `worker memory over ${PLANS} plans on ${lab.devices.length} devices`,
      unit: "times",
      ours: late / early,
      atMost: MAX_MEMORY_GROWTH,
      note: `median of plans 6 to 10: ${early.toFixed(0)} MB; of the last five: ${late.toFixed(0)} MB`,
    }),
  ];
}
