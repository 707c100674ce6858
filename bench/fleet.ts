/** Bench `fleet`: whole commands through the CLI, Temporal and SSH, on simulated devices that share one service. Needs Linux. */
import {
  type Bench,
  type BenchOptions,
  type Figure,
  type Sample,
  boundedFigure,
  comparedFigure,
  median,
  medianSample,
} from "./figure.ts";
import { againstPeer, elapsedFigure, runPeer } from "./fleet/against-peer.ts";
import { changeFigures, providerFigures } from "./fleet/changes.ts";
import { checkedChangeFigures, policyEditFigures } from "./fleet/checked-change.ts";
import { inertChangeFigures } from "./fleet/inert-change.ts";
import { fullTableFigures } from "./fleet/full-table.ts";
import type { FleetShape } from "./fleet/devices.ts";
import { memoryFigures, scaleFigures } from "./fleet/growth.ts";
import { type FleetLab, withFleet } from "./fleet/lab.ts";
import { largePlanFigures } from "./fleet/large-plan.ts";
import { rebuildFigures } from "./fleet/rebuild.ts";
import { serverFigures } from "./fleet/server-costs.ts";
import { inTurn } from "./measure.ts";
import { deviceSizeFigures } from "./fleet/device-size.ts";
import { leafDiscoveryFigures } from "./fleet/discovery.ts";
import { soakFigures } from "./fleet/soak/soak.ts";
import { ageFigures } from "./fleet/age.ts";
import { runningFigures } from "./fleet/running.ts";
import { stateReportFigures } from "./fleet/state-report.ts";
import { heldFigures } from "./fleet/held.ts";
import { eachFigures, procedureFigures } from "./fleet/procedures.ts";
import { periodicCheckFigures } from "./fleet/periodic-checks.ts";
import { pullFigures } from "./fleet/pull.ts";
import { toolFigures } from "./fleet/tools.ts";
import { earlierChangeFigures, earlierHeldFigures } from "./fleet/earlier-commit.ts";

const LARGE_LEAFS = 10_000;
const SMALL_LEAFS = 100;

export const fleetBench: Bench = {
  name: "fleet",
  about: "import, drift, plan and apply on many devices, against ncclient, Nornir and Ansible",
  sizes: { items: 5_000_000 },
  parts: {
    change: (options) => changeFigures({ ...shapeOf(options, 100), model: "openconfig" }, options.runs),
    "small-entries": (options) => changeFigures({ ...shapeOf(options, 100), model: "small-entries" }, options.runs),
    providers: (options) => providerFigures({ ...shapeOf(options, 50), model: "openconfig" }, options.runs),
    plain: (options) => onlyChanges(shapeOf(options, 100), { runs: options.runs, atMost: 3, cpuAtMost: 4 }),
    import: importFigures,
    small: (options) => onlyChanges(shapeOf(options, 100, SMALL_LEAFS), { runs: options.runs, atMost: 2.5 }),
    openconfig: (options) => onlyChanges({ ...shapeOf(options, 50), model: "openconfig" }, options),
    "device-size": deviceSizeFigures,
    discovery: leafDiscoveryFigures,
    latency: latencyFigures,
    "large-device": largeDeviceFigures,
    "large-plan": largePlanFigures,
    rebuild: rebuildFigures,
    server: (options) => serverFigures(shapeOf(options, 30)),
    scale: (options) => scaleFigures(shapeOf(options, 1000)),
    tools: (options) => withFleet(shapeOf(options, 100, SMALL_LEAFS), (lab) => toolFigures(lab, options.runs)),
    age: (options) => withFleet(shapeOf(options, 8, SMALL_LEAFS), (lab) => ageFigures(lab, options.runs)),
    memory: (options) => withFleet(shapeOf(options, 100, 500), memoryFigures),
    periodic: (options) => withFleet(shapeOf(options, 1000, SMALL_LEAFS), periodicCheckFigures),
    running: (options) => runningFigures(shapeOf(options, 50), options.runs),
    state: (options) => stateReportFigures(shapeOf(options, 50), options.runs),
    checked: ({ runs }) => checkedChangeFigures(runs),
    "policy-edit": ({ runs }) => policyEditFigures(runs),
    inert: (options) => inertChangeFigures(shapeOf(options, 20, SMALL_LEAFS), options),
    "full-table": fullTableFigures,
    held: heldFigures,
    earlier: (options) => earlierChangeFigures(shapeOf(options, 100, SMALL_LEAFS), options),
    "earlier-held": earlierHeldFigures,
    procedure: (options) => procedureFigures(shapeOf(options, 10), options.runs),
    each: (options) => eachFigures(shapeOf(options, 200, SMALL_LEAFS)),
    pull: (options) => pullFigures({ ...shapeOf(options, 100, 500), model: "openconfig" }, options.runs),
    soak: soakFigures,
  },
};

function shapeOf({ devices, leafs }: BenchOptions, defaultDevices: number, defaultLeafs = LARGE_LEAFS): FleetShape {
  return { devices: devices ?? defaultDevices, leafs: leafs > 0 ? leafs : defaultLeafs };
}

/** Each of these happens once to a data directory, so each run has a new one. */
async function importFigures(options: BenchOptions): Promise<readonly Figure[]> {
  const shape = shapeOf(options, 100);
  const runs: FirstSteps[] = [];
  while (runs.length < options.runs) runs.push(await withFleet(shape, firstSteps));
  const of = (step: keyof FirstSteps["samples"]): Sample => medianSample(runs.map(({ samples }) => samples[step]));
  const [peer, imported] = [of("peer"), of("imported")];
  const bytes = median(runs.map(({ diskBytes }) => diskBytes)) / (shape.devices * shape.leafs);
  return [
    elapsedFigure({ name: "first import, against ncclient in 50 threads", ours: imported, peer, atMost: 3 }),
    elapsedFigure({ name: "the first change after a start, against that script", ours: of("cold"), peer, atMost: 4 }),
    elapsedFigure({ name: "drift check, against that script", ours: of("drift"), peer, atMost: 1.5 }),
    elapsedFigure({
      name: "prune with its rebuild, against that import",
      ours: of("pruned"),
      peer: imported,
      atMost: 0.5,
    }),
    boundedFigure({ name: "data directory before the prune", unit: "bytes/leaf", ours: bytes, atMost: 400 }),
  ];
}

interface FirstSteps {
  readonly samples: Record<"imported" | "cold" | "drift" | "peer" | "pruned", Sample>;
  readonly diskBytes: number;
}

async function firstSteps(lab: FleetLab): Promise<FirstSteps> {
  // A simulator is slow at its first read.
  await runPeer(lab, "threads");
  const imported = await lab.importAll();
  await lab.restart();
  const cold = await lab.changeLeaf("all-or-nothing");
  const [drift, peer, diskBytes] = [await lab.checkDrift(), await runPeer(lab, "threads"), lab.diskBytes()];
  return { samples: { imported, cold, drift, peer, pruned: await lab.prune() }, diskBytes };
}

interface Goals {
  readonly runs: number;
  readonly atMost?: number;
  readonly cpuAtMost?: number;
}

function onlyChanges(shape: FleetShape, goals: Goals): Promise<readonly Figure[]> {
  return withFleet(shape, async (lab) => {
    await lab.importAll();
    return oneLeafFigures(lab, shape, goals);
  });
}

async function oneLeafFigures(
  lab: FleetLab,
  { devices, leafs }: FleetShape,
  { runs, atMost, cpuAtMost }: Goals,
): Promise<readonly Figure[]> {
  const figures: Figure[] = [];
  for (const policy of ["all-or-nothing", "per-device"] as const) {
    const name = `one leaf on ${devices} devices of ${leafs} leafs, ${policy}, against ncclient in 50 threads`;
    const sides = { ours: () => lab.changeLeaf(policy), peer: () => runPeer(lab, "threads") };
    const pair = await inTurn(sides, { runs, warmUp: figures.length === 0 ? "one" : "none" });
    figures.push(elapsedFigure({ name, ...pair, ...(atMost && { atMost }) }));
    if (cpuAtMost !== undefined)
      figures.push(comparedFigure({ name: "the same, CPU time", ...pair, atMost: cpuAtMost }));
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
