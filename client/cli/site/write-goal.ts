import { compileSite } from "../../../goal/site/compile-site.ts";
import { type Diagnostic, formatDiagnostic } from "../../../model/diagnostic.ts";
import { CliError, usageError } from "../../cli-error.ts";
import { readTextFile, writeTextFile } from "../../text-file.ts";
import { plural } from "../offline/findings.ts";
import type { Session } from "../session.ts";
import type { CompileOptions } from "./compile.ts";
import { readContractFolder } from "./contract-folder.ts";
import { printDocument } from "../output/terminal-text.ts";
import { projectGoal } from "./projector.ts";

/** Compiles and writes a goal where the options say. Throws `refused` with every error of the stage that found one. */
export async function writeGoal(session: Session, options: CompileOptions): Promise<void> {
  const files = [options.services, options.roles, options.writers, options.deviceTrust];
  if (files.filter((each) => each === "-").length > 1) throw usageError("only one file can be standard input");
  const folder = contractFolder(session, options);
  if (options.project === true && folder === undefined)
    throw usageError("--project runs the contract's own projector: name a checkout with --tendcf or TENDCF_DIR");
  const contract = folder === undefined ? undefined : await readContractFolder(folder);
  const [services, roles, writers, deviceTrust] = await Promise.all([
    readTextFile(options.services),
    readTextFile(options.roles),
    readTextFile(options.writers),
    readTextFile(options.deviceTrust),
  ]);
  const { host, platform, hostKey, out } = options;
  const texts = { services, roles, writers, deviceTrust };
  const compiled = compileSite({ texts, host, platform, hostKey, contract });
  if (compiled.kind === "error") throw refusal(host, compiled.diagnostics);
  const { goal, text } = compiled.value;
  const projection =
    options.project === true && folder !== undefined ? await projectGoal(session, folder, text) : undefined;
  if (out !== undefined) await writeTextFile(out, text, "replace");
  for (const line of compiled.warnings.flatMap((each) => `note: ${formatDiagnostic(each)}`.split("\n")))
    session.remark(line);
  if (session.form === "json") {
    const projected = projection === undefined ? {} : { projection: JSON.parse(projection) as unknown };
    session.result({ host, goal, notes: compiled.warnings, ...projected }, () => "");
  } else if (projection !== undefined) printDocument(session.terminal, projection);
  else if (out === undefined) printDocument(session.terminal, text);
}

function contractFolder({ terminal }: Session, { tendcf }: CompileOptions): string | undefined {
  const folder = tendcf ?? terminal.environment["TENDCF_DIR"];
  return folder === "" ? undefined : folder;
}

function refusal(host: string, diagnostics: readonly Diagnostic[]): CliError {
  const message = `no goal for host ${host}: ${plural(diagnostics.length, "error")}`;
  return new CliError({ code: "refused", message, diagnostics });
}
