/** Cost per device and worker memory as the fleet grows and as plans accumulate. */
import { join } from "node:path";
import { type Figure, type Sample, boundedFigure, growthFigure, median } from "../figure.ts";
import { formatMegabytes, formatSeconds, markdownTable } from "../markdown.ts";
import { type FleetShape } from "./devices.ts";
import { type FleetLab, withFleet } from "./lab.ts";

const MAX_COST_GROWTH = 1.15;
const MAX_WORKER_MB = 3072;
const MAX_MEMORY_GROWTH = 1.1;
const SMALL_FLEET = 100;
const PLANS = 20;

type Steps = Readonly<Record<string, (lab: FleetLab) => Promise<Sample>>>;

const IMPORT_STEPS: Steps = { "First import": (lab) => lab.importAll() };

const CHANGE_STEPS: Steps = {
  "First change to all devices": (lab) => lab.changeLeaf("per-device"),
  "Next change to all devices": (lab) => lab.changeLeaf("per-device"),
  "Drift check": (lab) => lab.checkDrift(),
};

/** These have no goal for growth. */
const UPKEEP_STEPS: Steps = {
  "`tenure admin check`": (lab) => lab.timed("check", () => lab.tenure("admin", "check")),
  "`tenure admin backup`": (lab) =>
    lab.timed("backup", () => lab.tenure("admin", "backup", join(lab.folder, "backup"))),
  "`tenure history prune`": (lab) => lab.prune(),
};

const SIZES = {
  peakMb: "Peak memory of the server, with its device worker",
  temporalPeakMb: "Peak memory of Temporal's development server",
  importedDiskMb: "Data directory after the import",
  diskMb: "Data directory after two changes to all devices",
} as const;

interface Measured extends Readonly<Record<keyof typeof SIZES, number>> {
  readonly devices: number;
  readonly samples: ReadonlyMap<string, Sample>;
}

export async function scaleFigures(shape: FleetShape): Promise<readonly Figure[]> {
  const small = await withFleet({ ...shape, devices: Math.min(SMALL_FLEET, Math.ceil(shape.devices / 4)) }, runSteps);
  const large = await withFleet(shape, runSteps);
  const costs = (step: string): ReadonlyMap<number, number> =>
    new Map([small, large].map((fleet) => [fleet.devices, sampleOf(fleet, step).cpu / fleet.devices]));
  const size = (name: string, field: "peakMb" | "diskMb"): Parameters<typeof boundedFigure>[0] => ({
    name: `${name}, ${shape.devices} devices of ${shape.leafs} leafs`,
    unit: "MB",
    ours: large[field],
    note: `${small[field].toFixed(0)} MB at ${small.devices} devices`,
  });
  const note = "CPU time of worker, Temporal and CLI";
  return [
    ...Object.keys({ ...IMPORT_STEPS, ...CHANGE_STEPS }).map((step) =>
      growthFigure({
        name: `cost per device: ${step.toLowerCase()}`,
        costs: costs(step),
        atMost: MAX_COST_GROWTH,
        note,
      }),
    ),
    boundedFigure({
      ...size("peak memory of server and worker, with check, backup and prune", "peakMb"),
      atMost: MAX_WORKER_MB,
    }),
    {
      ...boundedFigure(size("data directory", "diskMb")),
      markdown: `${sizeTable([small, large])}\n\n${timeTable([small, large])}`,
    },
  ];
}

async function runSteps(lab: FleetLab): Promise<Measured> {
  const samples = new Map<string, Sample>();
  const run = async (steps: Steps): Promise<void> => {
    for (const [name, step] of Object.entries(steps)) samples.set(name, await step(lab));
  };
  await run(IMPORT_STEPS);
  const importedDiskMb = lab.diskBytes() / 2 ** 20;
  await run(CHANGE_STEPS);
  const diskMb = lab.diskBytes() / 2 ** 20;
  await run(UPKEEP_STEPS);
  const peaks = { peakMb: lab.worker().peakMb, temporalPeakMb: lab.temporal().peakMb };
  return { devices: lab.devices.length, samples, importedDiskMb, diskMb, ...peaks };
}

function sampleOf({ samples }: Measured, step: string): Sample {
  return samples.get(step) ?? { wall: Number.NaN, cpu: Number.NaN };
}

function fleetName({ devices }: Measured): string {
  return `${devices.toLocaleString("en-US")} devices`;
}

function sizeTable(fleets: readonly Measured[]): string {
  const fields = Object.keys(SIZES) as (keyof typeof SIZES)[];
  const rows = fields.map((field) => [SIZES[field], ...fleets.map((fleet) => formatMegabytes(fleet[field]))]);
  return markdownTable(["Memory and disk", ...fleets.map(fleetName)], rows);
}

function timeTable(fleets: readonly Measured[]): string {
  const head = fleets.flatMap((fleet) => [`${fleetName(fleet)}, elapsed`, `${fleetName(fleet)}, CPU`]);
  const cells = ({ wall, cpu }: Sample): readonly string[] => [formatSeconds(wall), formatSeconds(cpu)];
  const steps = Object.keys({ ...IMPORT_STEPS, ...CHANGE_STEPS, ...UPKEEP_STEPS });
  const rows = steps.map((step) => [step, ...fleets.flatMap((fleet) => cells(sampleOf(fleet, step)))]);
  return markdownTable(["Work", ...head], rows);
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
