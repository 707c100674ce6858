/** Reads a procedure, and the files that its steps name. */
import { dirname, isAbsolute, join } from "node:path";
import type { ProcedureFiles } from "../../../contract/api/plans/requests.ts";
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { procedureFiles, procedureProblem, readProcedure } from "../../../services/procedures/read-procedure.ts";
import { CliError } from "../../cli-error.ts";
import { readTextFile, readTextFileSync } from "../../text-file.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

export async function readProcedureFiles(name: string): Promise<ProcedureFiles> {
  const file = await readTextFile(name, INPUT_LIMITS.procedure);
  const document = readProcedure(file.name, file.text);
  if (document.kind === "error") throw invalid(document.diagnostics);
  const files = new Map<string, ProcedureFiles["files"][number]>();
  const errors: Diagnostic[] = [];
  for (const { path, position } of procedureFiles(document.value)) {
    try {
      files.set(path, {
        path,
        ...readTextFileSync(isAbsolute(path) ? path : join(dirname(name), path), INPUT_LIMITS.procedure),
      });
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      errors.push(procedureProblem("procedure-file", error.body.message, position));
    }
  }
  if (errors.length > 0) throw invalid(errors);
  return { file, files: [...files.values()] };
}

function invalid(diagnostics: readonly Diagnostic[]): CliError {
  return new CliError({ code: "Refused", message: "the procedure is invalid; nothing was stored", diagnostics });
}
