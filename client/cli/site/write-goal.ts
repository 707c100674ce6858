import { type SitePlatform, compileSite } from "../../../hosts/compile-site.ts";
import { type Diagnostic, formatDiagnostic } from "../../../model/diagnostic.ts";
import { CliError, usageError } from "../../cli-error.ts";
import { readTextFile, writeTextFile, unreadable } from "../../text-file.ts";
import type { Session } from "../session.ts";
import { printDocument } from "../output/terminal-text.ts";
import { projectGoal } from "./projector.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { type ContractSchemas, readContractSchemas } from "../../../hosts/contract-schemas.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

export interface CompileOptions {
  readonly services: string;
  readonly roles: string;
  readonly writers: string;
  readonly host: string;
  readonly platform: SitePlatform;
  readonly hostKey: string;
  readonly deviceTrust: string;
  readonly tendcf?: string;
  readonly project?: true;
  readonly out?: string;
}

export async function writeGoal(session: Session, options: CompileOptions): Promise<void> {
  const files = [options.services, options.roles, options.writers, options.deviceTrust];
  if (files.filter((each) => each === "-").length > 1) throw usageError("only one file can be standard input");
  const directory = contractDirectory(session, options);
  if (options.project === true && directory === undefined)
    throw usageError("--project runs the contract's own projector: name a checkout with --tendcf or TENDCF_DIR");
  const contract = directory === undefined ? undefined : await readContract(directory);
  const [services, roles, writers, deviceTrust] = await Promise.all([
    readTextFile(options.services, INPUT_LIMITS.site),
    readTextFile(options.roles, INPUT_LIMITS.site),
    readTextFile(options.writers, INPUT_LIMITS.site),
    readTextFile(options.deviceTrust, INPUT_LIMITS.site),
  ]);
  const { host, platform, hostKey, out } = options;
  const texts = { services, roles, writers, deviceTrust };
  const compiled = compileSite({ texts, host, platform, hostKey, contract });
  if (compiled.kind === "error") throw refusal(host, compiled.diagnostics);
  const { goal, text } = compiled.value;
  const projection =
    options.project === true && directory !== undefined ? await projectGoal(session, directory, text) : undefined;
  if (out !== undefined) await writeTextFile(out, text, "replace");
  for (const line of compiled.warnings.flatMap((each) => `note: ${formatDiagnostic(each)}`.split("\n")))
    session.remark(line);
  if (session.form === "json") {
    const projected = projection === undefined ? {} : { projection: JSON.parse(projection) as unknown };
    session.result({ host, goal, notes: compiled.warnings, ...projected }, () => "");
  } else if (projection !== undefined) printDocument(session.terminal, projection);
  else if (out === undefined) printDocument(session.terminal, text);
}

function contractDirectory({ terminal }: Session, { tendcf }: CompileOptions): string | undefined {
  const directory = tendcf ?? terminal.environment["TENDCF_DIR"];
  return directory === "" ? undefined : directory;
}

function refusal(host: string, diagnostics: readonly Diagnostic[]): CliError {
  const message = `no goal for host ${host}: ${counted(diagnostics.length, "error")}`;
  return new CliError({ code: "refused", message, diagnostics });
}

/** Reads the schemas from a checkout of the tendcf contract. */
async function readContract(directory: string): Promise<ContractSchemas> {
  const schemas = join(directory, "schema");
  const names = await readdir(schemas).catch((error: unknown) => {
    throw unreadable(schemas, error);
  });
  const files = names.filter((name) => name.endsWith(".schema.json")).sort();
  const read = readContractSchemas(
    await Promise.all(files.map((name) => readTextFile(join(schemas, name), INPUT_LIMITS.site))),
  );
  if (read.kind === "ok") return read.value;
  const message = `${directory} is not a usable checkout of the tendcf contract`;
  throw new CliError({ code: "site-contract", message, diagnostics: read.diagnostics });
}
