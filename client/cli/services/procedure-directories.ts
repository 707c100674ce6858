/** A put skips the directories `procedures`. As a service, the file of a step would make a drain permanent. */
import { realpath } from "node:fs/promises";
import { dirname, relative, resolve, sep } from "node:path";
import { formatDiagnostic } from "../../../model/diagnostic.ts";
import { CliError } from "../../cli-error.ts";
import type { TextFile } from "../../text-file.ts";

/** The outermost directory `procedures` below `root` that contains the file. */
export function proceduresDirectory(root: string, file: string): string | undefined {
  const steps = relative(root, dirname(file)).split(sep);
  const depth = steps.indexOf("procedures");
  return depth < 0 ? undefined : resolve(root, ...steps.slice(0, depth + 1));
}

/** The procedures among the skipped files. Error: `procedure-file`, unless the put of the others is safe. */
export async function proceduresAmong(
  skipped: ReadonlyMap<string, readonly TextFile[]>,
  submitted: readonly TextFile[],
): Promise<readonly TextFile[]> {
  if (skipped.size === 0) return [];
  const procedures: TextFile[] = [];
  for (const files of skipped.values()) {
    const own = files.filter(({ text }) => /\bkind["']?\s*:\s*["']?procedure\b/u.test(text));
    if (own.length === 0)
      throw refusal(
        `${files[0]?.name ?? ""} is in a directory procedures, which is never put, and no procedure is there`,
        "delete the file with its procedure, or rename a directory that holds services",
      );
    procedures.push(...own);
  }
  const paths = new Set(await Promise.all(submitted.map(({ name }) => realpath(name).catch(() => name))));
  for (const procedure of procedures) await refuseSubmittedSteps(procedure, paths);
  return procedures;
}

async function refuseSubmittedSteps({ name, text }: TextFile, submitted: ReadonlySet<string>): Promise<void> {
  const { procedureFiles, readProcedure } = await import("../../../services/procedures/read-procedure.ts");
  const document = readProcedure(name, text);
  if (document.kind === "error") {
    const lines = document.diagnostics.map((each) => formatDiagnostic(each));
    throw refusal([`procedure ${name} is invalid, so the files of its steps are unknown`, ...lines].join("\n"));
  }
  for (const { path } of procedureFiles(document.value)) {
    const file = await realpath(resolve(dirname(name), path)).catch(() => undefined);
    if (file !== undefined && submitted.has(file))
      throw refusal(
        `${path} is the file of a step of ${name}, and would also be put as a service`,
        "move it into the directory procedures",
      );
  }
}

function refusal(message: string, remedy?: string): CliError {
  return new CliError({ code: "procedure-file", message, remedy });
}
