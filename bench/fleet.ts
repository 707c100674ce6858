/** Bench `fleet`: whole commands through the CLI, Temporal and SSH, on simulated devices that share one service. Needs Linux. */
import type { Bench, BenchOptions, Figure } from "./figure.ts";
import { againstPeer } from "./fleet/against-peer.ts";
import type { FleetShape } from "./fleet/devices.ts";
import { memoryFigures, scaleFigures } from "./fleet/growth.ts";
import { withFleet } from "./fleet/lab.ts";
import { rebuildFigures } from "./fleet/rebuild.ts";

const DEFAULT_LEAFS = 500;

export const fleetBench: Bench = {
  name: "fleet",
  about: "import, drift, plan and apply on many devices, against ncclient and Nornir",
  sizes: { items: 5_000_000 },
  parts: {
    change: changeFigures,
    latency: latencyFigures,
    "large-device": largeDeviceFigures,
    rebuild: rebuildFigures,
    scale: (options) => scaleFigures(shapeOf(options, 2000)),
    memory: (options) => withFleet(shapeOf(options, 100), memoryFigures),
  },
};

function shapeOf({ devices, leafs }: BenchOptions, defaultDevices: number): FleetShape {
  return { devices: devices ?? defaultDevices, leafs: leafs > 0 ? leafs : DEFAULT_LEAFS };
}

function changeFigures(options: BenchOptions): Promise<readonly Figure[]> {
  return withFleet(shapeOf(options, 100), async (lab) => {
    await lab.importAll();
    const figures: Figure[] = [];
    for (const policy of ["all-or-nothing", "per-device"] as const) {
      const name = `one leaf on ${lab.devices.length} devices, ${policy}, against ncclient in 50 threads`;
      const warmUp = figures.length === 0 ? "one" : "none";
      figures.push(await againstPeer(lab, { name, policy, runner: "threads", runs: options.runs, warmUp, atMost: 4 }));
    }
    return figures;
  });
}

/** One run: it takes minutes, and most of that is waiting. */
function latencyFigures(options: BenchOptions): Promise<readonly Figure[]> {
  return withFleet({ ...shapeOf(options, 1000), latency: { roundTripMs: 30, commitMs: 1000 } }, async (lab) => {
    await lab.importAll();
    const name = `one leaf on ${lab.devices.length} devices, 30 ms round trips, 1 s commits, against Nornir`;
    return [
      await againstPeer(lab, { name, policy: "per-device", runner: "nornir", runs: 1, warmUp: "none", atMost: 1 }),
    ];
  });
}

function largeDeviceFigures({ leafs: given, runs }: BenchOptions): Promise<readonly Figure[]> {
  const leafs = given > 0 ? given : 100_000;
  return withFleet({ devices: 1, leafs }, async (lab) => {
    await lab.importAll();
    const name = `one leaf on a device of ${leafs} leafs, against ncclient`;
    return [
      await againstPeer(lab, { name, policy: "all-or-nothing", runner: "threads", runs, warmUp: "one", atMost: 3 }),
    ];
  });
}
