/** Bench `fleet`: whole commands through the CLI, Temporal and SSH, on simulated devices that share one service. Needs Linux. */
import { type Bench, type BenchOptions, type Figure, type Sample, boundedFigure } from "./figure.ts";
import { againstPeer, elapsedFigure, runPeer } from "./fleet/against-peer.ts";
import type { FleetShape } from "./fleet/devices.ts";
import { memoryFigures, scaleFigures } from "./fleet/growth.ts";
import { type FleetLab, withFleet } from "./fleet/lab.ts";
import { largePlanFigures } from "./fleet/large-plan.ts";
import { rebuildFigures } from "./fleet/rebuild.ts";
import { serverFigures } from "./fleet/server-costs.ts";
import { inTurn } from "./measure.ts";

const LARGE_LEAFS = 10_000;
const SMALL_LEAFS = 100;

export const fleetBench: Bench = {
  name: "fleet",
  about: "import, drift, plan and apply on many devices, against ncclient and Nornir",
  sizes: { items: 5_000_000 },
  parts: {
    change: changeFigures,
    small: smallFigures,
    latency: latencyFigures,
    "large-device": largeDeviceFigures,
    "large-plan": largePlanFigures,
    rebuild: rebuildFigures,
    server: (options) => serverFigures(shapeOf(options, 30)),
    scale: (options) => scaleFigures(shapeOf(options, 1000)),
    memory: (options) => withFleet(shapeOf(options, 100, 500), memoryFigures),
  },
};

function shapeOf({ devices, leafs }: BenchOptions, defaultDevices: number, defaultLeafs = LARGE_LEAFS): FleetShape {
  return { devices: devices ?? defaultDevices, leafs: leafs > 0 ? leafs : defaultLeafs };
}

function changeFigures(options: BenchOptions): Promise<readonly Figure[]> {
  const shape = shapeOf(options, 100);
  const fleet = `${String(shape.devices)} devices of ${String(shape.leafs)} leafs`;
  return withFleet(shape, async (lab) => {
    const imported = await lab.importAll();
    const changes = await oneLeafFigures(lab, { fleet, runs: options.runs, atMost: 5 });
    const { ours, peer } = await inTurn(
      { ours: () => lab.checkDrift(), peer: () => runPeer(lab, "threads") },
      { runs: options.runs, warmUp: "none" },
    );
    const bytes = lab.diskBytes() / (shape.devices * shape.leafs);
    return [
      ...changes,
      elapsedFigure({ name: `drift check of ${fleet}, against that script`, ours, peer, atMost: 1.5 }),
      elapsedFigure({ name: `first import of ${fleet}, against that script`, ours: imported, peer, atMost: 8 }),
      boundedFigure({ name: "data directory after these steps", unit: "bytes/leaf", ours: bytes, atMost: 400 }),
      boundedFigure({ name: "peak memory of server and worker", unit: "MB", ours: lab.worker().peakMb }),
    ];
  });
}

function smallFigures(options: BenchOptions): Promise<readonly Figure[]> {
  const shape = shapeOf(options, 100, SMALL_LEAFS);
  return withFleet(shape, async (lab) => {
    await lab.importAll();
    const fleet = `${String(shape.devices)} devices of ${String(shape.leafs)} leafs`;
    return oneLeafFigures(lab, { fleet, runs: options.runs, atMost: 2.5 });
  });
}

async function oneLeafFigures(
  lab: FleetLab,
  { fleet, runs, atMost }: { readonly fleet: string; readonly runs: number; readonly atMost: number },
): Promise<readonly Figure[]> {
  const figures: Figure[] = [];
  for (const policy of ["all-or-nothing", "per-device"] as const) {
    const name = `one leaf on ${fleet}, ${policy}, against ncclient in 50 threads`;
    const warmUp = figures.length === 0 ? "one" : "none";
    const work = (): Promise<Sample> => lab.changeLeaf(policy);
    figures.push(await againstPeer(lab, { name, work, runner: "threads", runs, warmUp, atMost }));
  }
  return figures;
}

/** One run: it takes minutes, and most of that is waiting. */
function latencyFigures(options: BenchOptions): Promise<readonly Figure[]> {
  return withFleet(
    { ...shapeOf(options, 1000, SMALL_LEAFS), latency: { roundTripMs: 30, commitMs: 1000 } },
    async (lab) => {
      await lab.importAll();
      const name = `one leaf on ${lab.devices.length} devices, 30 ms round trips, 1 s commits, against Nornir`;
      return [
        await againstPeer(lab, {
          name,
          work: () => lab.changeLeaf("per-device"),
          runner: "nornir",
          runs: 1,
          warmUp: "none",
          atMost: 1,
        }),
      ];
    },
  );
}

function largeDeviceFigures({ leafs: given, runs }: BenchOptions): Promise<readonly Figure[]> {
  const leafs = given > 0 ? given : 100_000;
  return withFleet({ devices: 1, leafs }, async (lab) => {
    await lab.importAll();
    const name = `one leaf on a device of ${leafs} leafs, against ncclient`;
    return [
      await againstPeer(lab, {
        name,
        work: () => lab.changeLeaf("all-or-nothing"),
        runner: "threads",
        runs,
        warmUp: "one",
        atMost: 3,
      }),
    ];
  });
}
