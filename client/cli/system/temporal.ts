import type { Command } from "commander";
import { jsonFlag, runOnJournal, runProgram } from "./programs.ts";
import { type CliRun, addCommand } from "../command.ts";

const PROGRAM = "temporal/commands";

const COMMANDS = [
  { name: "setup", local: false, summary: "Create the namespace and search attributes if they are missing." },
  { name: "check", local: false, summary: "Check the connection, the namespace and the search attributes." },
  { name: "adopt", local: true, summary: "Let a moved data directory continue its open workflows." },
  { name: "detach", local: true, summary: "Give a copied data directory its own task queues and workflow ids." },
] as const;

export function addTemporal(program: Command, cli: CliRun): void {
  const group = program.command("temporal").description("Set up and check a Temporal server");
  for (const { name, local, summary } of COMMANDS) {
    addCommand<{ readonly json?: true }>(group, cli, {
      usage: name,
      summary,
      examples: [`tenure temporal ${name}`],
      run: ({ session, options }) => {
        const args = [name, ...jsonFlag(options)];
        return local ? runOnJournal(session, PROGRAM, args) : runProgram(PROGRAM, args);
      },
    });
  }
}
