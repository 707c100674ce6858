import type { Command } from "commander";
import type { CliRun } from "../command.ts";
import { addCompile } from "./compile.ts";
import { addEvalNix } from "./eval-nix.ts";
import { addExported } from "./exported.ts";

export function addSite(program: Command, cli: CliRun): void {
  const site = program.command("site").description("Compile, approve and export goal files of hosts");
  addCompile(site, cli, "compile");
  addCompile(site, cli, "buildfile");
  addEvalNix(site, cli);
  addExported(site, cli);
}
