/** One leaf on every device: as the first change after an import, as a repeated one, and as the first after a start. */
import { type Figure, type Sample, comparedFigure, medianSample } from "../figure.ts";
import { elapsedFigure, runPeer } from "./against-peer.ts";
import type { FleetShape } from "./devices.ts";
import { type FleetLab, withFleet } from "./lab.ts";

type Samples<Step extends string> = Readonly<Record<Step, Sample>>;
type WarmStep = "first" | "repeated" | "planning";

export async function changeFigures(shape: FleetShape, runs: number): Promise<readonly Figure[]> {
  const of = await onNewFleets(shape, runs, allSteps);
  const peer = of("peer");
  const named = (work: string): string => `${shape.model ?? "plain"}: ${work}`;
  return [
    comparedFigure({
      name: named("first change after an import, against ncclient"),
      ours: of("first"),
      peer,
      atMost: 4,
    }),
    comparedFigure({ name: named("repeated change"), ours: of("repeated"), peer, atMost: 3 }),
    elapsedFigure({ name: named("first change after a start"), ours: of("cold"), peer, atMost: 4 }),
    comparedFigure({
      name: named("planning, against a drift check"),
      ours: of("planning"),
      peer: of("drift"),
      atMost: 1.3,
    }),
  ];
}

export async function providerFigures(shape: FleetShape, runs: number): Promise<readonly Figure[]> {
  const netconf = await onNewFleets(shape, runs, warmSteps);
  const figures: Figure[] = [];
  for (const provider of ["gnmi", "restconf"] as const) {
    const of = await onNewFleets({ ...shape, provider }, runs, warmSteps);
    for (const step of ["first", "repeated"] as const) {
      const name = `${step} change over ${provider}, against NETCONF`;
      figures.push(comparedFigure({ name, ours: of(step), peer: netconf(step), atMost: 1.3 }));
    }
  }
  return figures;
}

/** The median of each step. A first change happens once to a data directory, so each run has a new one. */
async function onNewFleets<Step extends string>(
  shape: FleetShape,
  runs: number,
  steps: (lab: FleetLab) => Promise<Samples<Step>>,
): Promise<(step: Step) => Sample> {
  const samples: Samples<Step>[] = [];
  while (samples.length < runs) samples.push(await withFleet(shape, steps));
  return (step) => medianSample(samples.map((each) => each[step]));
}

async function warmSteps(lab: FleetLab): Promise<Samples<WarmStep>> {
  await lab.importAll();
  const first = await lab.changeLeaf("all-or-nothing");
  const repeated = await lab.changeLeaf("all-or-nothing");
  return { first, repeated, planning: repeated.planning };
}

async function allSteps(lab: FleetLab): Promise<Samples<WarmStep | "drift" | "peer" | "cold">> {
  const warm = await warmSteps(lab);
  const drift = await lab.checkDrift();
  const peer = await runPeer(lab, "threads");
  await lab.restart();
  return { ...warm, drift, peer, cold: await lab.changeLeaf("all-or-nothing") };
}
