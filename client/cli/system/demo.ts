import type { Command } from "commander";
import { runProgram } from "./programs.ts";
import type { CliRun } from "../command.ts";

const FLAGS = {
  yes: ["--yes", "approve every plan without asking"],
  byHand: [
    "--by-hand",
    "skip the tour: run Tenure and two NETCONF devices until Ctrl-C; with --routers, two spines and two leaves",
  ],
  brownfield: ["--brownfield", "like --by-hand, with two switches that are configured and not yet imported"],
  routers: ["--routers", "a tour and a maintenance on real FRR routers; needs Linux, root and the frr package"],
  stay: ["--stay", "with --routers: after the tour, leave Tenure and the routers running until Ctrl-C"],
  keep: ["--keep", "keep the data directory"],
} as const;

/** The demo is a separate program. */
export function addDemo(program: Command, cli: CliRun): void {
  const command = program.command("demo").description("Run a guided tour on simulated devices.");
  for (const [flag, description] of Object.values(FLAGS)) command.option(flag, description);
  command
    .addHelpText("after", "\nExamples:\n  tenure demo --by-hand\n  tenure demo --routers --stay\n")
    .action(async (given: object) => {
      const args = Object.entries(FLAGS).flatMap(([name, [flag]]) => (name in given ? [flag] : []));
      cli.finish(await runProgram("../client/demo/main", args));
    });
}
