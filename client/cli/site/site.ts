import type { Command } from "commander";
import type { CliRun } from "../command.ts";
import { addCompile } from "./compile.ts";
import { addEvalNix } from "./eval-nix.ts";
import { addExported } from "./exported.ts";

/** Verbs about hosts instead of devices. Compiling needs no server; what is approved and exported does. */
export function addSite(program: Command, cli: CliRun): void {
  const site = program.command("site").description("Compile, approve and export goal files of hosts");
  addCompile(site, cli, "compile");
  addCompile(site, cli, "buildfile");
  addEvalNix(site, cli);
  addExported(site, cli);
}
