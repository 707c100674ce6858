import type { Command } from "commander";
import { runProgram } from "./programs.ts";
import type { CliRun } from "./verb.ts";

/** The demo is a program of its own, which reads its options and prints its help. */
export function addDemo(program: Command, cli: CliRun): void {
  program
    .command("demo [options...]")
    .description("Run a guided tour on simulated devices. Its options: tenure demo --help")
    .helpOption(false)
    .allowUnknownOption()
    .action(async (args: readonly string[]) => {
      cli.finish(await runProgram("../client/demo/main", args));
    });
}
