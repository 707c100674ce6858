/** Start-up of the command line, against a Node process that does nothing. */
import { launcher } from "../client/demo/run-tenure.ts";
import { type Bench, type Figure, type Sample, comparedFigure } from "./figure.ts";
import { withTenure } from "./fleet/lab.ts";
import { inTurn, runProgram } from "./measure.ts";

const GOAL = 4;

export const cliBench: Bench = {
  name: "cli",
  about: "start-up of the command line, against bare Node",
  sizes: {},
  parts: {
    help: ({ runs }) => startUp(["--help"], runs),
    api: ({ runs }) => withTenure(() => startUp(["device", "list"], runs)),
  },
};

async function startUp(args: readonly string[], runs: number): Promise<readonly Figure[]> {
  // With this variable every Node process first parses certificates, which would flatter the ratio.
  delete process.env["NODE_EXTRA_CA_CERTS"];
  const samples = await inTurn({ ours: () => node(launcher, ...args), peer: () => node("--eval", "") }, { runs });
  const note = "the whole process; the peer is node with an empty script";
  return [comparedFigure({ name: `tenure ${args.join(" ")}`, ...samples, atMost: GOAL, note })];
}

async function node(...args: readonly string[]): Promise<Sample> {
  const run = await runProgram(process.execPath, args);
  if (run.code !== 0) throw new Error(`node ${args.join(" ")} exited with ${String(run.code)}: ${run.stderr}`);
  return run;
}
