/** Tenure's work on every device beside a Python script or a playbook that changes one leaf there, by elapsed time. */
import { fileURLToPath } from "node:url";
import { type Figure, type Sample, comparedFigure } from "../figure.ts";
import { inTurn, runProgram } from "../measure.ts";
import { runAnsible } from "./ansible.ts";
import { type FleetDevice, LOGIN } from "./devices.ts";
import { mtuEdit } from "./models.ts";
import { type FleetLab, requireMtu } from "./lab.ts";

const PYTHON = fileURLToPath(new URL("../../.venv/bin/python", import.meta.url));
const SCRIPT = fileURLToPath(new URL("peer.py", import.meta.url));
const PEER_MTU = 9000;

export type Runner = "threads" | "nornir" | "ansible";

export interface Comparison {
  readonly name: string;
  readonly work: () => Promise<Sample>;
  readonly runner: Runner;
  readonly runs: number;
  readonly warmUp: "one" | "none";
  readonly atMost: number;
}

/** Needs imported devices. */
export async function againstPeer(lab: FleetLab, comparison: Comparison): Promise<Figure> {
  const sides = { ours: comparison.work, peer: () => runPeer(lab, comparison.runner) };
  return elapsedFigure({ ...comparison, ...(await inTurn(sides, comparison)) });
}

/** Makes a figure compare elapsed times instead of CPU times. */
export function elapsed({ wall }: Sample): Sample {
  return { wall, cpu: wall };
}

export function elapsedFigure({
  name,
  atMost,
  ours,
  peer,
}: {
  readonly name: string;
  readonly atMost?: number;
  readonly ours: Sample;
  readonly peer: Sample;
}): Figure {
  const note = `elapsed time; CPU time without the devices: ${ours.cpu.toFixed(1)} s against ${peer.cpu.toFixed(1)} s`;
  return comparedFigure({ name, ours: elapsed(ours), peer: elapsed(peer), ...(atMost && { atMost }), note });
}

/** Throws unless every device has the peer's change afterwards. */
export async function runPeer({ devices, mtu, model }: FleetLab, runner: Runner): Promise<Sample> {
  const edit = mtuEdit(PEER_MTU, model);
  const run = await (runner === "ansible" ? runAnsible(devices, edit) : runScript(devices, edit, runner));
  requireMtu(devices, PEER_MTU);
  // Leaves no drift for Tenure's next turn.
  for (const { simulator } of devices) simulator.edit(mtuEdit(mtu, model));
  return run;
}

async function runScript(devices: readonly FleetDevice[], edit: string, runner: Runner): Promise<Sample> {
  const task = { ...LOGIN, ports: devices.map(({ port }) => port), edit, expected: `>${PEER_MTU}<` };
  const run = await runProgram(PYTHON, [SCRIPT, runner, JSON.stringify(task)]);
  if (run.code !== 0) throw new Error(`peer.py ${runner} exited with ${run.code}: ${run.stderr.slice(-2000)}`);
  return run;
}
