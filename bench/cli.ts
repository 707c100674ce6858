/** Start-up of the command line, against a Node process that does nothing. */
import { launcher } from "../client/demo/run-tenure.ts";
import { type Bench, type Figure, type Sample, comparedFigure } from "./figure.ts";
import { withTenure } from "./fleet/lab.ts";
import { inTurn, runProgram } from "./measure.ts";

const GOAL = 4;
/** Each loads the code of another group of commands. */
const API_COMMANDS = ["history", "device list", "plan list", "service list"];

export const cliBench: Bench = {
  name: "cli",
  about: "start-up of the command line, against bare Node",
  sizes: {},
  parts: {
    help: ({ runs }) => startUp(["--help"], runs),
    api: ({ runs }) => withTenure(() => startUp(API_COMMANDS, runs)),
  },
};

async function startUp(commands: readonly string[], runs: number): Promise<readonly Figure[]> {
  // With this variable every Node process first parses certificates, which would flatter the ratio.
  delete process.env["NODE_EXTRA_CA_CERTS"];
  const note = "the whole process; the peer is node with an empty script";
  const figures: Figure[] = [];
  for (const command of commands) {
    const sides = { ours: () => node(launcher, ...command.split(" ")), peer: () => node("--eval", "") };
    figures.push(comparedFigure({ name: `tenure ${command}`, ...(await inTurn(sides, { runs })), atMost: GOAL, note }));
  }
  return figures;
}

async function node(...args: readonly string[]): Promise<Sample> {
  const run = await runProgram(process.execPath, args);
  if (run.code !== 0) throw new Error(`node ${args.join(" ")} exited with ${String(run.code)}: ${run.stderr}`);
  return run;
}
