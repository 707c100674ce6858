/** One leaf on every device: Tenure's plan and apply beside a Python script, by elapsed time. */
import { fileURLToPath } from "node:url";
import type { PlanOptions } from "../../contract/workflows.ts";
import { type Figure, type Sample, comparedFigure } from "../figure.ts";
import { inTurn, runProgram } from "../measure.ts";
import { LOGIN, mtuEdit } from "./devices.ts";
import type { FleetLab } from "./lab.ts";

const PYTHON = fileURLToPath(new URL("../../.venv/bin/python", import.meta.url));
const SCRIPT = fileURLToPath(new URL("peer.py", import.meta.url));
const PEER_MTU = 9000;

export interface Comparison {
  readonly name: string;
  readonly policy: PlanOptions["policy"];
  readonly runner: "threads" | "nornir";
  readonly runs: number;
  readonly warmUp: "one" | "none";
  readonly atMost: number;
}

/** Needs imported devices. */
export async function againstPeer(lab: FleetLab, comparison: Comparison): Promise<Figure> {
  const { name, policy, runner, atMost } = comparison;
  const sides = { ours: () => lab.changeLeaf(policy), peer: () => runPeer(lab, runner) };
  const { ours, peer } = await inTurn(sides, comparison);
  const elapsed = ({ wall }: Sample): Sample => ({ wall, cpu: wall });
  const note = `elapsed time; CPU time without the devices: ${ours.cpu.toFixed(1)} s against ${peer.cpu.toFixed(1)} s`;
  return comparedFigure({ name, ours: elapsed(ours), peer: elapsed(peer), atMost, note });
}

async function runPeer({ devices, mtu }: FleetLab, runner: Comparison["runner"]): Promise<Sample> {
  const task = { ...LOGIN, ports: devices.map(({ port }) => port), edit: mtuEdit(PEER_MTU), expected: `>${PEER_MTU}<` };
  const run = await runProgram(PYTHON, [SCRIPT, runner, JSON.stringify(task)]);
  if (run.code !== 0) throw new Error(`peer.py ${runner} exited with ${run.code}: ${run.stderr.slice(-2000)}`);
  // Leaves no drift for Tenure's next turn.
  for (const { simulator } of devices) simulator.edit(mtuEdit(mtu));
  return run;
}
